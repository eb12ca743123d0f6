#pragma once

#include <cstddef>
#include <string>

#include "graders/harness/calls.h"
#include "graders/stage4-raft/store/kv_history.h"
#include "runtime/sim/world.h"

/// Finds the evidence for a failure among the clients' calls.
namespace octet::kv::grader {

/// The history of the clients' calls: each operation, when it began, and how it ended.
using Calls = grading::Calls<sim::World, Operation, ClientOutput>;
using CallRecord = Calls::Call;

/// Returns a violation without text, which names the call's client and has its end as a witness.
Violation about_call(const sim::World& world, const CallRecord& call);

/// Checks the history of a key after one of its calls has `ended`. If the history is no longer
/// linearizable, names the result that is impossible and the few other calls that show it.
/// `history` and `calls` must use the same call numbers.
Violation check_results(const sim::World& world, const Calls& calls,
                        const checker::Recorder& history, std::size_t ended);

}  // namespace octet::kv::grader
