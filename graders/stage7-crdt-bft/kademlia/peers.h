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

/// The nodes of one network, and the calls of their applications.
class Peers {
 public:
  explicit Peers(sim::World& world, const Config& config = {});
  Peers(const Peers&) = delete;
  Peers& operator=(const Peers&) = delete;

  /// Adds a node. Its seeds are the first two nodes that are up; the node itself may be one of
  /// them.
  void add(NodeId id);
  void add(NodeId id, const std::vector<NodeId>& seeds);
  /// Adds these nodes, one in a second.
  void join(const std::vector<NodeId>& ids);

  /// Runs for ten refresh intervals. After that, all lookups must be right (7h.4).
  void settle() { world_.run_for(10 * config_.refresh_interval); }

  /// The nodes that are up, in the order in which they joined.
  std::vector<NodeId> up() const;
  /// The nodes that are up, the closest to the key first.
  std::vector<NodeId> by_distance(Key key) const;

  struct Call {
    NodeId at;
    Input what;  // its number does not matter
  };
  /// Makes these calls at the same time. Returns their ends, in the same order, or fails if one of
  /// them does not end in time (7h.5).
  std::vector<Output> run(const std::vector<Call>& calls);

  void store(NodeId at, Key key, const std::string& value) { run({{at, Store{0, key, value}}}); }

  /// Expects each node to find the k closest others of each key (7h.4).
  void expect_closest(const std::vector<Key>& keys);
  /// Expects each node to get this value, or none.
  void expect_value(Key key, const std::optional<std::string>& value, const std::string& because);

 private:
  void on_output(NodeId from, const Output& output);

  sim::World& world_;
  Config config_;
  std::vector<NodeId> ids_;
  grading::Calls<sim::World, Input, Output> calls_;
};

/// Different ids and keys, which the seed decides.
std::vector<NodeId> random_ids(const sim::World& world, std::size_t count);
std::vector<Key> random_keys(const sim::World& world, std::size_t count);

/// "0x00000004, 0x00000008 and 0x0000000f".
std::string format_ids(const std::vector<NodeId>& ids);

}  // namespace octet::kademlia::grader
