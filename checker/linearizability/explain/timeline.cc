#include "checker/linearizability/explain/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace octet::checker {
namespace {

/// The call or return of an operation.
struct TimelineEvent {
  Timestamp when;
  bool is_return = false;
  TimedOperation* timed = nullptr;
};

std::vector<TimelineEvent> events_of(std::vector<TimedOperation>& all) {
  std::vector<TimelineEvent> events;
  for (TimedOperation& each : all) {
    events.push_back({.when = each.call, .is_return = false, .timed = &each});
    if (each.end) events.push_back({.when = *each.end, .is_return = true, .timed = &each});
  }
  return events;
}

void set_positions(std::vector<TimelineEvent>& events, bool by_event) {
  if (by_event) {
    std::ranges::sort(events, {}, [](const TimelineEvent& each) { return each.when.event; });
  } else {
    // Calls come before returns at the same time, so that the operations count as concurrent.
    std::ranges::sort(events, {}, [](const TimelineEvent& each) {
      return std::tuple(each.when.time, each.is_return, each.timed->keyed.operation.line);
    });
  }

  std::size_t position = 0;
  for (const TimelineEvent& each : events) {
    position = by_event ? each.when.event : position + 1;
    if (!each.is_return) each.timed->keyed.operation.called = position;
    if (each.is_return && each.timed->is_known) each.timed->keyed.operation.returned = position;
  }
}

/// Checks that no event number appears twice, given `events` in the order of their numbers.
void check_events(const std::vector<TimelineEvent>& events, const std::string& unit) {
  for (std::size_t i = 1; i < events.size(); ++i) {
    if (events[i - 1].when.event != events[i].when.event) continue;
    const auto [first, second] = std::minmax(events[i - 1].timed->keyed.operation.line,
                                             events[i].timed->keyed.operation.line);
    throw ParseError(fmt::format("{0} {2}: event {3} already appears at {0} {1}", unit, first,
                                 second, events[i].when.event));
  }
}

/// Checks that no client's operations overlap, given `all` in call order.
void check_clients(const std::vector<TimedOperation>& all, bool by_event, const std::string& unit) {
  const auto value = [&](const Timestamp& when) { return by_event ? when.event : when.time; };
  std::map<std::uint64_t, const TimedOperation*> last;
  for (const TimedOperation& each : all) {
    const TimedOperation* const before = std::exchange(last[each.keyed.operation.client], &each);
    if (before == nullptr || !before->end || value(*before->end) <= value(each.call)) continue;
    throw ParseError(fmt::format(
        "{0} {1}: client {2} calls while its operation of {0} {3} is still in flight", unit,
        each.keyed.operation.line, each.keyed.operation.client, before->keyed.operation.line));
  }
}

}  // namespace

void add_in_order(std::vector<TimedOperation> all, History& history) {
  for (const TimedOperation& each : all) {
    if (!each.end || (each.end->time >= each.call.time && each.end->event >= each.call.event)) {
      continue;
    }
    throw ParseError(fmt::format("{} {}: the operation returns before it is called", history.unit,
                                 each.keyed.operation.line));
  }

  std::vector<TimelineEvent> events = events_of(all);
  const bool by_event =
      std::ranges::all_of(events, [](const TimelineEvent& each) { return each.when.event > 0; });
  set_positions(events, by_event);
  if (by_event) check_events(events, history.unit);

  std::ranges::sort(all, {},
                    [](const TimedOperation& each) { return each.keyed.operation.called; });
  check_clients(all, by_event, history.unit);
  for (const TimedOperation& each : all) history.add(each.keyed.key, each.keyed.operation);
  history.choose_initial_value();
}

}  // namespace octet::checker
