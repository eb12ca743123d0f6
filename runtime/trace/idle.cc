#include "runtime/trace/idle.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

#include "runtime/trace/clues.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;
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

/// Returns the first step that receives a message from this step, or 0.
std::uint64_t receiving_step(const Trace& trace, std::uint64_t step) {
  std::set<std::uint64_t> sent;
  for (std::uint64_t number = step + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::send && event.cause == step) sent.insert(event.id);
    if (event.kind == Kind::deliver && sent.contains(event.id)) return number;
  }
  return 0;
}

/// Returns the timer steps that change their node's state and send a message, by node and timer.
std::map<std::pair<NodeId, std::string_view>, std::vector<std::uint64_t>> attempts_in(
    const Trace& trace) {
  const std::vector<const std::string*> before = states_before(trace);
  std::map<std::pair<NodeId, std::string_view>, std::vector<std::uint64_t>> attempts;
  for (const Event& send : trace.events) {
    if (send.kind != Kind::send || send.cause == 0) continue;
    const Event& step = trace.events[send.cause - 1];
    const std::string* const old = before[send.cause - 1];
    if (step.kind != Kind::fire || old == nullptr || *old == step.state) continue;

    std::vector<std::uint64_t>& steps = attempts[{step.node, step.name}];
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
  std::map<StepKey, std::vector<std::uint64_t>> alike;
  for (std::uint64_t number = stall.progress + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind <= Kind::input && event.node == stall.node)
      alike[key_of(event)].push_back(number);
  }

  const auto most =
      std::ranges::max_element(alike, {}, [](const auto& each) { return each.second.size(); });
  if (most == alike.end() || most->second.size() < min_rounds) return {};

  // We take the next to last round, since the end of the run may have cut the last one short.
  std::vector<std::uint64_t> steps = {most->second.end()[-2]};
  std::set<StepKey> seen = {most->first};
  const auto extends = [&](std::uint64_t step) {
    return step > stall.progress && steps.size() < max_steps_of_round &&
           seen.insert(key_of(trace.events[step - 1])).second;
  };
  for (std::uint64_t step = 0; extends(step = sending_step(trace, steps.front()));)
    steps.insert(steps.begin(), step);
  for (std::uint64_t step = 0; extends(step = receiving_step(trace, steps.back()));)
    steps.push_back(step);
  return {steps, most->second.size()};
}

Cycle find_repeated_attempt(const Trace& trace) {
  std::vector<std::uint64_t> most;
  for (auto& [timer, steps] : attempts_in(trace)) {
    const bool goes_on = trace.events[steps.back() - 1].at >= last_quarter_of(trace);
    if (goes_on && steps.size() > most.size()) most = std::move(steps);
  }
  if (most.size() < min_rounds) return {};

  // We take the next to last round, since the end of the run may have cut the last one short.
  std::vector<std::uint64_t> steps = {most.end()[-2]};
  while (steps.size() < max_steps_of_round) {
    const std::uint64_t next = receiving_step(trace, steps.back());
    if (next == 0) break;
    steps.push_back(next);
  }
  return {steps, most.size()};
}

Duration last_quarter_of(const Trace& trace) {
  if (trace.events.empty()) return {};
  const Duration end = std::max(trace.end, trace.events.back().at);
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
