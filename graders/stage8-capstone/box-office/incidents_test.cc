// Part 8k: we rehearse the main incidents one at a time, then simulate days with random sequences
// of incidents, and end with opening night. All invariants are checked throughout.

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/box-office/dashboard.h"
#include "graders/stage8-capstone/box-office/objectives.h"

namespace octet::box_office::grader {
namespace {

using enum Incident;

/// Checks only the invariants, on the days from `first` on.
void play_remaining_days(const Schedule& schedule, int first) {
  for (int day = first; day < schedule.days; ++day) simulate_day(schedule, day);
}

void play(const Schedule& schedule) {
  for (int number = 0; number < schedule.days; ++number) {
    const Day day = simulate_day(schedule, number);
    try {
      expect_objectives(day);
    } catch (const grading::Failed&) {
      // A missed objective must not hide a violation on a later day, which would cap the score.
      play_remaining_days(schedule, number + 1);
      throw;
    }
  }
}

GRADED_TEST(Incidents, CalmDay, 1,
            "at 55% of capacity, nearly all requests are served, and quickly" + cite("8k.6")) {
  play({.days = 3});
}

GRADED_TEST(Incidents, LostPayments, 3,
            "when charges or their responses are lost, orders still go through and pay once" +
                cite("8k.2", "8k.7")) {
  play({.incidents = {lost_payments}});
}

GRADED_TEST(Incidents, Spike, 6,
            "goodput and sales survive a spike, and no retry storm follows" +
                cite("8k.7", "8k.8", "8k.9")) {
  play({.incidents = {spike}});
}

GRADED_TEST(Incidents, ColdCaches, 3,
            "when all servers restart, their cache misses do not overload the store" +
                cite("8k.8")) {
  play({.incidents = {cold_caches}});
}

GRADED_TEST(Incidents, StoreOutage, 2,
            "while the store has no leader, users can still see seat maps" + cite("8k.7")) {
  play({.incidents = {store_outage}, .days = 4});
}

GRADED_TEST(Incidents, LongOutage, 2,
            "the service recovers from a store outage long enough for calls to time out" +
                cite("8k.8")) {
  play({.incidents = {long_outage}, .days = 1});
}

GRADED_TEST(Incidents, DeadServer, 3,
            "requests avoid a dead server, and return to its replacement" + cite("8k.7", "8k.8")) {
  play({.incidents = {dead_server}, .rounds = 2});
}

GRADED_TEST(Incidents, SlowServer, 3,
            "requests avoid a server that is slow but not dead" + cite("8k.7")) {
  play({.incidents = {slow_server}, .rounds = 2});
}

GRADED_TEST(Incidents, Flood, 3, "abusive clients do not crowd out ordinary users" + cite("8k.9")) {
  play({.incidents = {flood}});
}

GRADED_TEST(Incidents, ExpensiveRequests, 3,
            "when requests become ten times as expensive, goodput follows the new capacity" +
                cite("8k.7")) {
  play({.incidents = {expensive_requests}});
}

GRADED_TEST(Incidents, SpikeAndStoreOutage, 2,
            "the defenses still work when the store fails during a spike" + cite("8k.7", "8k.8")) {
  play({.incidents = {spike, store_outage}});
}

GRADED_TEST(Incidents, RandomTraffic, 2,
            "the objectives hold through a spike and floods in any order, even if a server turns "
            "slow during a spike" +
                cite("8k.7", "8k.8", "8k.9")) {
  play({.days = 1, .rounds = 3, .deck = {{spike, slow_server}, {flood}, {flood}}});
}

GRADED_TEST(Incidents, RandomDependencyFaults, 3,
            "the objectives hold through faults of the store and the provider in any order" +
                cite("8k.7", "8k.8")) {
  play({.rounds = 3,
        .deck = {{store_outage},
                 {cold_caches},
                 {failing_calls},
                 {late_results},
                 {reordered_results},
                 {lost_payments}}});
}

GRADED_TEST(
    Incidents, RandomNodeFaults, 4,
    "the objectives hold through faults of servers, gateways and their network in any order" +
        cite("8k.7", "8k.8")) {
  play({.rounds = 3,
        .deck = {{dead_server},
                 {slow_server},
                 {dead_gateway},
                 {partition},
                 {partition},
                 {lossy_network}}});
}

GRADED_TEST(Incidents, OpeningNight, 5,
            "whatever happens, the invariants hold and the service recovers" + cite("8k.8")) {
  const Day night = simulate_day({.incidents = {opening_night}, .days = 1}, /*number=*/0);
  expect_objectives(night);

  const Window all = {night.opening, night.closing()};
  const std::int64_t sold = night.history.tally(all, Kind::sale).served;
  grading::log_step(
      fmt::format("unsold_seats={} users_who_gave_up={} p99_ms={}",  // see measures.yaml
                  std::int64_t{sections} * seats_per_section - sold, night.users_who_gave_up,
                  service::grader::in_ms(tail_latency(night, all))));
}

}  // namespace
}  // namespace octet::box_office::grader
