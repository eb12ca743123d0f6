#include <gtest/gtest.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <fstream>
#include <stdexcept>
#include <string>

#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

TEST(ParallelFor, EveryItemIsDoneOnceAlsoWhenOneFails) {
  constexpr std::size_t count = 100;
  std::array<std::atomic<int>, count> times = {};
  const auto work = [&](std::size_t i) {
    ++times.at(i);
    if (i == count - 1) throw std::runtime_error("the last one fails");
  };
  EXPECT_THROW(parallel_for(count, work), std::runtime_error);
  for (const auto& each : times) EXPECT_EQ(each, 1);
}

TEST(Run, CommandsDieWithTheirParent) {
  std::array<int, 2> ends = {};
  ASSERT_EQ(pipe(ends.data()), 0);
  const pid_t lab = fork();
  if (lab == 0) _exit(run({"sleep", "1000"}));
  close(ends[1]);  // now only lab and its command have this end open

  pollfd held = {.fd = ends[0], .events = POLLIN, .revents = 0};
  while (
      std::ifstream("/proc/" + std::to_string(lab) + "/task/" + std::to_string(lab) + "/children")
          .peek() == EOF) {
    ASSERT_EQ(poll(&held, 1, 1), 0);
  }

  kill(lab, SIGKILL);
  waitpid(lab, nullptr, 0);
  constexpr int long_enough_ms = 60'000;
  EXPECT_EQ(poll(&held, 1, long_enough_ms), 1) << "the command outlived its parent";
  close(ends[0]);
}

void run_what_is_interrupted() {
  const DelayedInterrupt guard("try again");
  capture({"sh", "-c", "kill -INT $PPID $$; sleep 1000"});
}

TEST(DelayedInterrupt, EndsTheCommandAndThenThisProcess) {
  EXPECT_EXIT(run_what_is_interrupted(), testing::KilledBySignal(SIGINT), "interrupted; try again");
}

}  // namespace
}  // namespace octet::lab
