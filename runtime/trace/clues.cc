#include "runtime/trace/clues.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "runtime/contains.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/stall.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;
using Texts = std::vector<std::string>;
using Before = std::vector<const std::string*>;  // the result of states_before()

constexpr std::size_t max_nodes = 8;
// If a violation quotes more values than this, it probably dumps a whole state, and we ignore them.
constexpr std::size_t max_quotes = 4;
constexpr std::size_t max_truncations = 3;

bool mentions(const Event& event, const Texts& quotes) {
  if (event.kind != Kind::deliver && event.kind != Kind::input) return false;
  return std::ranges::all_of(quotes, [&](const std::string& quote) {
    return event.json.find(quote) != std::string::npos;
  });
}

std::vector<std::uint64_t> events_mentioning(const Trace& trace, const Texts& quotes) {
  std::vector<std::uint64_t> numbers;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    if (mentions(trace.events[number - 1], quotes)) numbers.push_back(number);
  }
  return numbers;
}

void add_mentions(const Trace& trace, const std::set<NodeId>& nodes,
                  std::map<std::uint64_t, std::string>& clues) {
  Texts quotes;
  for (const std::string& value : trace.violation.mentions.values) quotes.push_back(quote(value));
  if (quotes.size() > max_quotes) return;

  std::vector<std::uint64_t> numbers;
  while (!quotes.empty()) {
    numbers = events_mentioning(trace, quotes);
    if (!numbers.empty()) break;
    quotes.pop_back();  // no event matches them all; earlier quotes matter most
  }

  std::map<NodeId, std::uint64_t> last;
  for (const std::uint64_t number : numbers) {
    const NodeId node = trace.events[number - 1].node;
    const bool is_first = !last.contains(node);
    if (is_first && last.size() < max_nodes) clues[number] = quotes.back();
    last[node] = number;
  }

  for (const auto& [node, number] : last) {
    if (nodes.contains(node)) clues[number] = quotes.back();
  }
}

/// Adds the last state change of each of `nodes`, because a test often checks a state long after it
/// went wrong.
void add_last_changes(const Trace& trace, const Before& before, std::set<NodeId> nodes,
                      std::map<std::uint64_t, std::string>& clues) {
  for (std::uint64_t number = trace.events.size(); number > 0 && !nodes.empty(); --number) {
    const Event& event = trace.events[number - 1];
    const std::string* const old = before[number - 1];
    if (event.state.empty() || old == nullptr || *old == event.state) continue;
    if (nodes.erase(event.node) > 0) clues.try_emplace(number);
  }
}

void add_truncations(const Trace& trace, const Before& before,
                     std::map<std::uint64_t, std::string>& clues) {
  std::size_t found = 0;
  for (std::uint64_t number = trace.events.size(); number > 0 && found < max_truncations;
       --number) {
    const std::string& state = trace.events[number - 1].state;
    const std::string* const old = before[number - 1];
    // To avoid parsing every state, we assume that truncating the log also shortens the JSON.
    if (old == nullptr || state.empty() || state.size() >= old->size()) continue;
    if (!truncates_log(*old, state)) continue;
    clues.try_emplace(number);
    ++found;
  }
}

}  // namespace

std::vector<const std::string*> states_before(const Trace& trace) {
  std::map<NodeId, const std::string*> now;
  std::vector<const std::string*> before;
  for (const Event& event : trace.events) {
    const std::string*& state = now[event.is_client_event() ? NodeId() : event.node];
    before.push_back(state);
    if (event.kind == Kind::crash || event.kind == Kind::fail) state = nullptr;
    if (!event.state.empty()) state = &event.state;
  }
  return before;
}

bool changes_nothing(const Event& event, const std::string* before) {
  constexpr std::string_view no_view = "{}";
  return before != nullptr && *before == event.state && event.state != no_view;
}

std::uint64_t culprit(const Trace& trace, std::uint64_t detected) {
  const std::vector<NodeId>& named = trace.violation.mentions.nodes;
  const Before before = states_before(trace);
  std::uint64_t last = trace.events.size();
  if (trace.failed_after > 0) last = std::min(last, trace.failed_after);

  for (std::uint64_t number = detected > 0 ? detected : last; number > 0; --number) {
    const Event& event = trace.events[number - 1];
    const bool is_named = named.empty() || contains(named, event.node);
    const bool is_output = event.kind == Kind::emit;
    if (number == detected && (is_named || is_output)) return number;

    const std::string* const old = before[number - 1];
    const bool is_change = !event.state.empty() && (old == nullptr || *old != event.state);
    if (is_named && (is_output || is_change)) return number;
  }
  return detected;
}

std::uint64_t decisive_event(const Trace& trace) {
  if (!trace.witnesses.empty()) return trace.witnesses.back();

  const std::optional<Stall> stall = trace.is_timeout ? find_stall(trace) : std::nullopt;
  if (stall && stall->progress > 0) return stall->progress;
  return culprit(trace, 0);
}

std::map<std::uint64_t, std::string> clues(const Trace& trace) {
  std::map<std::uint64_t, std::string> clues;
  if (trace.violation.empty()) return clues;

  const std::vector<NodeId>& named = trace.violation.mentions.nodes;
  const std::set<NodeId> nodes(named.begin(), named.end());
  const Before before = states_before(trace);
  add_mentions(trace, nodes, clues);
  add_last_changes(trace, before, nodes, clues);
  add_truncations(trace, before, clues);
  return clues;
}

}  // namespace octet::trace
