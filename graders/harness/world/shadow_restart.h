#pragma once

#include <functional>
#include <vector>

#include "runtime/sim/world.h"

namespace octet::grading {

/// Returns a description of what `shadow` has forgotten although node `id` promised it, or "".
using ShadowCheck = std::function<Violation(NodeId id, const AnyNode& shadow)>;

/// Checks recovery throughout a run, without waiting for a crash at just the right moment. While a
/// node's disk is idle, we start a second node, its *shadow*, from the same records and pass it to
/// `check`. The shadow's effects are discarded, so the run stays the same.
///
/// We do this after every restart, and otherwise at intervals that grow with the size of the disk,
/// which bounds the cost per event. `make` should not use audited<>, since shadows would crowd the
/// real nodes out of the audit's sample.
void check_shadow_restarts(sim::World& world, const std::vector<NodeId>& nodes, sim::Factory make,
                           ShadowCheck check);

}  // namespace octet::grading
