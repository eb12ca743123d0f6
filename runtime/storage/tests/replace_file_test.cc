#include "runtime/storage/replace_file.h"

#include <gtest/gtest.h>

#include <system_error>

#include "runtime/read_file.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/file_format.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

TEST(ReplaceFile, KeepsPermissions) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / std::string(255, 'n');
  replace_file(file, "one", private_file);
  EXPECT_EQ(fs::status(file).permissions(), private_file);

  fs::permissions(file, fs::perms(0766));
  replace_file(file, "two", private_file);
  EXPECT_EQ(fs::status(file).permissions(), fs::perms(0766));
  EXPECT_EQ(read_file(file), "two");
}

TEST(ReplaceFile, DoesNotWriteThroughALink) {
  const TemporaryFolder folder;
  replace_file(folder.path() / "target", "kept");
  fs::create_symlink("target", folder.path() / "link");

  replace_file(folder.path() / "link", "new");
  EXPECT_EQ(read_file(folder.path() / "link"), "new");
  EXPECT_EQ(read_file(folder.path() / "target"), "kept");
}

TEST(ReplaceFile, NamesTheFileAndTheReason) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "missing/file";
  EXPECT_EQ(error_of<std::system_error>([&] { replace_file(file, ""); }),
            "cannot write " + file.string() + ": No such file or directory");
}

TEST(CreateFile, NeverOverwrites) {
  const TemporaryFolder folder;
  EXPECT_TRUE(create_file(folder.path() / "file", "one"));
  EXPECT_FALSE(create_file(folder.path() / "file", "two"));
  EXPECT_EQ(read_file(folder.path() / "file"), "one");
}

TEST(ClaimFolder, RefusesOtherLayouts) {
  const TemporaryFolder parent;
  const fs::path folder = parent.path() / "new/folder";
  claim_folder(folder, {"shop", 2});
  claim_folder(folder, {"shop", 2});

  EXPECT_THROW(claim_folder(folder, {"shop", 1}), DiskError);
  EXPECT_THROW(claim_folder(folder, {"bank", 2}), DiskError);
  EXPECT_EQ(read_file(folder / "format"), "octet shop 2\n");
}

}  // namespace
}  // namespace octet
