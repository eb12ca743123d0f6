#include "tools/shared/project/sources.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"

namespace octet::lab {
namespace {

TEST(Sources, ExcludeToolArtifacts) {
  const TemporaryFolder folder;
  for (const char* name : {"a/x.cc", "a/x.cc~", "a/#x.cc#", "a/.x.cc.swp", "a/x.cc:Zone.Identifier",
                           "a/x.cc.orig", "venv/y.h", "build/y.h"}) {
    write_with_folders(folder.path() / name, "");
  }
  EXPECT_EQ(read_sources(folder.path()), (SolutionFiles{{"a/x.cc", ""}}));
}

}  // namespace
}  // namespace octet::lab
