#include "runtime/trace/idle.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

#include "runtime/trace/clues.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;
using Steps = std::vector<std::uint64_t>;
using StepKey = std::tuple<Kind, NodeId, NodeId, std::string_view, std::string_view>;

constexpr std::size_t min_rounds = 3;  // of a cycle
constexpr std::size_t max_steps_of_round = 4;

/// If a node has no view() of its state, only its messages can reveal progress.
StepKey key_of(const Event& step) {
  return {step.kind, step.node, step.peer, step.name,
          step.state == "{}" ? std::string_view(step.json) : ""};
}

/// Returns the steps that write, emit, print or show the violation.
std::set<std::uint64_t> steps_with_results(const Trace& trace) {
  std::set<std::uint64_t> steps(trace.witnesses.begin(), trace.witnesses.end());
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::persist || event.kind == Kind::emit) steps.insert(event.cause);
    if (!event.printed.empty()) steps.insert(number);
  }
  return steps;
}

/// Returns the node's position among those that the violation mentions. Any others come last.
std::ptrdiff_t order_of_mention(const Trace& trace, NodeId node) {
  const std::vector<NodeId>& named = trace.violation.mentions.nodes;
  return std::ranges::find(named, node) - named.begin();
}

/// Returns a step that receives a message from this step, or 0. We prefer the nodes that the
/// violation mentions, and then the earliest step.
std::uint64_t receiving_step(const Trace& trace, std::uint64_t step) {
  std::set<std::uint64_t> sent;
  std::vector<std::uint64_t> deliveries;
  for (std::uint64_t number = step + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::send && event.cause == step) sent.insert(event.id);
    if (event.kind == Kind::deliver && sent.contains(event.id)) deliveries.push_back(number);
  }
  if (deliveries.empty()) return 0;

  return std::ranges::min(deliveries, {}, [&](std::uint64_t number) {
    return order_of_mention(trace, trace.events[number - 1].node);
  });
}

/// Returns the last event at which a node or a link went down or came back, or 0.
std::uint64_t last_fault(const Trace& trace) {
  for (std::uint64_t number = trace.events.size(); number > 0; --number) {
    const Kind kind = trace.events[number - 1].kind;
    if (Kind::crash <= kind && kind <= Kind::heal) return number;
  }
  return 0;
}

Duration end_of(const Trace& trace) {
  return std::max(trace.end, trace.events.back().at);
}

/// Returns one round with the steps after `since` that lead to and from one of these repetitions.
Cycle cycle_through(const Trace& trace, const Steps& repetitions, std::uint64_t since) {
  // We take the next to last round, since the end of the run may have cut the last one short.
  Steps steps = {repetitions.end()[-2]};
  std::set<StepKey> seen = {key_of(trace.events[steps.front() - 1])};
  const auto extends = [&](std::uint64_t step) {
    return step > since && steps.size() < max_steps_of_round &&
           seen.insert(key_of(trace.events[step - 1])).second;
  };

  for (std::uint64_t step = 0; extends(step = sending_step(trace, steps.front()));)
    steps.insert(steps.begin(), step);
  for (std::uint64_t step = 0; extends(step = receiving_step(trace, steps.back()));)
    steps.push_back(step);
  return {.steps = steps, .count = repetitions.size(), .first = repetitions.front()};
}

/// Returns how often the rarest step of a round occurs after `since`. The others can be more
/// frequent, for example because the network duplicates messages.
std::size_t count_rounds(const Trace& trace, const Steps& round, std::uint64_t since) {
  std::size_t fewest = trace.events.size();
  for (const std::uint64_t step : round) {
    const StepKey key = key_of(trace.events[step - 1]);
    const auto is_alike = [&](const Event& event) { return key_of(event) == key; };
    const auto count = std::ranges::count_if(std::span(trace.events).subspan(since), is_alike);
    fewest = std::min(fewest, static_cast<std::size_t>(count));
  }
  return fewest;
}

/// Whether these steps have kept their pace up to the end of the run.
bool go_on(const Trace& trace, const Steps& steps) {
  if (steps.size() < min_rounds) return false;
  const Duration last = trace.events[steps.back() - 1].at;
  const Duration two_rounds = last - trace.events[steps.end()[-3] - 1].at;
  return end_of(trace) - last <= 2 * two_rounds;
}

/// Returns the timer steps since the last fault that change their node's state and send a message,
/// by node and timer.
std::map<std::pair<NodeId, std::string_view>, Steps> attempts_in(const Trace& trace) {
  const std::uint64_t since = last_fault(trace);
  const std::vector<const std::string*> before = states_before(trace);
  std::map<std::pair<NodeId, std::string_view>, Steps> attempts;
  for (const Event& send : trace.events) {
    if (send.kind != Kind::send || send.cause <= since) continue;
    const Event& step = trace.events[send.cause - 1];
    const std::string* const old = before[send.cause - 1];
    if (step.kind != Kind::fire || old == nullptr || *old == step.state) continue;

    Steps& steps = attempts[{step.node, step.name}];
    if (steps.empty() || steps.back() != send.cause) steps.push_back(send.cause);
  }
  return attempts;
}

}  // namespace

std::vector<bool> repeated_events(const Trace& trace) {
  const std::vector<const std::string*> before = states_before(trace);
  const std::set<std::uint64_t> with_results = steps_with_results(trace);

  std::vector<bool> repeated(trace.events.size());
  std::set<StepKey> seen;
  std::set<std::uint64_t> folded_messages;

  for (std::size_t i = 0; i < trace.events.size(); ++i) {
    const Event& event = trace.events[i];
    const bool is_step = event.kind <= Kind::input;
    if (is_step && before[i] && *before[i] == event.state && !with_results.contains(i + 1)) {
      repeated[i] = !seen.insert(key_of(event)).second;
    } else if (is_step || event.kind >= Kind::crash) {
      seen.clear();
    } else if (event.kind == Kind::lose || event.kind == Kind::duplicate) {
      repeated[i] = folded_messages.contains(event.id);
    } else if (event.cause > 0 && event.cause <= i && repeated[event.cause - 1]) {
      repeated[i] = true;
      if (event.kind == Kind::send) folded_messages.insert(event.id);
    }
  }
  return repeated;
}

Cycle find_cycle(const Trace& trace, const Stall& stall) {
  std::map<StepKey, Steps> alike;
  for (std::uint64_t number = stall.progress + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind <= Kind::input && event.node == stall.node)
      alike[key_of(event)].push_back(number);
  }
  std::erase_if(alike, [](const auto& each) { return each.second.size() < min_rounds; });
  if (alike.empty()) return {};

  const auto best = std::ranges::min_element(alike, {}, [&](const auto& each) {
    const NodeId peer = trace.events[each.second.front() - 1].peer;
    const bool has_stopped = !go_on(trace, each.second);
    return std::tuple(has_stopped, order_of_mention(trace, peer), -std::ssize(each.second));
  });

  Cycle cycle = cycle_through(trace, best->second, stall.progress);
  cycle.count = count_rounds(trace, cycle.steps, stall.progress);
  return cycle;
}

Cycle find_repeated_attempt(const Trace& trace) {
  auto attempts = attempts_in(trace);
  std::erase_if(attempts, [&](const auto& each) { return !go_on(trace, each.second); });
  if (attempts.empty()) return {};

  const auto best = std::ranges::min_element(attempts, {}, [&](const auto& each) {
    return std::pair(order_of_mention(trace, each.first.first), -std::ssize(each.second));
  });
  return cycle_through(trace, best->second, /*since=*/0);
}

Cycle find_storm(const Trace& trace) {
  // In a healthy run, each timer or input leads to about one message of a type on each link.
  constexpr std::size_t min_deliveries_per_trigger = 3;
  constexpr std::size_t min_deliveries = 100;

  const Duration begin = last_quarter_of(trace);
  std::map<std::tuple<Kind, NodeId, NodeId, std::string_view>, Steps> alike;
  std::size_t triggers = 0;
  for (std::uint64_t number = last_fault(trace) + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind > Kind::input || event.at < begin) continue;
    alike[{event.kind, event.node, event.peer, event.name}].push_back(number);
    if (event.kind != Kind::deliver) ++triggers;
  }

  const auto most =
      std::ranges::max_element(alike, {}, [](const auto& each) { return each.second.size(); });
  if (most == alike.end() || most->second.size() < min_deliveries) return {};

  const bool is_restless = trace.kind == FailureKind::cost;
  if (!is_restless && most->second.size() < min_deliveries_per_trigger * triggers) return {};
  return cycle_through(trace, most->second, /*since=*/0);
}

Duration last_quarter_of(const Trace& trace) {
  if (trace.events.empty()) return {};
  const Duration end = end_of(trace);
  return end - (end - trace.events.front().at) / 4;
}

std::uint64_t sending_step(const Trace& trace, std::uint64_t step) {
  const Event& delivery = trace.events[step - 1];
  if (delivery.kind != Kind::deliver) return 0;
  const auto send = std::ranges::find_if(trace.events, [&](const Event& event) {
    return event.kind == Kind::send && event.id == delivery.id;
  });
  return send == trace.events.end() ? 0 : send->cause;
}

}  // namespace octet::trace
