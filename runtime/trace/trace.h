#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/trace/event.h"
#include "runtime/violation.h"

namespace octet::trace {

/// The events of a run, together with the metadata required to display and replay it.
struct Trace {
  std::string title = {};  // usually a test name, such as "Election.DeposedLeaderStepsDown"
  std::string world = {};  // "simulator", "search" or "tcp"
  std::uint64_t seed = 0;
  Description violation = {};  // failure message; empty if the run passed
  std::string rule = {};       // the violated rule, such as "4b.3", if one is cited
  std::optional<FailureKind> kind = {};
  bool is_timeout = false;                    // the test gave up waiting
  std::vector<std::uint64_t> witnesses = {};  // 1-based numbers of events showing the violation
  std::uint64_t failed_after = 0;  // any later events are irrelevant to the failure; 0 if unknown
  std::string setup = {};  // the number of nodes, and the settings that the test has changed
  std::vector<std::string> plan = {};  // descriptions of the faults
  std::string replay = {};             // command that reproduces the run
  std::vector<NodeId> nodes = {};
  std::vector<ClientId> clients = {};  // clients that made a call
  std::vector<Group> groups = {};
  Duration end{};
  Events events = {};

  /// Sets the fields from `violation` to `witnesses`, making the text safe to print.
  void set_violation(const Violation& found);

  bool operator==(const Trace&) const = default;
};

/// Computes every event's vector clock (Lamport 1978; Mattern 1989), counting the event itself.
/// Happened-before follows both messages and causes: a call causes an input, and an output causes a
/// result. Each clock has entries for `trace.nodes` followed by `trace.clients`, and is all zeros
/// for a message loss or an event that belongs to no node or client.
std::vector<std::vector<std::uint32_t>> vector_clocks(const Trace& trace);

}  // namespace octet::trace
