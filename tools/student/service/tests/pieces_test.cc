#include "tools/student/service/pieces.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

TEST(ServicePieces, ComeWithThePackagesThatCMakeNeedsToDeclareThem) {
  const TemporaryFolder tree;
  const std::filesystem::path packages = tree.path() / "stage8-capstone/apps/service/packages.txt";
  write_with_folders(packages, "prometheus-cpp-dev\n");
  write_with_folders(
      tree.path() / "build/dev/stages.json",
      R"([{"number": 8, "name": "capstone", "nodes": true, "uses": [], "parts": []}])");
  create_directories(tree.path() / ".lab");

  const std::filesystem::path install = tree.path() / "tools/install";
  write_with_folders(install, "#!/bin/sh\ncat \"$@\" >\"$0.log\"\n");
  permissions(install, std::filesystem::perms::owner_all);

  provide_pieces(Project(tree.path()), /*wants_ours=*/true);

  EXPECT_EQ(try_read_file(tree.path() / "tools/install.log"), "prometheus-cpp-dev\n");
}

}  // namespace
}  // namespace octet::lab
