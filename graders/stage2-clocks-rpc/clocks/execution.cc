#include "graders/stage2-clocks-rpc/clocks/execution.h"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "testing/random.h"

namespace octet::clocks::grader {
namespace {

using Kind = Event::Kind;

struct Participant {
  NodeId id;
  std::int64_t skew_us;
};

/// Returns up to seven processes with noncontiguous IDs and random clock skews.
std::vector<Participant> random_participants(Random& random) {
  constexpr std::array<std::size_t, 6> counts = {2, 3, 1, 4, 5, 7};
  std::vector<Participant> all(counts[random.below(counts.size())]);
  std::uint32_t id = 0;
  for (Participant& each : all) {
    id += 1 + static_cast<std::uint32_t>(random.below(1000));
    each = {id, static_cast<std::int64_t>(random.below(max_skew_us))};
  }
  return all;
}

/// Generates an execution in which, whenever a message is in flight, the next event is a receive
/// with probability 3/5.
Execution random_execution(Random& random, std::size_t events) {
  const std::vector<Participant> all = random_participants(random);
  std::int64_t now_us = 1'700'000'000'000'000;  // in November 2023
  int messages = 0;
  std::vector<std::pair<int, std::size_t>> in_flight;  // a message and its receiver
  Execution execution;
  const auto add = [&](std::size_t at, Kind kind, int message) {
    execution.push_back({all[at].id, kind, message, now_us + all[at].skew_us});
  };

  while (execution.size() < events) {
    // Physical time stands still for three events in four, so that timestamps often tie.
    now_us += static_cast<std::int64_t>(random.below(4) == 0 ? random.below(300) : 0);
    if (!in_flight.empty() && random.below(5) < 3) {
      const auto chosen =
          in_flight.begin() + static_cast<std::ptrdiff_t>(random.below(in_flight.size()));
      add(chosen->second, Kind::receive, chosen->first);
      if (random.below(8) > 0) in_flight.erase(chosen);  // otherwise it is duplicated
      continue;
    }

    // Otherwise, a random process sends to another one or takes a local step.
    const std::size_t at = random.below(all.size());
    const bool sends = all.size() > 1 && random.below(4) > 0;
    add(at, sends ? Kind::send : Kind::local, sends ? ++messages : 0);
    if (!sends || random.below(8) == 0) continue;  // lose one message in eight
    in_flight.emplace_back(messages, (at + 1 + random.below(all.size() - 1)) % all.size());
  }
  return execution;
}

/// Removes one event and, if that was a send, the corresponding receives.
Execution without(Execution execution, std::size_t left_out) {
  const Event event = execution[left_out];
  execution.erase(execution.begin() + static_cast<std::ptrdiff_t>(left_out));
  if (event.kind == Kind::send) {
    std::erase_if(execution, [&](const Event& each) { return each.message == event.message; });
  }
  return execution;
}

/// Removes events for as long as the execution still fails, then reports what is left.
[[noreturn]] void shrink_and_report(Execution execution, const Checker& checker) {
  for (std::size_t i = 0; i < execution.size();) {
    Execution smaller = without(execution, i);
    const bool still_fails = !checker(smaller).violation.empty();
    if (still_fails) execution = std::move(smaller);
    i = still_fails ? 0 : i + 1;
  }

  const CheckResult result = checker(execution);
  for (std::size_t i = 0; i < execution.size(); ++i) {
    grading::log_step(fmt::format("{}: {}", text(execution[i]), result.timestamps[i]));
  }
  grading::fail_claim(result.violation);
}

}  // namespace

std::string text(const Event& event) {
  if (event.kind == Kind::local) return fmt::format("process {} takes a step", event.process.value);
  return fmt::format("process {} {} m{}", event.process.value,
                     event.kind == Kind::send ? "sends" : "receives", event.message);
}

std::string name_of(const Execution& execution, std::size_t index) {
  return fmt::format("event {} ({})", index + 1, text(execution[index]));
}

std::vector<std::set<std::size_t>> causal_pasts(const Execution& execution) {
  std::vector<std::set<std::size_t>> pasts(execution.size());
  for (std::size_t i = 0; i < execution.size(); ++i) {
    for (std::size_t earlier = i; earlier-- > 0;) {
      const Event& cause = execution[earlier];
      const bool is_its_send = cause.kind == Kind::send && cause.message == execution[i].message;
      if (cause.process != execution[i].process && !is_its_send) continue;
      const bool is_new = pasts[i].insert(earlier).second;
      if (is_new) pasts[i].insert(pasts[earlier].begin(), pasts[earlier].end());
    }
  }
  return pasts;
}

void expect_sound_in_random_executions(const Checker& checker) {
  constexpr std::size_t max_events = 42;
  constexpr int executions_per_size = 4;
  Random random(grading::seed(), "executions");
  grading::expect_marks({"concurrent events", "a long causal past"});

  for (std::size_t events = 2; events <= max_events; ++events) {
    for (int i = 0; i < executions_per_size; ++i) {
      const Execution execution = random_execution(random, events);
      if (!checker(execution).violation.empty()) shrink_and_report(execution, checker);

      std::size_t earlier = 0;
      for (const auto& past : causal_pasts(execution)) {
        if (earlier++ > past.size()) grading::mark("concurrent events");
        if (past.size() > 15) grading::mark("a long causal past");
      }
    }
  }
}

}  // namespace octet::clocks::grader
