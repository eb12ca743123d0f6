#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/calls.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "runtime/codec/json.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::kademlia::grader {

using namespace std::chrono_literals;
using codec::id_text;
using grading::fail;
using grading::simulate;
using sim::World;

/// Simulated Kademlia network, with helpers for issuing application calls.
class Peers {
 public:
  explicit Peers(sim::World& world, const Config& config = {});
  Peers(const Peers&) = delete;
  Peers& operator=(const Peers&) = delete;

  /// Adds a node, by default using the first two live nodes (possibly including itself) as seeds.
  void add(NodeId id);
  void add(NodeId id, const std::vector<NodeId>& seeds);
  /// Adds the nodes at a rate of one per second.
  void join(const std::vector<NodeId>& ids);

  /// Runs for ten refresh intervals, after which all lookups must be correct (7h.4).
  void settle() { world_.run_for(10 * config_.refresh_interval); }

  /// Returns the live nodes in the order in which they joined.
  std::vector<NodeId> up() const;
  /// Returns the live nodes sorted by distance from `key`.
  std::vector<NodeId> by_distance(Key key) const;

  struct Call {
    NodeId at;
    Input what;  // run() assigns the call number
  };
  /// Issues the calls concurrently and returns their results in order, failing if any times out
  /// (7h.5).
  std::vector<Output> run(const std::vector<Call>& calls);

  void store(NodeId at, Key key, const std::string& value) {
    run({{at, Store{.key = key, .value = value}}});
  }

  /// Expects every node to find the k other nodes closest to each key (7h.4).
  void expect_closest(const std::vector<Key>& keys);
  /// Expects a Get for `key` to return `value` on every node.
  void expect_value(Key key, const std::optional<std::string>& value, const Violation& because);

 private:
  void on_output(NodeId from, const Output& output);

  sim::World& world_;
  Config config_;
  std::vector<NodeId> ids_;
  grading::Calls<sim::World, Input, Output> calls_;
};

/// These derive random node ids, which are all distinct, and random keys from the world's seed.
std::vector<NodeId> random_ids(const sim::World& world, std::size_t count);
std::vector<Key> random_keys(const sim::World& world, std::size_t count);

/// Formats a list such as "0x00000004, 0x00000008 and 0x0000000f".
std::string format_ids(const std::vector<NodeId>& ids);

}  // namespace octet::kademlia::grader
