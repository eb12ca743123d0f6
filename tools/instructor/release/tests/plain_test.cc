#include <gtest/gtest.h>

#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/system/tree_files.h"

namespace octet::release {
namespace {

Words solved_in_stage_4(const Contents& contents) {
  Words ids;
  for (const std::string& id : solved_parts(lab::Project(OCTET_ROOT).stages(), contents)) {
    if (id.starts_with('4')) ids.push_back(id);
  }
  return ids;
}

TEST(PlainRaft, SolvesThreePartsAtOnce) {
  EXPECT_EQ(solved_in_stage_4({.through = 4, .solved_parts = {"4a"}}), (Words{"4a", "4b", "4c"}));
}

TEST(PlainRaft, IsAllThatTheCapstoneNeeds) {
  EXPECT_EQ(solved_in_stage_4({.through = 8, .solved_parts = {"8k"}}),
            (Words{"4a", "4b", "4c", "4d"}));
}

TEST(PlainRaft, IsNotEnoughForAnElective) {
  for (const char* elective : {"4e", "4h", "5c"}) {
    EXPECT_EQ(solved_in_stage_4({.through = 5, .solved_parts = {elective}}),
              (Words{"4a", "4b", "4c", "4d", "4e", "4f", "4g", "4h"}));
  }
}

TEST(PlainRaft, IsReleasedWithoutALineOfTheLaterParts) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";
  const TemporaryFolder tree;
  const Contents contents{.through = 4, .solved_parts = {"4c"}};
  write_students_tree(project, contents, tree.path());

  const fs::path ours = tree.path() / "stage4-raft/reference";
  const std::set<fs::path> released(fs::directory_iterator{ours}, {});
  EXPECT_EQ(released, (std::set{ours / "README.md", ours / "plain", ours / "python"}));
  EXPECT_TRUE(exists(ours / "plain/election/raft.cc"));
  EXPECT_FALSE(exists(ours / "plain/store"));

  begin_history(project, tree.path(), contents);
  EXPECT_EQ(find_leaks(project, tree.path(), "HEAD"), Words());
}

}  // namespace
}  // namespace octet::release
