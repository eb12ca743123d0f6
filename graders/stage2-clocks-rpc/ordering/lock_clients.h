#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "runtime/description.h"
#include "runtime/sim/world.h"

namespace octet::mutual_exclusion::grader {

/// Processes with applications that use their lock. After every event this class checks that at
/// most one application is inside, and that it had made a request.
class LockClients {
 public:
  /// Adds the processes to the world.
  LockClients(sim::World& world, const std::vector<NodeId>& members);
  LockClients(const LockClients&) = delete;
  LockClients& operator=(const LockClients&) = delete;

  void request(NodeId who);
  void release(NodeId who);

  /// Makes a request and waits until the process is inside.
  void enter(NodeId who);

  /// From now on every application that enters releases after `hold_time`. It requests again after
  /// `pause`, until it has entered `times` times.
  void run_workload(Duration hold_time, std::size_t times = 1, Duration pause = {});

  const std::vector<NodeId>& members() const { return members_; }
  std::optional<NodeId> inside() const { return inside_; }
  const std::set<NodeId>& waiting() const { return waiting_; }
  const std::vector<NodeId>& entries() const { return entries_; }  // who entered, in order

 private:
  struct Workload {
    Duration hold_time;
    std::size_t times;
    Duration pause;
  };

  void on_entered(NodeId who);
  void leave(NodeId who);

  sim::World& world_;
  std::vector<NodeId> members_;
  std::set<NodeId> waiting_;
  std::optional<NodeId> inside_;
  std::vector<NodeId> entries_;
  std::optional<Workload> workload_;
  Description violation_;
};

}  // namespace octet::mutual_exclusion::grader
