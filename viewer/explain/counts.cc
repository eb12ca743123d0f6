#include "viewer/explain/counts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>

#include "runtime/codec/json.h"
#include "runtime/text/count_of.h"
#include "runtime/trace/json_text.h"
#include "viewer/explain/narrator.h"

namespace octet::explain {
namespace {

constexpr std::size_t max_rows = 3;

struct Tally {
  std::string name;
  std::size_t count = 0;
  Number last = 0;
  Number largest = 0;
  std::map<NodeId, std::size_t> by_node = {};  // the end that the check has left open
};

std::vector<Tally> tally_types(const Run& run, const Mentions::Traffic& counted) {
  std::vector<Tally> types;
  for (Number number = 1; number <= run.size(); ++number) {
    const trace::Event& send = run.at(number);
    if (send.kind != Kind::send || send.at < counted.since) continue;
    if (send.node != counted.from.value_or(send.node) ||
        send.peer != counted.to.value_or(send.peer))
      continue;

    auto type = std::ranges::find(types, send.name, &Tally::name);
    if (type == types.end()) type = types.insert(type, {send.name});
    ++type->count;
    ++type->by_node[counted.from ? send.peer : send.node];
    type->last = number;
    if (type->largest == 0 || send.json.size() > run.at(type->largest).json.size())
      type->largest = number;
  }
  std::ranges::stable_sort(types, std::greater(), &Tally::count);
  return types;
}

std::string describe_type(const Tally& type, const Mentions::Traffic& counted) {
  constexpr std::size_t max_listed = 8;
  if (counted.from && counted.to) return fmt::format("{} {}", type.count, type.name);

  const char* const direction = counted.from ? "to" : "from";
  if (type.by_node.size() > max_listed)
    return fmt::format("{} {} {} {} nodes", type.count, type.name, direction, type.by_node.size());

  std::vector<std::string> ends;
  for (const auto& [node, count] : type.by_node) {
    ends.push_back(codec::id_text(node) + (count > 1 ? fmt::format(" ({}x)", count) : ""));
  }
  return fmt::format("{} {} {} {}", type.count, type.name, direction, fmt::join(ends, ", "));
}

/// Returns the last message of a type, unless an earlier one dwarfs it.
Finding example_of(const Run& run, const Tally& type) {
  constexpr std::size_t factor = 10;
  if (run.at(type.largest).json.size() > factor * run.at(type.last).json.size())
    return {.event = type.largest, .remark = "the largest " + type.name};
  return {.event = type.last, .remark = "its last " + type.name};
}

void add_traffic(const Run& run, const Mentions::Traffic& counted, int distance, Search& search) {
  const std::vector<Tally> types = tally_types(run, counted);
  std::string text = fmt::format(
      "from {} on, {} {}{}", time_text(std::max(counted.since, run.at(1).at)),
      counted.from ? "node " + codec::id_text(*counted.from) : "the nodes",
      counted.from ? "sends" : "send", counted.to ? " node " + codec::id_text(*counted.to) : "");
  if (types.empty()) text += " nothing";

  constexpr int to_example = 2;
  for (std::size_t row = 0; row < std::min(types.size(), max_rows); ++row) {
    text += (row == 0 ? " " : "\n  and ") + describe_type(types[row], counted);
    search.add(distance + to_example + 3 * static_cast<int>(row), example_of(run, types[row]));
  }
  if (types.size() > max_rows) text += ", and " + count_of(types.size() - max_rows, "other type");
  search.add_fact(distance, text);
}

std::size_t text_size(const trace::Change& variable) {
  return variable.after.size();
}

/// Descends through the largest parts of a container, and returns the one with the most items.
trace::Change bulk_of(trace::Change outer, trace::Layer layer) {
  if (!outer.after.starts_with('{')) return outer;
  const std::vector<trace::Change> parts = trace::changes("", outer.after, layer);
  if (parts.empty()) return outer;

  trace::Change inner = std::ranges::max(parts, {}, text_size);
  inner.field.insert(0, inner.field.starts_with('[') ? outer.field : outer.field + '.');
  const trace::Change bulk = bulk_of(std::move(inner), layer);
  return trace::items_of(bulk.after).size() > trace::items_of(outer.after).size() ? bulk : outer;
}

/// We compare members by the length of their text, and report only how many items they have.
void add_size(const Run& run, NodeId node, Search& search) {
  const States& states = run.states_of(node, run.size());
  std::vector<trace::Change> members = variables_in(states.after(node, run.size()), states.layer());
  std::ranges::stable_sort(members, std::greater(), text_size);

  std::vector<std::string> largest;
  for (trace::Change& member : members) {
    member = bulk_of(std::move(member), states.layer());
    const std::size_t items = trace::items_of(member.after).size();
    if (items > 0 && largest.size() < max_rows)
      largest.push_back(fmt::format("{} ({})", member.field, count_of(items, "item")));
  }
  if (largest.empty()) return;

  search.add_fact(0, fmt::format("node {}'s largest containers: {}", codec::id_text(node),
                                 fmt::join(largest, ", ")));
  search.add_last_change(1, states, node, members.front().field, run.size() + 1);
}

}  // namespace

void add_counts(const Run& run, Search& search) {
  const Mentions& about = run.trace().violation.mentions;
  int distance = 0;
  for (const Mentions::Traffic& counted : about.traffic)
    add_traffic(run, counted, distance++, search);
  for (const NodeId node : about.sizes) add_size(run, node, search);
}

}  // namespace octet::explain
