#include "bench/stage3/placement_contestants.h"

#include <algorithm>
#include <concepts>
#include <map>
#include <utility>

#include "placement/hash_ring.h"
#include "placement/jump_hash.h"
#include "placement/modulo.h"
#include "placement/range_map.h"
#include "placement/rendezvous.h"

namespace octet::bench {
namespace {

using namespace octet::placement;

constexpr std::uint32_t tokens_per_node = 100;  // tokens or ranges per node

/// Adapts any of the hash-based placements.
template <class Placement>
class HashPartitioned final : public Candidate {
 public:
  HashPartitioned(Placement empty, std::uint32_t nodes) : placement_(std::move(empty)) {
    while (nodes_ < nodes) add_node();
  }

  void owners(std::span<const std::string> keys, std::span<NodeId> owners) const override {
    for (std::size_t i = 0; i < keys.size(); ++i) owners[i] = *placement_.owner(keys[i]);
  }

  void add_node() override { placement_.add({++nodes_}); }

  void remove_node() override {
    const bool can_remove_any = !std::same_as<Placement, JumpPlacement>;
    placement_.remove(can_remove_any ? (nodes_ + 1) / 2 : nodes_);
  }

 private:
  Placement placement_;
  std::uint32_t nodes_ = 0;
};

/// Range partitioning, rebalanced as if by a master that knows each node's load.
class RangePartitioned final : public Candidate {
 public:
  RangePartitioned(std::uint32_t nodes, const std::vector<std::string>& keys)
      : map_(1), nodes_(nodes) {
    const std::size_t ranges = std::size_t{tokens_per_node} * nodes;
    for (std::size_t i = 1; i < ranges; ++i) {
      map_.split(keys[i * keys.size() / ranges], static_cast<std::uint32_t>(1 + i % nodes));
    }
  }

  void owners(std::span<const std::string> keys, std::span<NodeId> owners) const override {
    for (std::size_t i = 0; i < keys.size(); ++i) owners[i] = map_.range_of(keys[i]).owner;
  }

  /// Repeatedly moves a range from the fullest node until the new node holds a fair share.
  void add_node() override {
    auto held = ranges_by_owner();
    std::vector<std::string>& mine = held[++nodes_];
    const std::size_t part = std::size_t{tokens_per_node} * (nodes_ - 1) / nodes_;
    while (mine.size() < part) {
      auto& fullest = std::ranges::max_element(held, {}, size)->second;
      mine.push_back(std::move(fullest.back()));
      fullest.pop_back();
      map_.move(mine.back(), nodes_);
    }
  }

  /// Moves each orphaned range to the node that is currently emptiest.
  void remove_node() override {
    const NodeId gone = (nodes_ + 1) / 2;
    auto held = ranges_by_owner();
    const auto orphans = held.extract(gone);
    for (const std::string& range : orphans.mapped()) {
      const auto emptiest = std::ranges::min_element(held, {}, size);
      map_.move(range, emptiest->first);
      emptiest->second.push_back(range);
    }
  }

 private:
  using RangesByOwner = std::map<NodeId, std::vector<std::string>>;

  static std::size_t size(const RangesByOwner::value_type& held) { return held.second.size(); }

  RangesByOwner ranges_by_owner() const {
    RangesByOwner held;
    for (Range& range : map_.ranges()) held[range.owner].push_back(std::move(range.begin));
    return held;
  }

  RangeMap map_;
  std::uint32_t nodes_;
};

template <class Make>
Placement hashed(std::string name, Make make) {
  return {std::move(name), [make](std::uint32_t nodes, const std::vector<std::string>&) {
            return std::make_unique<HashPartitioned<decltype(make())>>(make(), nodes);
          }};
}

}  // namespace

std::vector<Placement> placements() {
  return {hashed("modulo", [] { return ModuloPlacement(good_hash); }),
          hashed("ring", [] { return HashRing(good_hash, tokens_per_node); }),
          hashed("rendezvous", [] { return Rendezvous(good_hash); }),
          hashed("jump", [] { return JumpPlacement(good_hash); }),
          {"ranges", [](std::uint32_t nodes, const std::vector<std::string>& keys) {
             return std::make_unique<RangePartitioned>(nodes, keys);
           }}};
}

}  // namespace octet::bench
