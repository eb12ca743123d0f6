#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "graders/stage5-membership/swim/beliefs.h"
#include "runtime/sim/world.h"

namespace octet::membership::grader {

/// Checks that each member emits Changed for every change of its view, and for nothing else
/// (5b.10).
class ReportChecker {
 public:
  explicit ReportChecker(sim::World& world) : world_(world) {}

  /// Notes that a member has run a handler.
  void on_handler(NodeId at);
  /// Notes that the latest handler has changed an entry in a member's view.
  void on_change(NodeId at, const Changed& change);
  void on_output(NodeId by, const Changed& change);

  /// Describes a change whose report is overdue.
  Violation missing_report() const;
  /// Returns the status of `about` according to the outputs of `at` since its latest restart.
  std::optional<Status> latest_report(NodeId at, NodeId about) const;
  /// Describes that status, for a caller that has found it to be wrong.
  Violation wrong_report(NodeId at, NodeId about) const;

 private:
  struct Report {
    Status status = Status::alive;
    std::uint64_t step = 0;  // the output
  };

  struct Unreported {
    Status status = Status::alive;
    Duration since = {};
    std::uint64_t step = 0;  // the handler that changed the view
  };

  /// What we know about a member since its latest restart.
  struct Observed {
    std::map<NodeId, Report> reported;  // the latest report about each peer
    std::map<NodeId, Unreported> unreported;
    Duration last_handler = {};
  };

  Observed& observed(NodeId id) { return members_[{id, world_.incarnation(id)}]; }

  sim::World& world_;
  std::map<std::pair<NodeId, std::uint64_t>, Observed> members_;
};

}  // namespace octet::membership::grader
