#include "lookup.h"

#include <algorithm>
#include <ranges>

namespace octet::kademlia {
namespace {

auto first(auto& nodes, std::size_t k) {
  return nodes | std::views::take(static_cast<std::ptrdiff_t>(k));
}

}  // namespace

void Lookup::add_candidates(const std::vector<NodeId>& nodes) {
  for (const NodeId node : nodes) {
    if (!excluded_.contains(node)) shortlist_.try_emplace(node, State::known);
  }
}

void Lookup::failed(NodeId node) {
  shortlist_.erase(node);
  excluded_.insert(node);
}

std::vector<NodeId> Lookup::next(std::size_t alpha) {
  auto candidates = first(shortlist_, k_);
  auto in_flight = static_cast<std::size_t>(std::ranges::count_if(
      candidates, [](const auto& node) { return node.second == State::asked; }));

  std::vector<NodeId> next;
  for (auto& [node, state] : candidates) {
    if (state != State::known || in_flight >= alpha) continue;
    state = State::asked;
    ++in_flight;
    next.push_back(node);
  }
  return next;
}

bool Lookup::is_done() const {
  return std::ranges::all_of(first(shortlist_, k_),
                             [](const auto& node) { return node.second == State::answered; });
}

std::vector<NodeId> Lookup::closest() const {
  std::vector<NodeId> closest;
  for (const auto& [node, state] : first(shortlist_, k_)) closest.push_back(node);
  return closest;
}

}  // namespace octet::kademlia
