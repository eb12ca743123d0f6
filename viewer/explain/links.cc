#include "viewer/explain/links.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <vector>

#include "runtime/codec/json.h"

namespace octet::explain {
namespace {

using NodeSet = std::set<NodeId>;
/// Maps each set of receivers to the senders that cannot reach exactly that set.
using CutLinks = std::map<NodeSet, NodeSet>;

CutLinks cut_links(std::span<const trace::Event> events) {
  std::map<NodeId, NodeSet> unreachable;
  for (const trace::Event& event : events) {
    if (event.kind == trace::Event::Kind::cut) unreachable[event.node].insert(event.peer);
    if (event.kind == trace::Event::Kind::heal) unreachable[event.node].erase(event.peer);
  }

  CutLinks links;
  for (const auto& [sender, receivers] : unreachable) {
    if (!receivers.empty()) links[receivers].insert(sender);
  }
  return links;
}

/// Whether the cuts split the nodes into mutually unreachable groups.
bool is_partition(const CutLinks& links) {
  NodeSet all;
  for (const auto& [receivers, senders] : links) all.insert(senders.begin(), senders.end());
  return std::ranges::all_of(links, [&](const auto& each) {
    NodeSet both = each.first;
    both.insert(each.second.begin(), each.second.end());
    return both == all;
  });
}

std::string in_braces(const NodeSet& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "{" : ", ") + codec::id_text(node);
  return text + "}";
}

std::string describe_ends(const CutLinks& links) {
  std::string groups;
  std::string directions;
  for (const auto& [receivers, senders] : links) {
    groups += (groups.empty() ? "" : " and ") + in_braces(senders);
    directions += directions.empty() ? "from " : ", from ";
    directions += in_braces(senders) + " to " + in_braces(receivers);
  }

  return is_partition(links) ? "between " + groups : directions;
}

}  // namespace

bool has_cut_links(std::span<const trace::Event> events) {
  return !cut_links(events).empty();
}

std::string describe_links(std::span<const trace::Event> events) {
  const CutLinks links = cut_links(events);
  return links.empty() ? "all links work again" : "links are cut " + describe_ends(links);
}

std::string describe_link_change(std::span<const trace::Event> events) {
  // Links that heal together follow each other, and we find them by inverting those events.
  std::vector<trace::Event> inverted;
  for (const trace::Event& event : events | std::views::reverse) {
    if (event.kind != trace::Event::Kind::heal || event.at != events.back().at) break;
    inverted.push_back({.kind = trace::Event::Kind::cut, .node = event.node, .peer = event.peer});
  }

  const CutLinks remaining = cut_links(events);
  if (inverted.empty() || remaining.empty()) return describe_links(events);
  return "links are restored " + describe_ends(cut_links(inverted)) + ", but remain cut " +
         describe_ends(remaining);
}

}  // namespace octet::explain
