#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/world/simulate.h"
#include "runtime/violation.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::deltas::grader {

using namespace std::chrono_literals;
using grading::simulate;
using sim::World;

/// Stops a message storm after ten times the events of a normal run.
inline const sim::WorldOptions limited = {.max_events = 200'000};

inline constexpr Duration default_interval = std::chrono::milliseconds(100);

/// Network topology, as a list of pairs of node indexes.
using Links = std::vector<std::pair<std::size_t, std::size_t>>;
Links line(std::size_t size);
Links ring(std::size_t size);
Links mesh(std::size_t size);

/// Simulated replicas of one set. The run fails as soon as an element wrongly vanishes or reappears
/// (7d.3), or becomes visible before its causal dependencies (7d.4).
class Cluster {
 public:
  Cluster(sim::World& world, std::size_t size, const Links& links,
          Duration interval = default_interval, std::uint32_t first_id = 5);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  const std::vector<NodeId>& ids() const { return ids_; }
  NodeId operator[](std::size_t index) const { return ids_.at(index); }

  /// Adds a unique element at node `at` and returns it.
  std::string add(NodeId at);
  /// Adds the given element instead of generating one.
  void add(NodeId at, const std::string& element);
  void remove(NodeId at, const std::string& element);
  /// Adds a new element, or removes a visible one if `choice` is a multiple of three.
  void update(NodeId at, std::uint64_t choice);

  /// Runs until these nodes, by default all, show exactly the elements that were added and not
  /// removed. Fails after `factor` times the limit of 7d.2.
  void expect_convergence(int factor = 1) { expect_convergence(ids_, factor); }
  void expect_convergence(const std::vector<NodeId>& nodes, int factor = 1);

  /// Adds or removes the one element used for conflicting updates, which the other checks ignore.
  void update_contended(NodeId at, bool is_present);
  /// Runs for the time limit of 7d.2 and expects all replicas to agree on that element.
  void expect_conflict_resolved();

 private:
  using Elements = std::set<std::string>;
  struct ReplicaState {
    std::uint64_t incarnation = 0;
    std::uint64_t handled = 0;
    Elements shown = {};
    Elements removed = {};  // shown earlier in this incarnation, but no longer
  };

  Elements elements(NodeId id) const;
  bool shows(NodeId id, const std::string& element) const;
  Duration convergence_time() const;
  Elements latest_of_each_author(NodeId seen_by) const;
  void expect_shown(NodeId at, const std::string& element, bool is_present) const;
  Violation check_all();
  Violation check_replica(NodeId id, ReplicaState& copy);
  Violation check_addition(const std::string& element, const ReplicaState& copy,
                           const Elements& shown) const;
  Description difference(NodeId id) const;

  sim::World& world_;
  Duration interval_;
  std::vector<NodeId> ids_;
  std::map<NodeId, ReplicaState> replicas_;
  std::map<NodeId, std::vector<std::string>> added_by_;
  std::map<std::string, Elements> dependencies_;  // causal predecessors of each element
  Elements present_;                              // added, and not removed since
};

/// Names a node in a failure message, as in "node 5".
Description name(NodeId id);

}  // namespace octet::deltas::grader
