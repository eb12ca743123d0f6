#include "graders/harness/net/leaks.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>

#include "graders/harness/graded_test.h"

namespace octet::grading {

void expect_no_leak(ServerProcess& server, const Violation& what,
                    const std::function<void()>& visit) {
  // A server may keep memory for ten minutes or 1,000 connections (the tolerances of part 1a), so
  // the rounds add up to more than both.
  constexpr int visits_per_round = 80;
  constexpr int max_rounds = 15;
  constexpr int min_leaked_per_round = visits_per_round / 2;

  const std::int64_t at_start = server.live_allocations();
  std::int64_t live = at_start;
  for (int round = 0; round < max_rounds; ++round) {
    for (int i = 0; i < visits_per_round; ++i) visit();
    server.advance(std::chrono::seconds(59));  // stay below the 60 s idle timeout

    // A leak costs at least one allocation per visit, whereas a cache or a pool stops growing.
    const std::int64_t before = live;
    live = server.live_allocations();
    if (live - before < min_leaked_per_round) return;
  }

  fail(fmt::format("expected {} to forget ", server.name()) + what +
       fmt::format("; after {} visits, it has not freed {} allocations. Look for a container that "
                   "only grows, or a cycle of shared_ptr",
                   max_rounds * visits_per_round, live - at_start));
}

}  // namespace octet::grading
