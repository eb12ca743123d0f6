#include "viewer/checked_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "checker/linearizability/models/sequential.h"
#include "runtime/codec/json.h"

namespace octet::view {
namespace {

using checker::Operation;
using checker::Violation;
using OperationKind = Operation::Kind;
using trace::Event;

std::string json_of(std::string_view value) {
  return value == checker::nil ? "null" : codec::to_json(value);
}

std::string arguments_of(const Operation& each) {
  if (each.kind == OperationKind::cas) {
    return fmt::format("{{\"expected\":{},\"value\":{}}}", json_of(each.expected),
                       json_of(each.argument));
  }
  const bool writes = each.kind == OperationKind::put || each.kind == OperationKind::append ||
                      each.kind == OperationKind::write || each.kind == OperationKind::enqueue;
  return writes ? json_of(each.argument) : "";
}

std::string result_of(const Operation& each) {
  if (each.kind == OperationKind::get || each.kind == OperationKind::read)
    return json_of(each.result);
  if (each.kind == OperationKind::dequeue) return each.succeeded ? json_of(each.result) : "null";
  if (each.kind == OperationKind::cas || each.kind == OperationKind::acquire)
    return each.succeeded ? "true" : "false";
  return "";
}

/// Returns the call and result events, keyed by position in the history.
std::map<std::size_t, Event> events_of(const Violation& violation) {
  std::map<std::size_t, Event> events;
  std::uint64_t id = 0;
  for (const Operation& each : violation.operations) {
    const NodeId client = static_cast<std::uint32_t>(each.client);
    events[each.called] = {.kind = Event::Kind::call,
                           .node = client,
                           .id = ++id,
                           .name = std::string(checker::name_of(each.kind)),
                           .json = arguments_of(each)};

    if (!each.is_known()) continue;
    events[each.returned] = {.kind = Event::Kind::result,
                             .node = client,
                             .id = id,
                             .name = "ok",
                             .json = result_of(each)};
  }
  return events;
}

/// `number` maps a position in the history to a trace event number.
template <class Number>
Marks marks_of(const Violation& violation, const Number& number) {
  const Operation& last = violation.operations[violation.found.unexplained];
  const checker::Model model = checker::model_of(last.kind);
  checker::Contents contents = checker::initial_contents(last);

  Marks marks;
  std::size_t position = 0;  // each operation takes effect as early as this order allows
  for (const std::size_t i : violation.found.explanations.at(0).order) {
    const Operation& each = violation.operations[i];
    checker::take_effect(each, contents);
    position = std::max(position, each.called);
    marks.effects.push_back({.call = number(each.called),
                             .after = number(position),
                             .state_after = checker::contents_text(model, contents)});
  }

  marks.unexplained = number(last.called);
  marks.why = checker::check_result(last, contents).error_or("nothing explains what it got");
  return marks;
}

}  // namespace

CheckedRun client_only_run(const Violation& violation, const std::string& sentence) {
  CheckedRun run{.trace = {.title = "The smallest part that shows it",
                           .world = "history",
                           .violation = sentence},
                 .marks = {}};

  std::map<std::size_t, std::uint64_t> numbers;
  std::set<std::uint32_t> clients;
  for (auto [position, event] : events_of(violation)) {
    event.at = run.trace.end;
    run.trace.end += std::chrono::milliseconds(1);
    clients.insert(event.node.value);
    run.trace.events.push_back(std::move(event));
    numbers[position] = run.trace.events.size();
  }

  run.trace.clients.assign(clients.begin(), clients.end());
  run.marks = marks_of(violation, [&](std::size_t position) { return numbers.at(position); });
  run.trace.violation += ": " + run.marks.why;

  const Operation& last = violation.operations[violation.found.unexplained];
  run.trace.witnesses = {numbers.at(last.called), numbers.at(last.returned)};
  return run;
}

CheckedRun run_with_marks(trace::Trace run, const Violation& violation,
                          const std::string& sentence) {
  const Operation& last = violation.operations[violation.found.unexplained];
  Marks marks = marks_of(violation, [](std::size_t position) { return position; });
  run.violation = sentence + ": " + marks.why;
  run.witnesses = {last.called, last.returned};
  return {.trace = std::move(run), .marks = std::move(marks)};
}

}  // namespace octet::view
