#include "runtime/trace/stall.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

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
  std::set<NodeId> unreachable = {};
  std::map<std::string, std::uint64_t> timers = {};  // name + JSON -> event that set the timer
  std::set<std::uint64_t> open_calls = {};           // operation ids, oldest first
};
using NodesAtEnd = std::map<NodeId, NodeAtEnd>;

void update(NodeAtEnd& node, const Event& event, std::uint64_t number) {
  switch (event.kind) {
    case Kind::start:
      node = {.has_started = true, .progress = {0, number}, .unreachable = node.unreachable};
      break;
    case Kind::emit:
      if (event.cause > node.progress.back()) node.progress.push_back(event.cause);
      break;
    case Kind::set_timer:
      node.timers[event.name + event.json] = number;
      break;
    case Kind::fire:
    case Kind::cancel_timer:
      node.timers.erase(event.name + event.json);
      break;
    case Kind::crash:
    case Kind::fail:
    case Kind::pause:
    case Kind::resume:
      node.is_running = event.kind == Kind::resume;
      break;
    case Kind::cut:
      node.unreachable.insert(event.peer);
      break;
    case Kind::heal:
      node.unreachable.erase(event.peer);
      break;
    default:
      break;
  }
}

NodesAtEnd nodes_at_end(const Trace& trace) {
  const std::vector<const std::string*> before = states_before(trace);
  NodesAtEnd nodes;
  for (const NodeId id : trace.nodes) nodes.try_emplace(id);
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::call) nodes[event.peer].open_calls.insert(event.id);
    if (event.kind == Kind::result) {
      for (auto& [id, node] : nodes) node.open_calls.erase(event.id);
    }

    if (event.is_client_event() || !nodes.contains(event.node)) continue;
    NodeAtEnd& node = nodes[event.node];
    update(node, event, number);
    if (event.state.empty()) continue;

    node.has_view = event.state != "{}";
    if (before[number - 1] != nullptr && *before[number - 1] != event.state)
      node.progress.push_back(number);
  }
  return nodes;
}

NodeId stuck_node(const Trace& trace, const NodesAtEnd& running) {
  const std::vector<NodeId>& named = trace.violation.mentions.nodes;
  if (named.size() < trace.nodes.size()) {
    for (const NodeId id : named) {
      if (running.contains(id)) return id;
    }
  }

  // Rank partitioned nodes lower, since they aren't expected to make progress, and also nodes with
  // an empty view, whose progress we might not see.
  struct Rank {  // the lowest is the most likely to be stuck
    std::size_t cut_links;
    std::uint64_t oldest_open_call;
    bool lacks_view;
    std::uint64_t last_progress;

    auto operator<=>(const Rank&) const = default;
  };
  const auto rank = [](const NodesAtEnd::value_type& each) {
    const NodeAtEnd& node = each.second;
    return Rank{.cut_links = node.unreachable.size(),
                .oldest_open_call = node.open_calls.empty() ? UINT64_MAX : *node.open_calls.begin(),
                .lacks_view = !node.has_view,
                .last_progress = node.progress.back()};
  };
  return std::ranges::min_element(running, {}, rank)->first;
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

/// A node that has neither a view nor outputs can't show progress. If it has been sending messages
/// and nothing points to it, we have no reason to call it stuck.
bool might_be_working(const Trace& trace, const NodeAtEnd& node, const Stall& stall) {
  const bool is_suspect =
      contains(trace.violation.mentions.nodes, stall.node) || !node.open_calls.empty();
  const bool has_only_started =
      stall.progress > 0 && trace.events[stall.progress - 1].kind == Kind::start;
  return !is_suspect && !node.has_view && has_only_started && !stall.sent.empty();
}

}  // namespace

std::optional<Stall> find_stall(const Trace& trace) {
  NodesAtEnd running = nodes_at_end(trace);
  std::erase_if(running, [](const auto& each) { return !each.second.is_running; });
  if (running.empty()) return std::nullopt;

  Stall stall{.node = stuck_node(trace, running)};
  const NodeAtEnd& node = running.at(stall.node);

  const auto is_timer = [&](std::uint64_t number) {
    return number > 0 && trace.events[number - 1].kind == Kind::fire;
  };
  stall.progress = node.progress.back();
  if (node.has_started && node.timers.empty() && is_timer(stall.progress)) {
    stall.last_timer = stall.progress;
    stall.progress = *std::find_if_not(node.progress.rbegin(), node.progress.rend(), is_timer);
  }

  stall.received = repetitions(trace, stall, {Kind::deliver, Kind::input, Kind::undecodable});
  stall.sent = repetitions(trace, stall, {Kind::send});
  if (might_be_working(trace, node, stall)) return std::nullopt;

  stall.lost = lasting_losses(trace, stall.node, stall.progress);
  if (node.has_started) {
    stall.timers.emplace();
    for (const auto& [timer, number] : node.timers) stall.timers->push_back(number);
  }
  return stall;
}

}  // namespace octet::trace
