#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/world/filters.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage7-crdt-bft/byzantine_wrapper.h"
#include "graders/stage7-crdt-bft/scenarios.h"
#include "runtime/describe.h"
#include "runtime/keys/keys.h"

/// What parts 7f, 7g and 7i have in common.
namespace octet::byzantine {

using namespace std::chrono_literals;
using grading::sent_by;
using grading::simulate;
using scenarios::Scenarios;
using scenarios::simulate_each;
using sim::World;

// Filters for World::delay() and others.

inline bool any_message(const sim::Envelope&) {
  return true;
}

/// 3f + 1 replicas with their keys. Byzantine nodes are made of correct nodes, so they speak the
/// student's own protocol. Twins see different parts of the network, and together they contradict
/// themselves.
template <class Config>
class Replicas {
 public:
  using ReplicaFactory = std::function<std::unique_ptr<AnyNode>(const Config&)>;

  Replicas(const Replicas&) = delete;
  Replicas& operator=(const Replicas&) = delete;

  const std::vector<NodeId>& replicas() const { return base_config_.replicas; }
  NodeId operator[](std::size_t index) const { return replicas().at(index); }
  std::size_t max_faulty() const { return (replicas().size() - 1) / 3; }
  bool is_correct(NodeId id) const { return world_.is_up(id) && !byzantine_.contains(id); }

  /// All replicas except these.
  std::vector<NodeId> without(const std::vector<NodeId>& excluded) const {
    std::vector<NodeId> others = replicas();
    std::erase_if(others, [&](NodeId id) { return std::ranges::count(excluded, id) > 0; });
    return others;
  }

  Config config(NodeId id) const {
    Config own = base_config_;
    own.keys = keys_.at(id);
    return own;
  }

  /// Adds a twin of this replica, which is Byzantine from now on. Returns the twin's address.
  NodeId add_twin(NodeId faulty) { return add_twin(faulty, config(faulty)); }
  NodeId add_twin(NodeId faulty, const Config& own) {
    return add_byzantine(faulty, faulty, [make = make_, own] { return make(own); });
  }

  /// The Byzantine node plays this replica for itself, and signs with its own key. Returns the
  /// address. Only the Byzantine node's own messages may reach other replicas from there.
  NodeId add_sybil(NodeId faulty, NodeId role) { return add_sybil(faulty, role, config(role)); }
  NodeId add_sybil(NodeId faulty, NodeId role, Config own) {
    own.keys = keys_.at(faulty).impersonating(replicas());
    return add_byzantine(faulty, role, [make = make_, own] { return make(own); });
  }

  /// Adds a sybil of the Byzantine node itself, and then one for each of these roles.
  std::vector<NodeId> add_sybils(NodeId faulty, const std::vector<NodeId>& roles) {
    std::vector<NodeId> sybils = {add_sybil(faulty, faulty)};
    for (const NodeId role : roles) sybils.push_back(add_sybil(faulty, role));
    return sybils;
  }

  /// Adds a twin of this replica that can damage or repeat messages. Returns its address.
  NodeId add_wrapper(NodeId faulty, std::uint64_t pattern, Duration replay_interval = {}) {
    const ByzantineWrapper::Behaviour behaviour{faulty, pattern, without({faulty}),
                                                replay_interval};
    return add_byzantine(faulty, faulty, [make = make_, own = config(faulty), behaviour] {
      return std::make_unique<ByzantineWrapper>(make(own), behaviour);
    });
  }

  /// From now on, the world fails if the view of a correct replica falls without a restart.
  template <class View>
  void watch_views(const std::string& rule) {
    using Incarnation = std::pair<NodeId, std::uint64_t>;
    world_.always(
        "views never fall", [=, this, seen = std::map<Incarnation, std::uint64_t>()]() mutable {
          for (const NodeId id : replicas()) {
            if (!is_correct(id)) continue;
            const std::uint64_t view = world_.view<View>(id).view;
            const std::uint64_t before = std::exchange(seen[{id, world_.incarnation(id)}], view);
            if (view >= before) continue;
            return describe("replica {} has been in view {}, but it returns to view {} ({})", id,
                            before, view, rule);
          }
          return Description();
        });
  }

 protected:
  /// Makes the keys of replicas and clients. Adds no node.
  Replicas(World& world, ReplicaFactory make, const Config& common, std::size_t size,
           const std::vector<NodeId>& clients = {})
      : world_(world), make_(std::move(make)), base_config_(common) {
    base_config_.replicas = {30, 17, 9, 22, 35, 4, 41};
    base_config_.replicas.resize(size);
    std::vector<NodeId> all = replicas();
    all.insert(all.end(), clients.begin(), clients.end());
    keys_ = make_keys(all, Signing::simulated, world.seed());
  }

  /// Adds an instance of this Byzantine node, which all others take for `role`. Returns its
  /// address.
  NodeId add_byzantine(NodeId faulty, NodeId role, sim::Factory make) {
    const NodeId address(++last_address_);
    byzantine_.insert({faulty, address});
    world_.add_twin(address, role, std::move(make));
    return address;
  }

  World& world_;
  ReplicaFactory make_;
  std::set<NodeId> byzantine_;
  std::uint32_t last_address_ = 100;

 private:
  Config base_config_;
  std::map<NodeId, Keys> keys_;
};

}  // namespace octet::byzantine
