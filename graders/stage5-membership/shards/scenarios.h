#pragma once

#include <functional>

#include "graders/harness/nemesis/swarm.h"
#include "graders/stage5-membership/shards/store.h"

/// What the scenarios of parts 5h and 5i have in common.
namespace octet::shards::grader {

/// Runs a scenario once for each of its first `steps` steps. A step is over when a group, or the
/// controllers, have applied something. The scenario calls `reach_step` to run until then; that is
/// where it makes its fault.
void at_each_step(
    int steps, const Layout& layout,
    const std::function<void(Store&, const std::function<void()>& reach_step)>& run_scenario);

/// From now on no answer reaches the client, until the world heals.
void drop_replies_to(World& world, NodeId client);

/// Each message between groups, controllers and clients arrives again this much later, until the
/// world heals.
void replay_after(World& world, Duration delay);

/// Makes a call at one of three clients, every `interval` for `time`. Skips a call while many are
/// in flight.
void schedule_calls(Store& store, Duration interval, Duration time,
                    std::function<Operation(grading::Random&)> generate);

/// Changes the map at random, every `interval` for `time`.
void schedule_map_changes(Store& store, Duration interval, Duration time);

/// Runs a scenario on stores of two to five shards, with random owners.
void with_random_layouts(std::uint64_t runs, const std::function<void(Store&)>& run_scenario);

/// Has no workload. All calls and moves must end while one server of each group is cut off (5h.9).
grading::Nemesis nemesis_of(Store& store);

/// Makes these calls, changes the map and restarts a client, under random faults.
void run_nemesis(Store& store, const std::function<Operation(Random&)>& generate);

}  // namespace octet::shards::grader
