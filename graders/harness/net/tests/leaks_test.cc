#include "graders/harness/net/leaks.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <list>
#include <memory>
#include <string>

#include "graders/harness/net/tests/failure.h"
#include "graders/harness/net/tests/small_servers.h"
#include "graders/harness/net/wire.h"
#include "graders/harness/sandbox/sanitizers.h"

namespace octet::grading {
namespace {

/// Runs the leak check on a server that remembers visits up to the given count and age.
std::string failure_if_it_keeps(std::size_t max_visits, Clock::duration max_age) {
  const auto visits = std::make_shared<std::list<Clock::time_point>>();
  ServerProcess server(with_behavior([=](Socket& socket, const std::string& bytes) {
    visits->push_back(Clock::now());
    while (visits->size() > max_visits || visits->front() + max_age < Clock::now()) {
      visits->pop_front();
    }
    echo(socket, bytes);
  }));

  Wire wire(server);
  return failure_of([&] {
    expect_no_leak(server, "visits", [&] { wire.send_and_expect("x", "x", "wrong echo"); });
  });
}

TEST(Leaks, OneSmallAllocationForEachVisitIsNoticed) {
  if (sanitized()) GTEST_SKIP() << "a sanitizer has its own operator new";
  expect_contains(failure_if_it_keeps(1'000'000, std::chrono::hours(1)), "has not freed");
}

TEST(Leaks, AServerMayFillAPool) {
  EXPECT_EQ(failure_if_it_keeps(1'024, std::chrono::hours(1)), "it passed");
}

TEST(Leaks, AServerMayFreeMemoryLate) {
  EXPECT_EQ(failure_if_it_keeps(1'000'000, std::chrono::minutes(10)), "it passed");
}

}  // namespace
}  // namespace octet::grading
