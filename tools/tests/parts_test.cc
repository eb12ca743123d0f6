#include "tools/shared/project/parts.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

using PartIds = std::vector<std::string>;

StageFolder small_raft(const std::filesystem::path& folder = {}) {
  return {.number = 4,
          .name = "raft",
          .folder = folder,
          .parts = {{.id = "4a", .folder = "election", .title = "", .suites = {"Election"}},
                    {.id = "4b", .folder = "store", .title = "", .suites = {"Store"}},
                    {.id = "4c",
                     .folder = "reads",
                     .title = "",
                     .suites = {"StoreReads"},
                     .extends = {"4b"}}}};
}

TEST(Parts, APatternSelectsThePartsOfItsSuites) {
  EXPECT_EQ(ids_of(select_parts(small_raft(), {}, {"Store.*"})), PartIds{"4b"});
  EXPECT_EQ(ids_of(select_parts(small_raft(), {}, {"Store*.A"})), (PartIds{"4b", "4c"}));
  EXPECT_EQ(ids_of(select_parts(small_raft(), {"4a"}, {"*Leads"})), PartIds{"4a"});
}

TEST(Parts, OwnTestsRunOnlyOnRequest) {
  EXPECT_TRUE(are_my_tests(select_parts(small_raft(), {}, {"My.*"})));
  EXPECT_EQ(ids_of(select_parts(small_raft(), {}, {"*"})), ids_of(small_raft().parts));
}

TEST(Parts, AChangeBeginsItsPartAndThoseThatExtendIt) {
  const TemporaryFolder folder;
  const StageFolder stage = small_raft(folder.path());
  write_with_folders(stage.folder / "starter/store/kv.cc", "// given");
  EXPECT_EQ(started_parts(stage).size(), 3u) << "without digests, every part is graded";
  for (const auto& [file, digests] : starter_digests(stage)) write_with_folders(file, digests);
  EXPECT_EQ(ids_of(started_parts(stage)), PartIds{});
  write_file(stage.folder / "starter/store/kv.cc", "// mine");
  EXPECT_EQ(ids_of(started_parts(stage)), (PartIds{"4b", "4c"}));
}

}  // namespace
}  // namespace octet::lab
