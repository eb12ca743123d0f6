#include "runtime/trace/stall.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>

#include "runtime/contains.h"
#include "runtime/trace/clues.h"
#include "runtime/trace/losses.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;

struct NodeAtEnd {
  bool is_running = true;
  bool has_started = false;
  bool has_view = false;
  std::vector<std::uint64_t> progress = {0};  // a 0 sentinel, then handlers that made progress
  std::set<std::string> pending_timers = {};  // each is identified by its name and JSON
  std::map<std::string, Repetition> settings = {};  // of each timer, since it last fired
};

void update(NodeAtEnd& node, const Event& event, std::uint64_t number) {
  const std::string timer = event.name + event.json;
  switch (event.kind) {
    case Kind::start:
      node = {.has_started = true, .progress = {0, number}};
      break;
    case Kind::emit:
      if (event.cause > node.progress.back()) node.progress.push_back(event.cause);
      break;
    case Kind::set_timer:
      node.pending_timers.insert(timer);
      node.settings[timer] = {.count = node.settings[timer].count + 1, .last = number};
      break;
    case Kind::fire:
      node.pending_timers.erase(timer);
      node.settings.erase(timer);
      break;
    case Kind::cancel_timer:
      node.pending_timers.erase(timer);
      break;
    case Kind::crash:
    case Kind::fail:
    case Kind::pause:
    case Kind::resume:
      node.is_running = event.kind == Kind::resume;
      break;
    default:
      break;
  }
}

NodeAtEnd node_at_end(const Trace& trace, NodeId id) {
  const std::vector<const std::string*> before = states_before(trace);
  NodeAtEnd node;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.is_client_event() || event.node != id) continue;
    update(node, event, number);
    if (event.state.empty()) continue;

    node.has_view = event.state != "{}";
    if (before[number - 1] != nullptr && *before[number - 1] != event.state)
      node.progress.push_back(number);
  }
  return node;
}

/// Returns the nodes that the violation mentions, followed by those with open calls, oldest first.
std::vector<NodeId> awaited_nodes(const Trace& trace) {
  std::map<std::uint64_t, NodeId> open_calls;
  for (const Event& event : trace.events) {
    if (event.kind == Kind::call) open_calls[event.id] = event.peer;
    if (event.kind == Kind::result) open_calls.erase(event.id);
  }

  std::vector<NodeId> nodes = trace.violation.mentions.nodes;
  for (const auto& [call, node] : open_calls) {
    if (!contains(nodes, node)) nodes.push_back(node);
  }
  return nodes;
}

std::vector<Repetition> repetitions(const Trace& trace, const Stall& stall,
                                    const std::set<Kind>& kinds) {
  std::map<std::pair<Kind, std::string_view>, Repetition> by_name;
  for (std::uint64_t number = stall.progress + 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.node != stall.node || !kinds.contains(event.kind)) continue;
    Repetition& repetition = by_name[{event.kind, event.name}];
    repetition = {.count = repetition.count + 1, .last = number};
  }
  std::vector<Repetition> all;
  for (const auto& [name, repetition] : by_name) all.push_back(repetition);
  std::ranges::sort(all, std::greater(),
                    [](const Repetition& each) { return std::pair(each.count, each.last); });
  return all;
}

}  // namespace

std::optional<Stall> find_stall(const Trace& trace) {
  for (const NodeId id : awaited_nodes(trace)) {
    if (std::optional<Stall> stall = stall_of(trace, id)) return stall;
  }
  return std::nullopt;
}

std::optional<Stall> stall_of(const Trace& trace, NodeId id) {
  const NodeAtEnd node = node_at_end(trace, id);
  if (!node.is_running || !contains(trace.nodes, id)) return std::nullopt;

  Stall stall{.node = id, .has_view = node.has_view};
  const auto is_timer = [&](std::uint64_t number) {
    return number > 0 && trace.events[number - 1].kind == Kind::fire;
  };
  stall.progress = node.progress.back();
  if (node.has_started && node.pending_timers.empty() && is_timer(stall.progress)) {
    stall.last_timer = stall.progress;
    stall.progress = *std::find_if_not(node.progress.rbegin(), node.progress.rend(), is_timer);
  }

  stall.received = repetitions(trace, stall, {Kind::deliver, Kind::input, Kind::undecodable});
  stall.sent = repetitions(trace, stall, {Kind::send});
  stall.lost = lasting_losses(trace, stall.node, stall.progress);

  if (node.has_started) {
    stall.timers.emplace();
    for (const std::string& timer : node.pending_timers)
      stall.timers->push_back(node.settings.at(timer));
  }
  return stall;
}

}  // namespace octet::trace
