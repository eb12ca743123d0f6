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
  constexpr std::size_t min_count = 3;
  constexpr std::size_t max_steps = 4;

  std::map<StepKey, std::vector<std::uint64_t>> alike;
  for (std::uint64_t number = stall.progress + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind <= Kind::input && event.node == stall.node)
      alike[key_of(event)].push_back(number);
  }

  const auto most =
      std::ranges::max_element(alike, {}, [](const auto& each) { return each.second.size(); });
  if (most == alike.end() || most->second.size() < min_count) return {};

  // We take the next to last round, since the end of the run may have cut the last one short.
  std::vector<std::uint64_t> steps = {most->second.end()[-2]};
  std::set<StepKey> seen = {most->first};
  const auto extends = [&](std::uint64_t step) {
    return step > stall.progress && steps.size() < max_steps &&
           seen.insert(key_of(trace.events[step - 1])).second;
  };
  for (std::uint64_t step = 0; extends(step = sending_step(trace, steps.front()));)
    steps.insert(steps.begin(), step);
  for (std::uint64_t step = 0; extends(step = receiving_step(trace, steps.back()));)
    steps.push_back(step);
  return {steps, most->second.size()};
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
