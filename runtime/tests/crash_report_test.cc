#include "runtime/process/crash_report.h"

#include <dlfcn.h>
#include <gtest/gtest.h>

#include <csignal>
#include <stdexcept>

namespace octet {
namespace {

bool is_sanitized() {
  return dlsym(RTLD_DEFAULT, "__asan_init") != nullptr;
}

void crash_in_solution();
void throw_in_solution();
void loop_in_solution();

/// GoogleTest would catch an exception that leaves a death test's statement.
void run_reporting(void (*solution)()) noexcept {
  report_crashes();
  solution();
}

TEST(CrashReport, NamesTheFileOfASegmentationFault) {
  EXPECT_EXIT(run_reporting(crash_in_solution), testing::KilledBySignal(SIGSEGV),
              "crashed with a segmentation fault at stage0-test/starter/part/node.cc");
}

TEST(CrashReport, NamesTheFileOfAnUncaughtException) {
  if (is_sanitized()) GTEST_SKIP() << "AddressSanitizer replaces our hook for throws";

  EXPECT_DEATH(run_reporting(throw_in_solution),
               "threw \"no such member\" at stage0-test/starter/part/node.cc");
}

/// Catches the exception that `function` throws and prints its report. In between, we throw a
/// second exception, to check that the report still describes the first.
void catch_and_report(void (*function)()) {
  report_crashes();
  try {
    function();
  } catch (const std::exception& error) {
    EXPECT_THROW(std::stoi("no number"), std::invalid_argument);
    std::fputs(report_of(error).value_or("not the solution's").c_str(), stderr);
  }
  std::exit(0);
}

TEST(CrashReport, NamesTheFileOfACaughtException) {
  if (is_sanitized()) GTEST_SKIP() << "AddressSanitizer replaces our hook for throws";

  EXPECT_EXIT(catch_and_report(throw_in_solution), testing::ExitedWithCode(0),
              "threw \"no such member\" at stage0-test/starter/part/node.cc");
}

TEST(CrashReport, DoesNotBlameTheSolutionForOurException) {
  EXPECT_EXIT(catch_and_report([] { throw std::runtime_error("the disk is full"); }),
              testing::ExitedWithCode(0), "not the solution's");
}

TEST(CrashReport, TellsWhichStageItNames) {
  EXPECT_EQ(stage_in_report("aborted at stage4-raft/starter/store/store.cc:12"), 4);
  EXPECT_EQ(stage_in_report("threw \"stage1-x/starter/\" at stage3-y/reference/stage.cc:1"), 3);
  EXPECT_EQ(stage_in_report("aborted at stage8-capstone/apps/service/stages/probes.cc:7"),
            std::nullopt);
}

TEST(CrashReport, EndsAnInfiniteLoop) {
  EXPECT_DEATH(run_reporting(loop_in_solution),
               "is stuck in a loop at stage0-test/starter/part/node.cc");
}

// The debug information attributes these functions to a student's file.
#line 1 "/tree/stage0-test/starter/part/node.cc"

[[gnu::noinline]] void crash_in_solution() {
  for (;;) raise(SIGSEGV);
}

[[gnu::noinline]] void throw_in_solution() {
  throw std::out_of_range("no such member");
}

[[gnu::noinline]] void loop_in_solution() {
  limit_processor_time(std::chrono::seconds(1));
  for (volatile bool is_waiting = true; is_waiting;) continue;
}

}  // namespace
}  // namespace octet
