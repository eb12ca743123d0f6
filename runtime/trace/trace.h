#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/description.h"
#include "runtime/trace/event.h"

namespace octet::trace {

/// A run: its events, and what people need to know about it.
struct Trace {
  std::string title = {};  // "Election.DeposedLeaderStepsDown"
  std::string world = {};  // "simulator", "search" or "tcp"
  std::uint64_t seed = 0;
  Description violation = {};  // the property that does not hold, as a sentence; empty if all hold
  std::vector<std::uint64_t> witnesses = {};  // numbers of the events that show it, from 1
  std::vector<std::string> plan = {};         // the faults of the run, in words
  std::string replay = {};                    // the command that runs it again
  std::vector<NodeId> nodes = {};
  std::vector<ClientId> clients = {};  // those that made a call
  std::vector<Group> groups = {};
  Duration end{};
  Events events = {};

  bool operator==(const Trace&) const = default;
};

/// Computes the vector clock of every event: for each node and client, how many of its events
/// happened before this one, itself included (Lamport 1978; Mattern 1989). Knowledge passes along
/// messages and causes: a call causes an input, and an output causes a result. The table has one
/// row for each event, and one column for each of `trace.nodes` and then of `trace.clients`. An
/// event of none of these has a row of zeros.
std::vector<std::vector<std::uint32_t>> vector_clocks(const Trace& trace);

}  // namespace octet::trace
