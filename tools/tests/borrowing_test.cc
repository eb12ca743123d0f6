#include "tools/shared/building/borrowing.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {
namespace {

/// Creates an untouched stage in which 4a, 4b and 4e share a class, and 4d runs on that class.
StageFolder store_on_raft(const std::filesystem::path& folder) {
  const std::vector<std::string> raft = {"election", "log", "reads"};
  const std::vector<std::string> all = {"election", "log", "reads", "store"};
  const StageFolder stage{
      .number = 4,
      .name = "raft",
      .folder = folder,
      .parts = {{.id = "4a", .folder = "election", .title = "", .links = raft},
                {.id = "4b", .folder = "log", .title = "", .links = raft},
                {.id = "4d", .folder = "store", .title = "", .links = all},
                {.id = "4e", .folder = "reads", .title = "", .links = all, .extends = {"4d"}}}};
  for (const std::string& part : all) {
    write_with_folders(folder / "starter" / part / "code.cc", "// given");
    write_with_folders(folder / "reference" / part / "code.cc", "// ours");
  }
  for (const auto& [file, digests] : starter_digests(stage)) write_with_folders(file, digests);
  return stage;
}

std::string target_for(const StageFolder& stage, const std::string& part) {
  return borrowing_grader(stage, select_parts(stage, {part}).front());
}

TEST(Borrowing, APartRunsOnOursForWhatIsUntouched) {
  const TemporaryFolder folder;
  const StageFolder stage = store_on_raft(folder.path());
  write_file(stage.folder / "starter/store/code.cc", "// mine");
  EXPECT_EQ(target_for(stage, "4d"), "grade_4_starter_with_4a4b4e_on_reference");
}

TEST(Borrowing, OneEditKeepsTheWholeClass) {
  const TemporaryFolder folder;
  const StageFolder stage = store_on_raft(folder.path());
  write_file(stage.folder / "starter/log/code.cc", "// mine");
  EXPECT_EQ(target_for(stage, "4d"), "grade_4_starter");

  const auto kept = groups_kept_by_edits(stage, select_parts(stage, {"4d"}).front());
  EXPECT_EQ(ids_of(kept.at(0)), (std::vector<std::string>{"4a", "4b", "4e"}));
}

TEST(Borrowing, NoPartIsGradedOnOurSolutionToIt) {
  const TemporaryFolder folder;
  const StageFolder stage = store_on_raft(folder.path());
  for (const char* const part : {"4a", "4b", "4e"}) {
    EXPECT_EQ(target_for(stage, part), "grade_4_starter") << part;
  }
}

TEST(Borrowing, AnUnreleasedPartIsNotBorrowed) {
  const TemporaryFolder folder;
  const StageFolder stage = store_on_raft(folder.path());
  remove_all(stage.folder / "reference");
  EXPECT_EQ(target_for(stage, "4d"), "grade_4_starter");
}

}  // namespace
}  // namespace octet::lab
