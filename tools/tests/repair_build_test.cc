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

TEST(RepairBuild, AnOlderFileIsCompiled) {
  EXPECT_EQ(output_after("mv copy.cc stage1/a.cc"), "new\n");
}

TEST(RepairBuild, AFileThatCameWithItsFolderIsCompiled) {
  EXPECT_EQ(output_after("mkdir b; write new b/a.cc; build; mv stage1 c; mv b stage1"), "new\n");
}

TEST(RepairBuild, WhatAnotherCommandHasBuiltStays) {
  EXPECT_EQ(output_after("write new stage1/a.cc; ninja -C build/dev >/dev/null; repair; "
                         "ninja -C build/dev | tail -n 1"),
            "ninja: no work to do.\nnew\n");
}

TEST(RepairBuild, ANewDrillIsCompiledOnce) {
  EXPECT_EQ(output_after("mkdir d; ln -s ../d stage1/drill; write new stage1/drill/a.cc; "
                         "sed -i s,a.cc,drill/a.cc, build/dev/build.ninja; "
                         "ninja -C build/dev >/dev/null; repair; repair; "
                         "ninja -C build/dev | tail -n 1"),
            "ninja: no work to do.\nnew\n");
}

TEST(RepairBuild, AnEditCountsAfterTheClockWasSetBack) {
  EXPECT_EQ(output_after("touch -d tomorrow build/dev/grader; ninja -C build/dev -t restat "
                         ">/dev/null; write new stage1/a.cc"),
            "new\n");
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

TEST(RepairBuild, EveryPresetForgetsAToolchainFileThatIsGone) {
  EXPECT_EQ(output_after("mkdir build/{debug,lint}; touch new.cmake; "
                         "cache() { echo CMAKE_HOME_DIRECTORY:INTERNAL=$PWD; "
                         "echo CMAKE_TOOLCHAIN_FILE:FILEPATH=$PWD/$1; }; "
                         "cache old.cmake >build/debug/CMakeCache.txt; "
                         "cache new.cmake >build/lint/CMakeCache.txt; "
                         "build; echo build/*/CMakeCache.txt"),
            "build/lint/CMakeCache.txt\nold\n");
}

}  // namespace
}  // namespace octet::lab
