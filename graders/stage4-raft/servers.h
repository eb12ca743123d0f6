#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage4-raft/text.h"
#include "testing/filters.h"
#include "testing/node_lists.h"

/// Network settings, configurations and traffic measurements shared by this stage's scenarios.
namespace octet::raft::grader {

using namespace std::chrono_literals;
using consensus::Status;
using grading::every_message;
using grading::sent_by;
using grading::sent_from_to;
using grading::sent_to;
using grading::simulate;
using grading::without;
using sim::Envelope;
using sim::World;

/// Allows ten times the events of a normal run, so that a message storm fails quickly.
inline const sim::WorldOptions limited = {.max_events = 100'000};

/// Like `limited`, but with constant latency so that messages arrive in order.
inline const sim::WorldOptions in_order = {.network = {.min_latency = 5ms, .max_latency = 5ms},
                                           .max_events = limited.max_events};

/// Low-latency network, which allows many round trips within one lease.
inline const sim::WorldOptions fast = {.network = {.min_latency = 500us, .max_latency = 2ms},
                                       .max_events = 500'000};

/// Clock rates for World::skew_clock(), as deviations in parts per million. A server at half speed
/// is the last to time out, which lets a test decide who campaigns first.
constexpr std::int64_t half_speed = -500'000;
constexpr std::int64_t normal_speed = 0;
constexpr std::int64_t double_speed = 1'000'000;

/// Enough to expose a solution that silently caps a table or a queue at 1,000 or 1,024 entries.
constexpr int over_a_thousand = 1'100;

/// Returns `size` server ids that are deliberately neither contiguous nor sorted.
std::vector<NodeId> servers_of_size(std::size_t size);

/// Returns a configuration with a one-minute election timeout, so that hours pass in few events.
/// This exposes solutions that give up waiting only after a long time.
Config with_long_timeouts();

/// These return the default configuration with the given options overridden.
Config with_max_bytes(std::size_t bytes);

Config with_reads(Reads reads, std::uint32_t max_drift_ppm = 10'000);
inline constexpr Reads read_modes[] = {Reads::index, Reads::lease};

/// Returns the server in `among` that leads the highest term reached by those servers, if any.
std::optional<NodeId> latest_leader(const World& world, const std::vector<NodeId>& among,
                                    const std::function<Status(NodeId)>& status);

/// Describes a failure after latest_leader() has found no leader `within` this time, by listing the
/// servers' roles and terms. The report will follow a stale leader, or else a candidate of the
/// latest term. `role_path` says where a View has the role.
Violation no_leader(const World& world, const std::vector<NodeId>& among,
                    const std::function<Status(NodeId)>& status, const std::string& role_path,
                    Duration within, const Citation& rule);

/// Returns whether a diskless protocol can tolerate crashing `id` now. The servers that keep their
/// state must still be a majority, and the record that `id` wrote at startup must be on disk.
bool may_lose_state(const World& world, NodeId id, const std::vector<NodeId>& servers,
                    const std::function<Status(NodeId)>& status);

/// Message and byte counts collected by measure().
struct Traffic {
  std::uint64_t messages = 0;
  std::uint64_t bytes = 0;
  std::uint64_t largest = 0;     // bytes of the largest message
  Mentions::Traffic scope = {};  // for about_messages()
};

/// Counts messages to `receivers`, optionally from one `sender`, until the result is destroyed.
/// Messages that the network drops at send time are excluded.
std::shared_ptr<Traffic> measure(World& world, const std::vector<NodeId>& receivers,
                                 std::optional<NodeId> sender = {});

/// Like measure(), but also includes dropped messages.
std::shared_ptr<Traffic> measure_including_lost(World& world, const std::vector<NodeId>& receivers);

/// Bytes of headers and encoding that we allow for each message and for each entry (4b.7).
constexpr std::uint64_t overhead = 200;

}  // namespace octet::raft::grader
