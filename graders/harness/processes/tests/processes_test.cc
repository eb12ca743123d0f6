#include "graders/harness/processes/processes.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <system_error>

namespace octet::grading {
namespace {

/// Raises the descriptor limit one step at a time, so that each call that opens a descriptor gets a
/// turn to fail.
TEST(Processes, ALackOfDescriptorsEndsTheSearchForAFreePort) {
  Processes::Options options;
  options.nodes = {1};
  const TemporaryFolder leftovers;  // cleans up folders that can't be removed under a low limit
  setenv("TMPDIR", leftovers.path().c_str(), 1);

  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);

  int failures = 0;
  for (rlimit low{3, usual.rlim_max}; low.rlim_cur < 20; ++low.rlim_cur) {
    setrlimit(RLIMIT_NOFILE, &low);
    try {
      const Processes processes(options, Random(1, "ports"));
    } catch (const std::system_error& error) {
      EXPECT_EQ(error.code().value(), EMFILE);
      ++failures;
    }
  }

  setrlimit(RLIMIT_NOFILE, &usual);
  EXPECT_GT(failures, 0);
}

}  // namespace
}  // namespace octet::grading
