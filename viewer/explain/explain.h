#pragma once

#include <optional>
#include <string>
#include <vector>

#include "viewer/explain/run.h"

/// Explains a failed run from its trace, for the terminal, the page and a class's reports.
namespace octet::explain {

/// An event that the failure depends on, or a fact about the run as a whole.
struct Finding {
  Number event = 0;         // a step, a fault or a note; 0 for a fact
  std::string remark = {};  // what the trace shows about the event, or else the fact itself
  std::string path = {};    // the part of the node's state that has led us here, if any
  Number effect = 0;        // the step's message, output or record that has led us here, if any
  std::optional<NodeId> ending = {};  // for a fact: it is the state in which this node ends
};

/// Returns the findings that are closest to the failed check first, or none for a run that passed.
std::vector<Finding> findings_of(const Run& run);

}  // namespace octet::explain
