#include "tools/shared/grading/my_test_parts.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {
namespace {

using Ids = std::vector<std::string>;

/// Returns the parts for a test file, in a stage whose parts 4a and 4d both have a make_server().
/// The student has edited the folder `edited`.
Ids parts_for(const std::string& test, const std::string& edited = "raft") {
  const TemporaryFolder tree;
  const StageFolder stage{
      .number = 4,
      .name = "raft",
      .folder = tree.path(),
      .parts = {{.id = "4a", .folder = "raft", .title = ""},
                {.id = "4d", .folder = "kv", .title = ""},
                {.id = "4l", .folder = "zab", .title = "", .challenge = true, .needs = {"4d"}}}};

  write_with_folders(tree.path() / "api/solution.h", "\nNode make_server();\nNode make_zab();\n");
  for (const Part& part : stage.parts) {
    const std::string function = part.challenge ? "make_zab" : "make_server";
    write_with_folders(tree.path() / "api/adapters" / (part.folder + ".cc"),
                       "\nnamespace octet::" + part.folder + " {\nNode " + function + "() {}\n}\n");
    write_with_folders(tree.path() / "starter" / part.folder / "code.cc", "// given");
  }
  for (const auto& [file, digests] : starter_digests(stage)) write_with_folders(file, digests);

  write_file(tree.path() / "starter" / edited / "code.cc", "// written");
  write_with_folders(tree.path() / "my-tests/a_test.cc", test);
  return parts_of_my_tests(stage, SolutionKind::starter);
}

TEST(MyTestParts, AreThoseThatTheTestsCall) {
  EXPECT_EQ(parts_for("raft::make_server();"), Ids{"4a"});
  EXPECT_EQ(parts_for("raft::make_server();", /*edited=*/"zab"), Ids{"4a"});
  EXPECT_EQ(parts_for("using namespace kv; raft::make_server();"), (Ids{"4a", "4d"}));
}

TEST(MyTestParts, IncludeABegunChallengeThatPlugsIntoThem) {
  EXPECT_EQ(parts_for("kv::make_server(algorithm);"), Ids{"4d"});
  EXPECT_EQ(parts_for("kv::make_server(algorithm);", /*edited=*/"zab"), (Ids{"4d", "4l"}));
}

TEST(MyTestParts, AGradersHelperNeedsTheWholeStage) {
  EXPECT_EQ(parts_for("#include \"graders/stage4-raft/cluster.h\"\nraft::make_server();"), Ids{});
}

}  // namespace
}  // namespace octet::lab
