#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

/// Builds a program that prints "old", runs `fault`, rebuilds, and returns the program's output.
std::string output_after(const std::string& fault) {
  const TemporaryFolder tree;
  return capture({OCTET_ROOT "/tools/tests/scripts/build-after-fault", tree.path(), fault}).output;
}

TEST(RepairBuild, ADamagedProgramIsBuiltAgain) {
  EXPECT_EQ(output_after(": >build/dev/grader"), "old\n");
  EXPECT_EQ(output_after("truncate -s 2000 build/dev/grader"), "old\n");
}

TEST(RepairBuild, TheLauncherSurvivesTruncatedBuildFiles) {
  const TemporaryFolder tree;
  EXPECT_EQ(capture({OCTET_ROOT "/tools/tests/scripts/lab-after-damage", tree.path()}).output,
            "works\nworks\nworks\nworks\n");
}

TEST(RepairBuild, ADamagedProgramIsNoticedAfterAFailedLink) {
  EXPECT_EQ(output_after("mkdir .lab; echo 'error: linker command failed' >.lab/build.log; "
                         "$tools/repair-build --after-failure dev 0 || echo intact; "
                         "truncate -s 2000 build/dev/grader; "
                         "$tools/repair-build --after-failure dev 0 2>/dev/null; ls build/dev"),
            "intact\nbuild.ninja\nold\n");
}

TEST(RepairBuild, FollowsALinkToTheBuild) {
  EXPECT_EQ(output_after("mv build scratch; ln -s scratch build; : >build/dev/grader"), "old\n");
}

TEST(RepairBuild, EveryPresetForgetsWhereTheTreeUsedToBe) {
  EXPECT_EQ(output_after("mkdir build/release; echo CMAKE_HOME_DIRECTORY:INTERNAL=/old "
                         ">build/release/CMakeCache.txt; build; ls build/release"),
            "old\n");
}

}  // namespace
}  // namespace octet::lab
