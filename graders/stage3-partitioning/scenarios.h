#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/cut.h"
#include "graders/harness/world/simulate.h"
#include "stage3-partitioning/api/slots.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

/// Helpers shared by the scenarios of parts 3b to 3g.
namespace octet::partitioning::grader {

using namespace std::chrono_literals;
using grading::cut;
using grading::every_message;
using grading::fail;
using grading::FaultKind;
using grading::first_of;
using grading::mark;
using grading::Nemesis;
using grading::one_in;
using grading::one_of;
using grading::sent_by;
using grading::sent_from_to;
using grading::sent_to;
using grading::simulate;
using grading::without;
using sim::Envelope;
using sim::World;

/// Caps a run at ten times the usual number of events, in case the nodes never stop sending.
inline const sim::WorldOptions limited = {.max_events = 100'000};
inline const grading::Trial once = {.options = limited};
inline const grading::Trial twice = {.options = limited, .runs = 2};

/// A count that exceeds 1,000 and 1,024, the limits that solutions tend to put on queues and logs.
inline constexpr int beyond_usual_caps = 1'100;

/// Returns `size` node ids, which are deliberately neither contiguous nor sorted.
std::vector<NodeId> ids_of_size(std::size_t size);

/// Returns the successor of `map` with the given slots reassigned.
slots::SlotMap changed(slots::SlotMap map, const std::map<slots::Slot, NodeId>& owners);

/// Crashes all of `nodes` before restarting any.
void lose_power(World& world, const std::vector<NodeId>& nodes);

/// Matches messages that contain these bytes.
sim::Filter containing(std::string bytes);

/// Delivers the first `messages` messages from `from` to each node in `to`, and drops the rest
/// until heal(). Varying the number lets a test interrupt a request between any two phases.
void drop_after_first(World& world, NodeId from, const std::vector<NodeId>& to,
                      std::size_t messages);

/// Totals over all messages sent, including lost ones.
struct Traffic {
  std::uint64_t messages = 0;
  std::uint64_t bytes = 0;
  std::uint64_t largest = 0;  // size of the largest message, in bytes
};

/// Counts the traffic from now on, for as long as the result exists.
std::shared_ptr<const Traffic> measure(World& world);

}  // namespace octet::partitioning::grader
