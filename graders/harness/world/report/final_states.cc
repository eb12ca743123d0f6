#include "graders/harness/world/report/final_states.h"

#include <map>
#include <ranges>
#include <string>

#include "graders/harness/world/report/reason.h"
#include "runtime/contains.h"
#include "runtime/trace/fields.h"

namespace octet::grading {
namespace {

/// A handler that throws or crashes leaves no state in the trace, so a node's last known state
/// isn't always the one in which it ends.
std::string introduce_state(const trace::Trace& trace, const trace::Event& known) {
  using Kind = trace::Event::Kind;

  const std::string node = "node " + mention(known.node);
  for (const trace::Event& event : trace.events | std::views::reverse) {
    if (&event == &known) break;
    if (event.node != known.node) continue;
    if (event.kind <= Kind::input) return "before its last step, " + node + " had ";
    if (event.kind == Kind::crash) return "before it crashed, " + node + " had ";
  }
  return node + " ends with ";
}

}  // namespace

std::vector<StoryLine> final_states(const trace::Trace& trace) {
  constexpr std::size_t max_nodes = 3;
  constexpr std::size_t room_for_fields = 85;

  std::vector<NodeId> nodes = trace.violation.mentions.nodes;
  std::map<NodeId, const trace::Event*> latest;
  const trace::Event* last = nullptr;
  for (const trace::Event& event : trace.events) {
    if (!event.state.empty()) last = latest[event.node] = &event;
  }
  if (last != nullptr && nodes.size() < 2) nodes.insert(nodes.end(), {last->node, last->peer});

  std::map<NodeId, std::string> states;
  for (const NodeId node : nodes) {
    if (latest.contains(node) && states.size() < max_nodes) states[node] = latest[node]->state;
  }

  if (const std::string table = trace::table_of_logs(states); !table.empty())
    return {StoryLine{trace.is_timeout ? fault : final_state, "", table}};

  std::vector<StoryLine> lines;
  for (const auto& [node, state] : states) {
    const std::string fields = trace::fields_of(state, room_for_fields);
    const bool is_involved = contains(trace.violation.mentions.nodes, node);
    const bool is_cut_beyond_use = fields.find("...}, ...}") != fields.npos;
    if (fields.empty() || is_cut_beyond_use) continue;

    int rank = is_involved ? nearby : traffic - 1;
    if (is_involved && trace.is_timeout && node == nodes.front()) rank = named_state;
    lines.push_back({rank, "", introduce_state(trace, *latest[node]) + fields});
  }
  return lines;
}

}  // namespace octet::grading
