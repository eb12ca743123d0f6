#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/violation.h"

namespace octet::mutual_exclusion::grader {

/// Simulates the applications that use the lock, checking after every event that at most one is in
/// the critical section and that it had requested entry.
class LockClients {
 public:
  LockClients(sim::World& world, const std::vector<NodeId>& members);
  LockClients(const LockClients&) = delete;
  LockClients& operator=(const LockClients&) = delete;

  void request(NodeId who);
  void release(NodeId who);

  /// Requests the lock and runs until it is granted.
  void enter(NodeId who);

  /// Makes each application release the lock `hold_time` after entering and request it again after
  /// `pause`, until it has entered `times` times.
  void run_workload(Duration hold_time, std::size_t times = 1, Duration pause = {});

  /// Fails the test if a request is still outstanding. Call this once the lock has long been free.
  void expect_none_waiting() const;

  /// Says how long a process has been waiting, and who holds the lock.
  Description describe_wait(NodeId who) const;

  /// Points the explanation to the process with the oldest request, if any is waiting.
  Description about_oldest_request() const;

  const std::vector<NodeId>& members() const { return members_; }
  std::optional<NodeId> inside() const { return inside_; }
  const std::set<NodeId>& waiting() const { return waiting_; }
  const std::vector<NodeId>& entries() const { return entries_; }  // who entered, in order
  std::uint64_t entered_in() const { return entered_in_; }         // the step of the latest entry

 private:
  struct Workload {
    Duration hold_time;
    std::size_t times;
    Duration pause;
  };

  void on_entered(NodeId who);
  void leave(NodeId who);
  NodeId longest_waiting() const;

  sim::World& world_;
  std::vector<NodeId> members_;
  std::set<NodeId> waiting_;
  std::optional<NodeId> inside_;
  std::map<NodeId, Duration> requested_at_;
  std::uint64_t entered_in_ = 0;
  std::vector<NodeId> entries_;
  std::optional<Workload> workload_;
  Violation violation_;
};

}  // namespace octet::mutual_exclusion::grader
