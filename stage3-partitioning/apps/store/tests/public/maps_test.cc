#include "stage3-partitioning/apps/store/maps.h"

#include <gtest/gtest.h>

#include <fstream>
#include <set>

#include "runtime/temporary_folder.h"
#include "stage3-partitioning/apps/store/map_file.h"

namespace octet::slots::demo {
namespace {

TEST(Maps, InitialMapSpreadsReplicas) {
  for (const std::vector<NodeId>& members :
       std::vector<std::vector<NodeId>>{{1, 2}, {1, 2, 3}, {1, 2, 3, 4, 5, 6}}) {
    const SlotMap map = make_initial_map(members);
    EXPECT_EQ(members_of(map), members);
    EXPECT_EQ(partitions_of(map), partitions_in_demo);
    for (std::uint32_t partition = 0; partition < partitions_in_demo; ++partition) {
      std::set<NodeId> owners;
      for (std::uint32_t replica = 0; replica < map.replicas; ++replica) {
        owners.insert(owner_of(map, slot_of(map, Partition{partition}, replica)));
      }
      EXPECT_EQ(owners.size(), map.replicas);
    }
  }
}

TEST(Maps, RoundTripThroughText) {
  const SlotMap map{.epoch = Epoch{7}, .replicas = 2, .owners = {1, 2, 2, 9}};
  EXPECT_EQ(to_string(map), "map 7 2 1 2 2 9");
  EXPECT_EQ(map_of("map 7 2 1 2 2 9"), map);
  for (const std::string text :
       {"", "map", "map 7 2", "map 7 0 1 2", "map 7 2 1 2 3", "map x 1 1", "put 7 2 1 2",
        "map 7 2 1 2 2 x", "map 7 1 1 99999999999", "map 7 1 -1"}) {
    EXPECT_EQ(map_of(text), std::nullopt) << text;
  }
}

TEST(Maps, TheFileRemembersTheLastTwo) {
  const TemporaryFolder folder;
  const SlotMap first = make_initial_map({1, 2, 3});
  SlotMap second = first;
  second.epoch = Epoch{2};
  second.owners[0] = 3;

  store::demo::MapFile(folder.path(), first).add(second);
  const store::demo::MapFile again(folder.path(), first);
  EXPECT_EQ(again.maps().now, second);
  EXPECT_EQ(again.maps().before, first);

  EXPECT_THROW(store::demo::MapFile(folder.path(), make_initial_map({1, 2})), std::runtime_error);

  std::ofstream(folder.path() / "maps") << "octet maps 2\n"
                                        << to_string(first) << "\n"
                                        << to_string(second) << "\n";
  EXPECT_THROW(store::demo::MapFile(folder.path(), first), std::runtime_error);

  std::ofstream(folder.path() / "maps") << "something else\n";
  EXPECT_THROW(store::demo::MapFile(folder.path(), first), std::runtime_error);
}

TEST(Maps, TheFileOfVersion530IsStillRead) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "maps")
      << "map 1 3 1 2 3 2 3 1 3 1 2 1 2 3 2 3 1 3 1 2 1 2 3 2 3 1 "
         "3 1 2 1 2 3 2 3 1 3 1 2 1 2 3 2 3 1 3 1 2 1 2 3\n"
         "map 2 3 3 2 3 2 3 1 3 1 2 1 2 3 2 3 1 3 1 2 1 2 3 2 3 1 "
         "3 1 2 1 2 3 2 3 1 3 1 2 1 2 3 2 3 1 3 1 2 1 2 3\n";

  const SlotMap first = make_initial_map({1, 2, 3});
  const store::demo::MapFile file(folder.path(), first);
  EXPECT_EQ(file.maps().before, first);
  EXPECT_EQ(file.maps().now.epoch, Epoch{2});
  EXPECT_EQ(file.maps().now.owners[0], NodeId{3});
}

}  // namespace
}  // namespace octet::slots::demo
