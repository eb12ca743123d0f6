#include "runtime/storage/disk_ids.h"

#include <gtest/gtest.h>

#include "runtime/storage/file_disk.h"
#include "runtime/temporary_folder.h"

namespace octet {
namespace {

constexpr NodeId gateway = 100;

TEST(DiskIds, BothSidesNoticeALostDiskEvenAfterRestarts) {
  const TemporaryFolder folder;
  const auto start = [&](NodeId id, const char* disk) {
    return DiskIds(id, std::make_unique<FileDisk>(folder.path() / disk, "ids"), id == gateway);
  };

  // Nodes 1 and 2 meet and remember each other's disks.
  EXPECT_TRUE(start(1, "a").admit(2, start(2, "b").pair_for(1)));
  EXPECT_TRUE(start(2, "b").admit(1, start(1, "a").pair_for(2)));

  // Node 2 comes back with an empty disk.
  EXPECT_FALSE(start(1, "a").admit(2, start(2, "empty").pair_for(1)));
  EXPECT_THROW(start(2, "empty").admit(1, start(1, "a").pair_for(2)), LostRecords);
  EXPECT_TRUE(start(1, "a").admit(2, start(2, "b").pair_for(1))) << "the old disk is back";

  // A gateway admits any disk, but must not lose its own.
  EXPECT_TRUE(start(gateway, "c").admit(2, start(2, "empty").pair_for(gateway)));
  EXPECT_TRUE(start(gateway, "c").admit(2, start(2, "b").pair_for(gateway)));
  EXPECT_TRUE(start(2, "b").admit(gateway, start(gateway, "c").pair_for(2)));
  EXPECT_THROW(start(gateway, "new").admit(2, start(2, "b").pair_for(gateway)), LostRecords);
}

}  // namespace
}  // namespace octet
