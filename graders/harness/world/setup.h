#pragma once

#include <string>
#include <vector>

#include "graders/harness/world/audit.h"

/// A solution often fails because it ignores a setting, such as a timeout, that the test has
/// changed. We therefore remember how the nodes of the current run were configured.
namespace octet::grading {

/// Forgets the nodes of earlier runs.
void begin_setup();

/// Remembers the encoded arguments with which a node was made.
void note_node(const NodeMaker& maker, const Bytes& arguments);

/// States the number of nodes, and each setting that differs from its default in `api/`:
/// "3 nodes, election_timeout = 60s (usually 300ms)". Lists of nodes are not settings.
std::string describe_setup(const std::vector<NodeId>& nodes);

}  // namespace octet::grading
