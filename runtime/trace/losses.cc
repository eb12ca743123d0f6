#include "runtime/trace/losses.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <string_view>
#include <tuple>

#include "runtime/contains.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;
using Sends = std::vector<std::uint64_t>;

/// Returns the send events of lost messages that weren't retransmitted.
Sends unrepeated_sends(const Trace& trace, NodeId node) {
  using Message = std::tuple<NodeId, std::string_view, std::string_view>;  // receiver, name, JSON
  std::map<Message, Sends> all;
  std::set<std::uint64_t> arrived_ids;  // one copy of a duplicated message may be lost
  std::set<std::uint64_t> lost_ids;
  std::set<std::pair<NodeId, NodeId>> cut;
  std::set<NodeId> down;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::send) all[{event.peer, event.name, event.json}].push_back(number);
    if (event.kind == Kind::deliver) arrived_ids.insert(event.id);
    if (event.kind == Kind::lose) lost_ids.insert(event.id);
    if (event.kind == Kind::cut) cut.emplace(event.node, event.peer);
    if (event.kind == Kind::heal) cut.erase({event.node, event.peer});
    if (event.kind == Kind::crash) down.insert(event.node);
    if (event.kind == Kind::start) down.erase(event.node);
  }

  Sends sends;
  for (const auto& [message, numbers] : all) {
    const Event& send = trace.events[numbers.front() - 1];
    if (numbers.size() > 1 || (send.node != node && send.peer != node)) continue;
    if (cut.contains({send.node, send.peer}) || down.contains(send.peer)) continue;
    if (lost_ids.contains(send.id) && !arrived_ids.contains(send.id))
      sends.push_back(numbers.front());
  }
  std::ranges::sort(sends);
  return sends;
}

/// For each value in the violation, finds the first of `sends` whose receiver is missing that
/// value.
Sends with_missing_values(const Trace& trace, const Sends& sends) {
  Sends found;
  for (const std::string& value : trace.violation.mentions.values) {
    const std::string quoted = quote(value);
    const auto has_it = [&](const Event& event) { return event.json.find(quoted) != quoted.npos; };
    std::set<NodeId> informed;
    for (const Event& event : trace.events) {
      if (event.kind == Kind::deliver && has_it(event)) informed.insert(event.node);
    }
    const auto first = std::ranges::find_if(sends, [&](std::uint64_t number) {
      return has_it(trace.events[number - 1]) && !informed.contains(trace.events[number - 1].peer);
    });
    if (first != sends.end()) found.push_back(*first);
  }
  return found;
}

/// Whether the sender never again sends that type of message to the same receiver.
bool is_last_of_its_type(const Trace& trace, std::uint64_t number) {
  const Event& send = trace.events[number - 1];
  return std::ranges::none_of(std::span(trace.events).subspan(number), [&](const Event& later) {
    return later.kind == Kind::send && later.node == send.node && later.peer == send.peer &&
           later.name == send.name;
  });
}

bool is_between_mentioned_nodes(const Trace& trace, const Event& send) {
  const std::vector<NodeId>& mentioned = trace.violation.mentions.nodes;
  return contains(mentioned, send.node) && contains(mentioned, send.peer);
}

}  // namespace

std::vector<std::uint64_t> lasting_losses(const Trace& trace, NodeId node, std::uint64_t since) {
  using Series = std::pair<NodeId, std::string_view>;  // receiver and message type
  std::map<Series, std::uint64_t> last_arrivals;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::deliver) last_arrivals[{event.node, event.name}] = number;
  }

  Sends sends = unrepeated_sends(trace, node);
  std::map<Series, std::uint64_t> last_losses;
  for (const std::uint64_t number : sends) {
    last_losses[{trace.events[number - 1].peer, trace.events[number - 1].name}] = number;
  }

  Sends found = with_missing_values(trace, sends);
  for (const auto& [series, lost] : last_losses) {
    if (lost > std::max(since, last_arrivals[series])) found.push_back(lost);
  }
  for (const std::uint64_t number : sends | std::views::reverse) {
    if (number <= since || !is_between_mentioned_nodes(trace, trace.events[number - 1])) continue;
    if (is_last_of_its_type(trace, number)) found.push_back(number);
  }
  if (found.empty() && sends.size() == 1 && is_last_of_its_type(trace, sends.front())) return sends;

  std::set<std::uint64_t> seen;
  std::erase_if(found, [&](std::uint64_t number) { return !seen.insert(number).second; });
  return found;
}

}  // namespace octet::trace
