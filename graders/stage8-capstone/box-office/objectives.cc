#include "graders/stage8-capstone/box-office/objectives.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/stage8-capstone/box-office/dashboard.h"

namespace octet::box_office::grader {
namespace {

using service::grader::in_ms;
using service::grader::in_seconds;

// Normal service (8k.6).
constexpr std::int64_t normal_served_percent = 97;
constexpr Duration max_tail_latency = user_timeout * 3 / 4;

// Sales, both in normal service (8k.6) and while payments are being lost (8k.7).
constexpr std::int64_t min_sales_percent = 80;

// Service during an incident (8k.7). A slow server, a flood and lost payments count as severe.
constexpr std::int64_t incident_served_percent = 95;
constexpr std::int64_t severe_incident_served_percent = 90;
constexpr std::int64_t overload_goodput_percent = 75;
constexpr std::int64_t impaired_overload_goodput_percent = 65;

// Sales must be served at least a third as often as requests in general (8k.9).
constexpr std::int64_t max_sales_disadvantage = 3;

/// Splits `whole` into equal windows of at least min_window, so that a good average cannot hide a
/// bad stretch.
std::vector<Window> windows_in(Window whole) {
  const std::int64_t count = std::max<std::int64_t>((whole.end - whole.begin) / min_window, 1);
  const Duration length = (whole.end - whole.begin) / count;

  std::vector<Window> windows;
  for (std::int64_t i = 0; i < count; ++i) {
    windows.push_back({whole.begin + i * length, whole.begin + (i + 1) * length});
  }
  return windows;
}

/// Returns the dashboard text to append to a failure message. With --prints, the dashboard is too
/// long for that, so we print it and return an empty string.
std::string print_or_attach(const std::string& text) {
  if (!grading::current_invocation().shows_prints) return '\n' + text;
  dprintf(STDOUT_FILENO, "%s\n\n", text.c_str());
  return "";
}

/// A period in which a rule applies.
struct Objective {
  const Day& day;
  Window period;
  std::string when;  // describes the period in messages
  Citation rule;

  [[noreturn]] void miss(Window window, Kind kind, const std::string& problem) const {
    grading::fail(fmt::format("{}, {}", when, problem) + rule +
                  print_or_attach(dashboard(day, window, kind)));
  }

  /// Requires `goal` requests to be served, where `basis` explains how that number was derived.
  void expect_goal(Window window, Kind kind, std::int64_t goal, const std::string& basis) const {
    constexpr std::array nouns = {"requests", "requests for seat maps", "requests for free seats"};
    const Tally owed = day.history.tally(window, kind);
    if (owed.served >= goal) return;
    miss(window, kind,
         fmt::format("{} of {} {} ({}) had to be served in time, but only {} were", goal,
                     owed.offered, nouns.at(static_cast<std::size_t>(kind)), basis, owed.served));
  }

  void expect_share(Window window, Kind kind, std::int64_t percent) const {
    const std::int64_t goal = day.history.tally(window, kind).offered * percent / 100;
    expect_goal(window, kind, goal, fmt::format("{}%", percent));
  }

  void expect_goodput(std::int64_t percent) const {
    for (const Window window : windows_in(period)) {
      const std::int64_t capacity = day.scenario.capacity_at(window.begin - day.opening) *
                                    in_ms(window.end - window.begin) / 1'000;
      expect_goal(window, Kind::any, capacity * percent / 100,
                  fmt::format("{}% of capacity", percent));
    }
  }

  void expect_fair_sales() const {
    const Tally all = day.history.tally(period, Kind::any);
    const std::int64_t share =
        day.history.tally(period, Kind::sale).offered * all.served / all.offered;
    expect_goal(period, Kind::sale, share / max_sales_disadvantage, "a third of their fair share");
  }

  void expect_normal() const {
    for (const Window window : windows_in(period)) {
      expect_share(window, Kind::any, normal_served_percent);
    }
    expect_share(period, Kind::sale, min_sales_percent);

    const Duration tail = tail_latency(day, period);
    if (tail <= max_tail_latency) return;
    miss(period, Kind::any,
         fmt::format("the 99th percentile of latency had to be at most {} ms, but it was {} ms",
                     in_ms(max_tail_latency), in_ms(tail)));
  }
};

void expect_coping(const Day& day, const Round& planned) {
  using enum Incident;
  Window round = day.when(planned.time);
  if (planned.has(cold_caches, lossy_network, long_outage, failing_calls, late_results,
                  reordered_results, opening_night)) {
    return;  // these incidents require only recovery
  }

  if (round.end - round.begin >= reaction_time + min_window) round.begin += reaction_time;

  Objective coping = {day, round, "during the incident",
                      cite(planned.has(flood) ? "8k.9" : "8k.7")};
  if (planned.has(spike, expensive_requests)) {
    coping.expect_goodput(planned.has(store_outage, slow_server) ? impaired_overload_goodput_percent
                                                                 : overload_goodput_percent);
  } else {
    const Kind kind = planned.has(store_outage) ? Kind::browsing : Kind::any;
    const bool is_severe = planned.has(slow_server, flood, lost_payments);
    coping.expect_share(round, kind,
                        is_severe ? severe_incident_served_percent : incident_served_percent);
  }
  if (planned.has(lost_payments)) coping.expect_share(round, Kind::sale, min_sales_percent);

  // We don't check for fair sales if the store is down or capacity has dropped to a tenth, because
  // so few purchases get through that their share is a matter of luck.
  if (planned.has(store_outage, expensive_requests)) return;
  coping.rule = cite("8k.9");
  coping.expect_fair_sales();
}

}  // namespace

void expect_objectives(const Day& day) {
  Objective calm = {day, {day.opening + reaction_time}, "without an incident", cite("8k.6")};
  Window round = {day.opening, day.closing()};

  for (const Round& planned : day.scenario.rounds) {
    if (planned.incidents.empty()) continue;
    round = day.when(planned.time);
    calm.period.end = round.begin - user_timeout;
    calm.expect_normal();

    expect_coping(day, planned);

    calm.period.begin = round.end + day.scenario.recovery_time;
    calm.when = fmt::format("{} s after the incident", in_seconds(day.scenario.recovery_time));
    calm.rule = cite("8k.8");
  }

  calm.period.end = day.closing();
  calm.expect_normal();
  print_or_attach(dashboard(day, round));  // there is no failure message to attach the result to
}

}  // namespace octet::box_office::grader
