// The code of release 5.3.0 wrote the file in stored/, so don't edit it.
#include "stage5-membership/apps/backup/backup_file.h"

#include <gtest/gtest.h>

#include "runtime/storage/disk_error.h"

namespace octet::backup::demo {
namespace {

TEST(BackupFile, TheFileOfVersion530OpensWhole) {
  const Backup backup = read_backup(OCTET_STORED "/5.3.0.backup");

  EXPECT_EQ(backup.index, Index{42});
  EXPECT_EQ(backup.values, (std::map<std::string, std::string>{{"empty", ""}, {"n", "41"}}));
  EXPECT_EQ(backup.cluster, 7U);
}

TEST(BackupFile, ANewerFormatIsRefused) {
  EXPECT_THROW(decode_backup("octet backup 2\n", "file"), DiskError);
}

}  // namespace
}  // namespace octet::backup::demo
