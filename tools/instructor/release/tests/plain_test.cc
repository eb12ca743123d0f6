#include <gtest/gtest.h>

#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/syllabus.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/files/tree_files.h"

namespace octet::release {
namespace {

/// Returns the parts whose solutions `contents` releases, within the stage with this digit.
Words solved_in(char stage, const Contents& contents) {
  Words ids;
  for (const std::string& id : solved_parts(lab::Project(OCTET_ROOT).stages(), contents)) {
    if (id.starts_with(stage)) ids.push_back(id);
  }
  return ids;
}

/// Skips the differences between checkpoints, which find_leaks() covers.
std::set<fs::path> entries_of(const fs::path& folder) {
  std::set<fs::path> entries = {fs::directory_iterator{folder}, fs::directory_iterator{}};
  entries.erase(folder / "steps");
  return entries;
}

TEST(PlainRaft, SolvesThreePartsAtOnce) {
  EXPECT_EQ(solved_in('4', {.through = 4, .solved_parts = {"4a"}}), (Words{"4a", "4b", "4c"}));
}

TEST(PlainRaft, IsAllThatTheCapstoneNeeds) {
  EXPECT_EQ(solved_in('4', {.through = 8, .solved_parts = {"8k"}}),
            (Words{"4a", "4b", "4c", "4d"}));
}

TEST(PlainRaft, IsNotEnoughForAnElective) {
  for (const char* elective : {"4e", "4h", "5c"}) {
    EXPECT_EQ(solved_in('4', {.through = 5, .solved_parts = {elective}}),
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
  EXPECT_EQ(entries_of(ours), (std::set{ours / "README.md", ours / "plain", ours / "python"}));
  EXPECT_TRUE(exists(ours / "plain/election/raft.cc"));
  EXPECT_FALSE(exists(ours / "plain/store"));

  begin_history(project, tree.path(), contents);
  EXPECT_EQ(find_leaks(project, tree.path(), "HEAD"), Words());
}

TEST(PlainStore, RevealsNoElective) {
  EXPECT_EQ(solved_in('3', {.through = 3, .solved_parts = {"3e"}}), (Words{"3b", "3e"}));
}

TEST(PlainStore, IsNotEnoughForAnElective) {
  EXPECT_EQ(solved_in('3', {.through = 3, .solved_parts = {"3f"}}),
            (Words{"3b", "3e", "3f", "3g"}));
}

TEST(PlainStore, IsReleasedOnePartAtATimeBesideAnOrdinaryReference) {
  const lab::Project project(OCTET_ROOT);
  if (lab::has_changes(project.root()))
    GTEST_SKIP() << "commit your changes first, because this test releases the last commit";
  const TemporaryFolder tree;
  const Contents contents{.through = 3, .solved_parts = {"3a", "3b"}};
  write_students_tree(project, contents, tree.path());

  const fs::path ours = tree.path() / "stage3-partitioning/reference";
  EXPECT_EQ(entries_of(ours), (std::set{ours / "README.md", ours / "placement", ours / "plain"}));
  EXPECT_EQ(entries_of(ours / "plain"), std::set{ours / "plain/rebalancing"});

  begin_history(project, tree.path(), contents);
  EXPECT_EQ(find_leaks(project, tree.path(), "HEAD"), Words());
}

}  // namespace
}  // namespace octet::release
