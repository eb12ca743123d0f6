#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <source_location>
#include <string>
#include <vector>

#include "runtime/random.h"
#include "runtime/sim/host.h"
#include "testing/system/moment.h"
#include "testing/system/specification.h"

namespace octet::grading {

/// What a System has been told, without its types.
struct SystemDescription {
  struct Node {
    sim::Factory make;
    std::vector<Bytes> inputs = {};                          // given first, in order
    std::function<Bytes(Random&)> draw_input = {};           // for all later ones
    std::function<std::uint64_t(const Moment&)> phase = {};  // see Nemesis::phase
  };

  /// These functions don't throw Moment::NodeIsDown.
  struct Invariant {
    std::string name;
    std::function<Violation(const Moment&)> check;
    std::source_location site;
  };
  struct Condition {
    std::string name;
    std::function<bool(const Moment&)> is_met;
    std::source_location site;
  };

  /// Nodes whose calls must be linearizable together.
  struct Clients {
    std::vector<NodeId> nodes;
    Specification specification;
    std::source_location site;
  };

  std::vector<NodeId> order;  // in which the nodes start
  std::map<NodeId, Node> nodes;
  std::vector<Invariant> invariants;
  std::vector<Condition> goals;
  std::vector<Condition> outcomes;  // that must come about after the faults
  std::vector<Condition> prunes;
  std::vector<Clients> clients;

  /// These throw SetupError if the id is taken, or unknown.
  void add(NodeArgument id, sim::Factory make);
  Node& at(NodeArgument id);
};

}  // namespace octet::grading
