#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "graders/stage3-partitioning/multi-leader/leaders_checker.h"
#include "graders/stage3-partitioning/multi-leader/leaders_topology.h"
#include "graders/stage3-partitioning/scenarios.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::multi_leader::grader {

using namespace partitioning::grader;

/// Simulated group of leaders connected by a topology, whose views are checked after every event
/// (leaders_checker.h). Functions that wait will fail the test if they time out.
class Group {
 public:
  Group(sim::World& world, Topology topology, Config config = {});
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;

  const std::vector<NodeId>& leaders() const { return topology_.leaders; }
  std::size_t size() const { return leaders().size(); }
  NodeId operator[](std::size_t place) const { return leaders().at(place); }
  /// Returns a leader's view, omitting counters that are 0.
  View view(NodeId id) const;

  /// Writes at this leader, unless it is down, and checks that the write is visible immediately.
  void set(NodeId at, const std::string& key);
  void set(NodeId at, const std::string& key, const std::string& value);
  void add(NodeId at, const std::string& counter);
  /// Submits a write that doesn't have to be unique. The checker ignores the key from now on,
  /// leaving it to the test to verify the result.
  void write_unchecked(NodeId at, const Input& write);

  /// Returns the time allowed for convergence (3d.1).
  Duration bound() const;

  /// Runs until these two leaders have equal views.
  void wait_until_converged(NodeId one, NodeId other);

  /// Waits for all leaders to converge without losing a write, checks that they remain in
  /// agreement, and returns the common view. The timeout is bound() or `within`.
  View expect_agreement() { return expect_agreement(bound()); }
  View expect_agreement(Duration within);

  /// Like World::delay() and World::duplicate(), but restricted to the topology's links.
  void delay(sim::Filter filter, Duration by) { world_.delay(on_links(std::move(filter)), by); }
  void duplicate(sim::Filter filter, Duration later) {
    world_.duplicate(on_links(std::move(filter)), later);
  }

  /// Repairs all links.
  void heal();

  std::size_t links() const { return topology_.links.size(); }
  const Config& config() const { return config_; }

 private:
  bool is_available(NodeId id);
  void write(Writes::Number number);
  void restrict_to_topology();
  sim::Filter on_links(sim::Filter filter) const;
  bool agree() const;
  Description missing_at(NodeId id) const;
  Violation disagreement() const;

  sim::World& world_;
  Topology topology_;
  Config config_;
  InvariantChecker checker_;
};

/// Formats a view as abbreviated JSON.
std::string to_string(const View& view);

}  // namespace octet::multi_leader::grader

namespace octet::multi_leader {

/// GoogleTest finds this printer by argument-dependent lookup. It is static to avoid clashing with
/// a solution's own.
[[maybe_unused]] static void PrintTo(const View& view, std::ostream* out) {
  *out << grader::to_string(view);
}

}  // namespace octet::multi_leader
