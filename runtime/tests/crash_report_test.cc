#include "runtime/crash/reporter.h"

#include <dlfcn.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <csignal>
#include <cstdio>
#include <stdexcept>
#include <system_error>

#include "runtime/check.h"
#include "runtime/crash/channel.h"

namespace octet {
namespace {

bool is_sanitized() {
  return dlsym(RTLD_DEFAULT, "__asan_init") != nullptr;
}

void crash_in_solution();
void throw_in_solution();
void loop_in_solution();
void leave_unwritten();
void fill_disk_in_solution();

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
    std::fputs(report_exception(error).value_or("not the solution's").c_str(), stderr);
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

TEST(CrashReport, DoesNotBlameTheSolutionForAFullDisk) {
  EXPECT_EXIT(catch_and_report(fill_disk_in_solution), testing::ExitedWithCode(0),
              "not the solution's");
}

TEST(CrashReport, EndsAnInfiniteLoop) {
  EXPECT_DEATH(run_reporting(loop_in_solution),
               "is stuck in a loop at stage0-test/starter/part/node.cc");
}

/// Returns what a parent learns when its child runs `function`.
std::optional<Crash> crash_in_child(void (*function)()) {
  CrashChannel crashes;
  const pid_t child = fork();
  if (child == 0) {
    crashes.attach();
    run_reporting(function);
    _exit(0);
  }

  waitpid(child, nullptr, 0);
  return crashes.receive();
}

TEST(CrashChannel, DeliversTheKindAndTheLocation) {
  const Crash crash = crash_in_child(crash_in_solution).value();

  EXPECT_EQ(crash.kind, Crash::Kind::segmentation_fault);
  EXPECT_EQ(crash.stage, 0);
  EXPECT_STREQ(crash.file.data(), "stage0-test/starter/part/node.cc");
  EXPECT_EQ(crash.line, 3);
}

TEST(CrashChannel, DeliversUnwrittenCode) {
  const Crash crash = crash_in_child(leave_unwritten).value();

  EXPECT_EQ(crash.kind, Crash::Kind::unwritten_code);
  EXPECT_EQ(crash.stage, 0);
  EXPECT_EQ(crash.line, 16);
}

TEST(CrashChannel, APathInAMessageBlamesNoStage) {
  const auto throw_path = [] { throw std::runtime_error("at stage4-raft/starter/store.cc:12"); };
  const Crash crash = crash_in_child(throw_path).value();

  EXPECT_EQ(crash.kind, Crash::Kind::exception);
  EXPECT_EQ(crash.stage, std::nullopt);
}

TEST(CrashChannel, PrintedTextIsNoCrash) {
  const auto print = [] { std::fputs("aborted at stage4-raft/starter/store.cc:12\n", stderr); };
  EXPECT_FALSE(crash_in_child(print));
}

TEST(Crash, HasAStageOnlyInASolution) {
  Crash crash;
  EXPECT_FALSE(crash.locate("/tree/stage8-capstone/apps/service/stages/probes.cc", 7));
  EXPECT_FALSE(crash.locate("/tree/backstage4/starter/store.cc", 7));
  EXPECT_EQ(to_string(crash), "crashed");

  EXPECT_TRUE(crash.locate("/stage1-x/starter/tree/stage3-y/reference/stage.cc", 7));
  EXPECT_EQ(crash.stage, 3);
  EXPECT_EQ(to_string(crash), "crashed at stage3-y/reference/stage.cc:7");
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

void leave_unwritten() {
  YOUR_CODE_HERE;
}

[[gnu::noinline]] void fill_disk_in_solution() {
  throw std::system_error(ENOSPC, std::generic_category(), "write");
}

}  // namespace
}  // namespace octet
