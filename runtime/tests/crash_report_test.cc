#include "runtime/process/crash_report.h"

#include <gtest/gtest.h>

#include <csignal>
#include <stdexcept>

namespace octet {
namespace {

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

TEST(CrashReport, QuotesAnUncaughtException) {
  EXPECT_DEATH(run_reporting(throw_in_solution), "threw \"no such member\"");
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

void throw_in_solution() {
  throw std::out_of_range("no such member");
}

[[gnu::noinline]] void loop_in_solution() {
  limit_processor_time(std::chrono::seconds(1));
  for (volatile bool is_waiting = true; is_waiting;) continue;
}

}  // namespace
}  // namespace octet
