#include "graders/harness/sandbox/blocked_watch.h"

#include <gtest/gtest.h>
#include <sched.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <memory>

#include "graders/harness/kernel/process_tree.h"
#include "graders/harness/sandbox/machine/machine.h"

namespace octet::grading {
namespace {

/// Watches a process that sleeps forever. The watch counts samples, so we needn't wait between
/// them.
class SleepingTest : public testing::Test {
 protected:
  ~SleepingTest() override {
    kill(process_, SIGKILL);
    waitpid(process_, nullptr, 0);
  }

  void start(void (*prepare)() = [] {}) {
    process_ = fork();
    if (process_ == 0) {
      prepare();
      while (true) pause();
    }
    while (!is_asleep(process_)) sched_yield();
  }

  bool is_blocked_after(int samples) const {
    BlockedWatch watch(process_, *report_);
    for (int i = 0; i < samples; ++i) watch.sample(/*is_quiet=*/true);
    return watch.is_blocked({});
  }

  pid_t process_ = 0;
  const std::unique_ptr<Report> report_ = std::make_unique<Report>();
};

TEST_F(SleepingTest, IsBlockedAfterFiveSeconds) {
  start();
  EXPECT_FALSE(is_blocked_after(49));
  EXPECT_TRUE(is_blocked_after(60));
}

TEST_F(SleepingTest, AddsUpSleepsThatAreInterrupted) {
  start();
  BlockedWatch watch(process_, *report_);
  for (int i = 0; i < 120; ++i) {
    report_->progress.in_handler = i % 2 == 0;
    watch.sample(/*is_quiet=*/true);
  }
  EXPECT_TRUE(watch.is_blocked({}));
}

TEST_F(SleepingTest, MayWaitForAChildThatIsRunnable) {
  start([] {
    const pid_t parent = getpid();
    if (fork() != 0) return;
    while (getppid() == parent) sched_yield();
    _exit(0);
  });
  while (first_child(process_) == 0) sched_yield();
  EXPECT_FALSE(is_blocked_after(60));
}

TEST_F(SleepingTest, MayWaitForTheNetworkButNotForTheSolution) {
  start();
  report_->needs = static_cast<unsigned>(Need::sockets);
  EXPECT_FALSE(is_blocked_after(320));

  report_->is_worker_running = true;
  EXPECT_FALSE(is_blocked_after(60));
  EXPECT_TRUE(is_blocked_after(320));
}

}  // namespace
}  // namespace octet::grading
