// Octet 5.3.0 ran as root in its containers. The image's ordinary user has to open its volumes.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <map>
#include <string>

#include "runtime/process/child_process.h"
#include "runtime/read_file.h"
#include "runtime/storage/file_disk.h"
#include "runtime/storage/first_members.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"
#include "stage8-capstone/apps/service/stages/8-box-office/ledger.h"
#include "stage8-capstone/apps/service/tests/old_data.h"

namespace octet::service::app {
namespace {

namespace fs = std::filesystem;

constexpr uid_t image_user = 65532;  // see deploy/Dockerfile

/// Gives up root's access to files for as long as it exists.
class AsImageUser {
 public:
  AsImageUser() {
    EXPECT_EQ(setegid(image_user), 0);
    EXPECT_EQ(seteuid(image_user), 0);
  }
  ~AsImageUser() {
    EXPECT_EQ(seteuid(getuid()), 0);
    EXPECT_EQ(setegid(getgid()), 0);
  }
  AsImageUser(const AsImageUser&) = delete;
  AsImageUser& operator=(const AsImageUser&) = delete;
};

/// A volume that belongs to root, with a ledger, a collector's log and a database node.
class VolumeOf53 : public testing::Test {
 protected:
  void SetUp() override {
    const TemporaryFolder probe;
    if (chown(probe.path().c_str(), image_user, image_user) != 0) {
      GTEST_SKIP() << "only root can give files to the image's user";
    }
    fs::copy(OCTET_STORE_FIXTURES "/5.3.0/1", volume.config.data / "database-1",
             fs::copy_options::recursive);
  }

  void prepare_volume() const {
    ChildProcess script(
        {.command = {"env", "OCTET_SECRET=any", OCTET_PREPARE_VOLUMES, volume.config.data}});
    EXPECT_EQ(script.wait(), ExitStatus{});
  }

  OldData volume{"5.3.0"};
};

TEST_F(VolumeOf53, IsClosedUntilItIsPrepared) {
  const AsImageUser user;
  EXPECT_ANY_THROW(volume.mount_in("database-1"));
}

TEST_F(VolumeOf53, KeepsItsNode) {
  prepare_volume();
  const AsImageUser user;

  const fs::path node = volume.mount_in("database-1");
  EXPECT_FALSE(FileDisk(node, "octet store on a log").read().empty());
  EXPECT_FALSE(FileDisk(node / "disk-ids", "disk ids").read().empty());
  EXPECT_THROW(remember_first_members(node, {1, 2}), DiskError);
  remember_first_members(node, {1, 2, 3});
}

TEST_F(VolumeOf53, KeepsItsLedger) {
  prepare_volume();
  const AsImageUser user;

  Ledger(volume.config.ledger()).charge({3, "order/3"});
  EXPECT_EQ(Ledger(volume.config.ledger()).charges(),
            (std::map<std::string, int>{{"1", 1}, {"3", 1}, {"517", 2}}));
}

TEST_F(VolumeOf53, KeepsItsLog) {
  const std::string lines = read_file(volume.config.logs() / "collector-1/records");
  prepare_volume();
  const AsImageUser user;

  const fs::path folder = volume.mount_in("collector-1");
  LogFile(folder).append({"new"});
  EXPECT_EQ(LogFile(folder).tail(LogFile::max_bytes), lines + "new\n");
}

}  // namespace
}  // namespace octet::service::app
