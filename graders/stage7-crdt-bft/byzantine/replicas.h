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

#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage7-crdt-bft/byzantine/forger.h"
#include "graders/stage7-crdt-bft/scenarios.h"
#include "runtime/describe.h"
#include "runtime/keys/keys.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

/// Byzantine fault injection shared by parts 7f, 7g and 7i.
namespace octet::byzantine {

using namespace std::chrono_literals;
using grading::every_message;
using grading::one_in;
using grading::one_of;
using grading::sent_by;
using grading::simulate;
using scenarios::Scenarios;
using scenarios::simulate_each;
using sim::World;

/// Kind of Byzantine nodes in a nemesis run. With `twins`, half of the runs have no Byzantine
/// nodes.
enum class Adversary : std::uint8_t { twins, forgers, forgers_and_client };

/// Which messages are slow while a Byzantine replica tries to censor a command.
enum class Slow : std::uint8_t { messages_with_the_command, links_between_correct_nodes };

/// Manages 3f + 1 replicas and their keys. We build Byzantine nodes from correct ones so that they
/// speak the student's protocol: for example, "twins" are two instances with the same identity,
/// which equivocate when they see different parts of the network.
template <class Config>
class Replicas {
 public:
  using ReplicaFactory = std::function<std::unique_ptr<AnyNode>(const Config&)>;

  Replicas(const Replicas&) = delete;
  Replicas& operator=(const Replicas&) = delete;

  const std::vector<NodeId>& replicas() const { return base_config_.replicas; }
  NodeId operator[](std::size_t index) const { return replicas().at(index); }
  std::size_t max_faulty() const { return (replicas().size() - 1) / 3; }
  bool is_byzantine(NodeId id) const { return byzantine_.contains(id); }
  bool is_correct(NodeId id) const { return world_.is_up(id) && !byzantine_.contains(id); }

  std::vector<NodeId> without(const std::vector<NodeId>& excluded) const {
    return grading::without(replicas(), excluded);
  }

  Schema schema() const { return Schema(make_(config(replicas()[0]))->message_types()); }
  const Keys& keys(NodeId id) const { return keys_.at(id); }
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

  /// Adds a "sybil", an instance in which `faulty` impersonates replica `role` using its own key,
  /// and returns the address. Sybils form a private cluster, and only the one playing `faulty`
  /// itself may reach correct replicas.
  NodeId add_sybil(NodeId faulty, NodeId role) { return add_sybil(faulty, role, config(role)); }
  NodeId add_sybil(NodeId faulty, NodeId role, Config own) {
    own.keys = keys_.at(faulty).impersonating(replicas());
    return add_byzantine(faulty, role, [make = make_, own] { return make(own); });
  }

  /// Adds a sybil for `faulty` itself, followed by one for each of `roles`.
  std::vector<NodeId> add_sybils(NodeId faulty, const std::vector<NodeId>& roles) {
    std::vector<NodeId> sybils = {add_sybil(faulty, faulty)};
    for (const NodeId role : roles) sybils.push_back(add_sybil(faulty, role));
    return sybils;
  }

  /// Restarts a replica or client with a Forger intercepting its messages.
  Forger& add_forger(NodeId id, const std::vector<NodeId>& accomplices = {}) {
    byzantine_.insert(id);
    keys_[id] = keys_[id].signing_everything();

    const Forger::Options options{.victims = without({id}),
                                  .accomplices = accomplices,
                                  .tick_interval = timeout_ / 3,
                                  .seed = world_.seed() + id.value};
    forgers_.try_emplace(
        id, Mutator(schema(), id, keys_[id].sign(id), grading::joined(replicas(), clients_)),
        options);

    world_.note(fmt::format("node {} is Byzantine", id.value));
    world_.crash(id);
    world_.restart(id);
    return forgers_.at(id);
  }

  /// Makes up to f replicas Byzantine, usually starting at index `leader`, and returns a nemesis
  /// that will not crash correct nodes.
  grading::Nemesis add_adversary(Adversary adversary, std::size_t leader, Random& random) {
    grading::Nemesis nemesis{
        .nodes = replicas(), .timeout = timeout_, .turns = 6, .clients = clients_};
    nemesis.may_crash = [this](NodeId id) { return is_byzantine(id); };

    // Half of the runs with twins have no Byzantine nodes, and test progress with a bare quorum.
    if (adversary == Adversary::twins && one_in(random, 2)) {
      nemesis.is_quorum = grading::at_least(2 * max_faulty() + 1);
      nemesis.outsiders = grading::Outsiders::partly_connected;
      return nemesis;
    }

    if (adversary != Adversary::twins) nemesis.turns = one_of<int>(random, {1, 4});
    std::vector<NodeId> accomplices;
    if (adversary == Adversary::forgers_and_client) {
      add_forger(accomplices.emplace_back(clients_.back()));
    }

    // Each faulty replica gets a twin, a forger or, now and then, both.
    const std::size_t first = one_in(random, 3) ? random.below(4) : leader;
    for (std::size_t i = first; i < first + max_faulty(); ++i) {
      if (adversary == Adversary::twins || one_in(random, 4)) {
        nemesis.nodes.push_back(add_twin(replicas()[i]));
      }
      if (adversary != Adversary::twins) add_forger(replicas()[i], accomplices);
    }
    return nemesis;
  }

  void begin_attacks(Random& random) {
    for (auto& [id, forger] : forgers_) {
      Attack attack = draw_attack(random);
      if (is_client(id)) attack.echoed = Attack::all;  // pose as a replica
      forger.begin(attack);
    }
  }

  /// Speeds up the forgers' links to 2 ms until the next heal(). Requires a fixed latency of 10 ms.
  void let_forgers_rush() {
    const auto is_fast = [this](const sim::Envelope& sent) {
      return forgers_.contains(sent.from) || forgers_.contains(sent.to);
    };
    world_.delay(is_fast, -8ms);
  }

  /// Until the next heal(), hides every message containing `text` from `faulty`, which therefore
  /// neither proposes that command nor votes for it. The censor's own links remain fast, whereas
  /// `slow` messages take `delay` longer, and its messages to the `neglected` replicas are dropped.
  void add_censor(NodeId faulty, const std::string& text, Slow slow, Duration delay,
                  const std::vector<NodeId>& neglected) {
    byzantine_.insert(faulty);
    world_.note(fmt::format("node {} is Byzantine, and ignores \"{}\"", faulty.value, text));

    const auto has_text = [=](const sim::Envelope& sent) {
      return sent.bytes.find(text) != std::string_view::npos;
    };
    const auto is_slow = [=](const sim::Envelope& sent) {
      if (slow == Slow::messages_with_the_command) return has_text(sent);
      return sent.from != faulty && sent.to != faulty;
    };

    world_.delay(is_slow, delay);
    world_.drop([=](const sim::Envelope& sent) { return sent.to == faulty && has_text(sent); });
    for (const NodeId id : neglected) world_.cut_one_way(faulty, id);
  }

  /// Runs for `time` and returns a filter matching the message types that were sent.
  sim::Filter types_sent_within(Duration time) {
    std::set<std::string> types;
    const sim::Observation observation = world_.observe([&](const sim::SentMessage& sent) {
      if (!sent.is_lost) types.emplace(sent.bytes.substr(0, 1));
    });
    world_.run_for(time);
    return
        [=](const sim::Envelope& sent) { return types.contains(Bytes(sent.bytes.substr(0, 1))); };
  }

  void crash_byzantine_nodes() {
    for (const NodeId id : byzantine_) world_.crash(id);
  }

  /// Calls `check` after every replica handler, failing the run if it reports a violation.
  void watch(std::string property, std::function<Violation(const Handled&)> check) {
    checks_.emplace_back(std::move(property), std::move(check));
  }

 protected:
  /// Generates keys for the replicas and clients, leaving the subclass to add the nodes.
  Replicas(World& world, ReplicaFactory make, const Config& common, Duration timeout,
           std::size_t size, const std::vector<NodeId>& clients = {})
      : world_(world),
        make_(std::move(make)),
        timeout_(timeout),
        clients_(clients),
        base_config_(common) {
    // The ids are neither sorted nor consecutive, so a solution can't mistake them for indexes.
    base_config_.replicas = {30, 17, 9, 22, ~0U, 4, 1};
    base_config_.replicas.resize(size);
    keys_ = make_keys(grading::joined(replicas(), clients), Signing::simulated, world.seed());
    world.always("a run ends with its first failure", [&world] { return world.violation(); });
  }

  /// Wraps a factory so that the node's effects pass through its forger, if any, and the checks.
  sim::Factory intercepted(NodeId address, const sim::Factory& make) {
    const auto intercept = [=, this](const Handled& handled) {
      if (forgers_.contains(address)) forgers_.at(address).intercept(handled);
      if (is_client(handled.at)) return;
      for (const auto& [property, check] : checks_) {
        if (const Violation error = check(handled); !error.empty()) world_.fail(property, error);
      }
    };
    return [=] { return std::make_unique<InterceptedNode>(make(), intercept); };
  }

  /// Adds an instance controlled by `faulty` that other nodes see as `role`, and returns the
  /// address.
  NodeId add_byzantine(NodeId faulty, NodeId role, const sim::Factory& make) {
    const NodeId address(++last_address_);
    byzantine_.insert({faulty, address});
    world_.add_twin(address, role, faulty == role ? intercepted(address, make) : make);
    return address;
  }

  World& world_;
  ReplicaFactory make_;
  Duration timeout_;  // the protocol's base timeout
  std::vector<NodeId> clients_;
  std::set<NodeId> byzantine_;
  std::uint32_t last_address_ = 100;  // twins and sybils get the addresses after this one

 private:
  bool is_client(NodeId id) const { return std::ranges::find(clients_, id) != clients_.end(); }

  Config base_config_;
  std::map<NodeId, Keys> keys_;
  std::map<NodeId, Forger> forgers_;
  std::vector<std::pair<std::string, std::function<Violation(const Handled&)>>> checks_;
};

}  // namespace octet::byzantine
