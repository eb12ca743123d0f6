#include "tools/maintainer/tours/cut.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <numeric>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "runtime/trace/changes.h"
#include "runtime/trace/excerpt.h"
#include "runtime/trace/history.h"
#include "runtime/trace/steps.h"
#include "runtime/trace/text.h"
#include "tools/shared/console/errors.h"

namespace octet::tour {
namespace {

using trace::Event;
using trace::Events;
using trace::Trace;
using Kind = Event::Kind;
using Numbers = std::set<std::uint64_t>;  // 1-based event numbers

bool matches(std::string_view line, std::string_view pattern) {
  constexpr std::string_view gap = " ... ";
  const std::string_view piece = pattern.substr(0, pattern.find(gap));
  const std::size_t position = line.find(piece);
  if (position == std::string_view::npos) return false;
  return piece == pattern ||
         matches(line.substr(position + piece.size()), pattern.substr(piece.size() + gap.size()));
}

/// Returns the matching events after event number `after`, throwing if there are none.
Numbers find_all(const Lines& lines, const std::string& pattern, std::uint64_t after = 0) {
  Numbers found;
  for (const auto& [number, line] : lines) {
    if (number > after && matches(line, pattern)) found.insert(number);
  }
  if (found.empty()) throw lab::Failure(fmt::format("no event matches \"{}\"", pattern));
  return found;
}

/// Maps each delivery or loss to the corresponding send, each durable event to the write, and each
/// result to the call.
std::map<std::uint64_t, std::uint64_t> beginnings_of(const Trace& run) {
  std::map<std::uint64_t, std::uint64_t> beginnings;
  std::map<std::uint64_t, std::uint64_t> sends;  // by message id
  std::map<NodeId, std::deque<std::uint64_t>> writes;
  for (std::uint64_t number = 1; number <= run.events.size(); ++number) {
    const Event& event = run.events[number - 1];
    if (event.kind == Kind::crash) writes.erase(event.node);
    if (event.kind == Kind::persist) writes[event.node].push_back(number);
    if (event.kind == Kind::durable && !writes[event.node].empty()) {
      beginnings[number] = writes[event.node].front();
      writes[event.node].pop_front();
    }
    if (event.is_client_event() || event.id == 0) continue;
    if (!sends.emplace(event.id, number).second) beginnings[number] = sends[event.id];
  }
  for (const trace::Operation& each : operations(run)) beginnings[each.result] = each.call;
  return beginnings;
}

/// Returns the crashes, pauses and cuts that are still in effect at event `first`.
Numbers active_faults(const Trace& run, std::uint64_t first) {
  std::map<std::pair<NodeId, NodeId>, std::uint64_t> faults;  // by their node or link
  for (std::uint64_t number = 1; number < first; ++number) {
    const Event& event = run.events[number - 1];
    const auto is_one_of = [&](std::set<Kind> kinds) { return kinds.contains(event.kind); };
    const std::pair position(event.node, event.peer);
    if (is_one_of({Kind::crash, Kind::pause, Kind::cut})) faults[position] = number;
    if (is_one_of({Kind::restart, Kind::resume, Kind::heal})) faults.erase(position);
  }

  Numbers active;
  for (const auto& [position, number] : faults) active.insert(number);
  return active;
}

/// Returns the events to show from `first` onward, before adding causes. `named` lists the events
/// that match a `hide` pattern.
Numbers visible_events(const Trace& run, std::uint64_t first, Numbers named) {
  auto beginnings = beginnings_of(run);
  for (const std::uint64_t number : Numbers(named)) named.insert(beginnings[number]);
  named.erase(0);
  const Numbers changing = significant_events(run);

  Numbers hidden;
  Numbers visible;
  for (std::uint64_t number = first; number <= run.events.size(); ++number) {
    const Event& event = run.events[number - 1];
    const std::uint64_t begin = beginnings[number];
    const bool is_named = named.contains(number) || named.contains(begin);
    const bool follows = hidden.contains(event.cause) || hidden.contains(begin);
    const bool is_timer = event.kind == Kind::fire || event.kind == Kind::set_timer ||
                          event.kind == Kind::cancel_timer;

    if (is_named || (follows && !changing.contains(number) && event.kind != Kind::result)) {
      hidden.insert(number);
    } else if (event.kind == Kind::result) {
      visible.insert({begin, number});
    } else if (event.kind == Kind::durable ? begin >= first
                                           : !is_timer || changing.contains(number)) {
      visible.insert(number);
    }
  }

  visible.erase(0);
  return visible;
}

/// Removes the lanes of nodes and clients that aren't involved in any shown event.
void drop_absent(Trace& run, const Events& shown) {
  std::erase_if(run.nodes, [&](NodeId node) {
    return std::ranges::none_of(shown, [&](const Event& event) {
      return event.peer == node || (event.node == node && !event.is_client_event());
    });
  });
  std::erase_if(run.clients, [&](trace::ClientId client) {
    return std::ranges::none_of(shown, [&](const Event& event) {
      return event.is_client_event() && event.node == client.value;
    });
  });
}

/// Returns each node's last handler before event `first`.
Numbers initial_states(const Trace& run, std::uint64_t first) {
  std::vector<NodeId> nodes = run.nodes;
  Numbers handlers;
  for (std::uint64_t number = first - 1; number > 0; --number) {
    const Event& event = run.events[number - 1];
    if (!event.state.empty() && std::erase(nodes, event.node) > 0) handlers.insert(number);
  }
  return handlers;
}

/// Returns `visible` together with the causes that excerpt() adds.
Numbers with_causes(Trace run, std::uint64_t first, const Numbers& visible) {
  run.witnesses.resize(run.events.size());
  std::iota(run.witnesses.begin(), run.witnesses.end(), 1);
  const std::vector<std::uint64_t> renumbered = excerpt(run, first, visible).witnesses;
  Numbers shown;
  for (const std::uint64_t number : run.witnesses) {
    if (renumbered[number - 1] > 0) shown.insert(number);
  }
  return shown;
}

/// Returns the omitted handlers, from event `first` onward, whose states are still current at the
/// next event in `shown`.
Numbers omitted_changes(const Trace& run, std::uint64_t first, const Numbers& shown) {
  Numbers changes;
  std::map<NodeId, std::string> states;
  std::map<NodeId, std::uint64_t> unreported;  // each node's last change, if it was omitted
  for (std::uint64_t number = 1; number <= run.events.size(); ++number) {
    const Event& event = run.events[number - 1];
    if (shown.contains(number)) {
      for (const auto& [node, change] : std::exchange(unreported, {})) changes.insert(change);
    }

    if (event.state.empty() || !std::ranges::contains(run.nodes, event.node)) continue;
    const bool is_change = std::exchange(states[event.node], event.state) != event.state;
    if (is_change && number >= first && !shown.contains(number)) unreported[event.node] = number;
  }
  return changes;
}

/// Describes the states of `nodes`, and the faults among them, right after event `last`.
std::set<std::string> facts_at(const Trace& run, std::uint64_t last,
                               const std::vector<NodeId>& nodes) {
  const auto is_shown = [&](NodeId node) { return std::ranges::contains(nodes, node); };
  std::map<NodeId, std::string> states;
  for (const Event& event : std::span(run.events).first(last)) {
    if (!event.state.empty() && is_shown(event.node)) states[event.node] = event.state;
  }

  std::set<std::string> facts;
  for (const auto& [node, state] : states) {
    facts.insert(fmt::format("node {} has the state {}", node.value, state));
  }

  for (const std::uint64_t number : active_faults(run, last + 1)) {
    const Event& fault = run.events[number - 1];
    if (!is_shown(fault.node) || (fault.kind == Kind::cut && !is_shown(fault.peer))) continue;
    facts.insert(actor_of(fault) + ' ' + to_sentence(fault));
  }
  return facts;
}

}  // namespace

Lines lines_of(const Trace& run, const lab::MarkedRun& tour) {
  const std::vector<const std::string*> before = states_before(run);
  Lines lines;
  for (std::uint64_t number = 1; number <= run.events.size(); ++number) {
    const Event& event = run.events[number - 1];
    if (event.at < tour.from || event.at > tour.to) continue;
    std::string& line = lines[number] = actor_of(event) + ' ' + to_sentence(event);
    if (event.state.empty()) continue;
    const std::string old = before[number - 1] != nullptr ? *before[number - 1] : "";
    for (const trace::Change& each : trace::changes(old, event.state))
      line += ' ' + to_string(each);
  }
  return lines;
}

std::vector<std::uint64_t> marked_events(const Lines& lines, const lab::MarkedRun& tour) {
  std::vector<std::uint64_t> numbers;
  for (const auto& mark : tour.marks) {
    numbers.push_back(*find_all(lines, mark.event, numbers.empty() ? 0 : numbers.back()).begin());
  }
  return numbers;
}

Trace cut(Trace run, const lab::MarkedRun& tour) {
  std::erase_if(run.events, [&](const Event& event) { return event.at > tour.to; });
  const auto is_early = [&](const Event& event) { return event.at < tour.from; };
  const auto first = static_cast<std::uint64_t>(std::ranges::count_if(run.events, is_early)) + 1;
  const Lines lines = lines_of(run, tour);

  Numbers named;
  for (const std::string& pattern : tour.hide) named.merge(find_all(lines, pattern));
  Numbers visible = visible_events(run, first, named);
  visible.merge(active_faults(run, first));

  run.witnesses = marked_events(lines, tour);
  visible.insert(run.witnesses.begin(), run.witnesses.end());
  for (const auto& [end, begin] : beginnings_of(run)) {
    // If we show a send, write or call, show its completion too, or it would look unfinished.
    if (end > 0 && visible.contains(begin)) visible.insert(end);
  }

  // Wherever we omit a change of state, a note with the new state takes its place.
  drop_absent(run, excerpt(run, first, visible).events);
  Numbers notes = omitted_changes(run, first, with_causes(run, first, visible));
  notes.merge(initial_states(run, first));
  for (const std::uint64_t number : notes) {
    Event& event = run.events[number - 1];
    event = {.at = event.at, .node = event.node, .state = event.state, .text = "its state so far"};
  }
  visible.merge(notes);

  run.title = tour.title;
  run.plan.clear();
  run.end = std::min(run.end, tour.to);
  return excerpt(run, first, visible);
}

void check_faithful(const Trace& part, const Trace& whole, const lab::MarkedRun& tour) {
  const std::vector<std::uint64_t> marks = marked_events(lines_of(whole, tour), tour);
  for (std::size_t i = 0; i < marks.size(); ++i) {
    std::vector<std::string> disputed;
    std::ranges::set_symmetric_difference(facts_at(part, part.witnesses.at(i), part.nodes),
                                          facts_at(whole, marks[i], part.nodes),
                                          std::back_inserter(disputed));
    if (disputed.empty()) continue;
    throw lab::Failure(fmt::format("at mark {}, the tour and the real run disagree on whether {}",
                                   i + 1, disputed.front()));
  }
}

}  // namespace octet::tour
