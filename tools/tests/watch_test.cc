#include "tools/student/subcommands/watch.h"

#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

Grade one_test(bool passed) {
  return {.tests = {{.name = "A.B", .passed = passed, .seed = 7}}};
}

TEST(Watch, TheFailingTestRunsFirstEvenAfterACompileError) {
  std::string runs;
  std::optional<TestResult> failed;
  for (const std::optional<Grade>& result :
       {std::optional(one_test(false)), std::optional<Grade>(), std::optional(one_test(true))}) {
    failed = grade_round(failed, [&](const std::optional<TestResult>& test) {
      runs += test ? test->name + " " + std::to_string(test->seed) + ";" : "all;";
      return result;
    });
  }
  EXPECT_EQ(runs, "all;A.B 7;A.B 7;all;");
  EXPECT_FALSE(failed);
}

TEST(Watch, ANewFileOfAnyKindCountsEvenDuringARound) {
  struct Woken {};
  const TemporaryFolder folder;
  int rounds = 0;
  const auto grade = [&](const auto&) -> std::optional<Grade> {
    if (++rounds == 2) throw Woken();
    write_file(folder.path() / "more.tpp", "int more;");
    return one_test(true);
  };
  EXPECT_THROW(watch({folder.path()}, grade), Woken);
}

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
