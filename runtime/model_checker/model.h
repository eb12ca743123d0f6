#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <source_location>
#include <string>
#include <utility>
#include <vector>

#include "runtime/model_checker/snapshot.h"
#include "runtime/sim/leniency.h"
#include "runtime/sim/progress.h"
#include "runtime/trace/event.h"
#include "runtime/type_erasure/any_node.h"
#include "runtime/violation.h"

namespace octet::model_checker {

/// One step of a run as plain data, including every nondeterministic decision, so that replaying a
/// trace's events reproduces the same states.
struct Event {
  enum class Kind : std::uint8_t { start, deliver, fire, input, crash, restart, lose };

  Kind kind = Kind::start;
  NodeId node = {};                             // affected node, or a message's receiver
  NodeId from = {};                             // the sender of a message
  Bytes bytes = {};                             // the message, timer or input
  std::vector<std::uint64_t> choices = {};      // what ctx.choose() returned, in order
  std::optional<std::size_t> crash_after = {};  // the node crashes after this many effects
  bool is_duplicated = false;                   // a copy of the message stays in flight
  bool is_answer = false;                       // input from Model::applications
  std::uint32_t late_by = 0;                    // ms added to the node's clock before the event

  bool operator==(const Event&) const = default;
};

/// Scripted input from the application. Each node receives its inputs in the order listed, but
/// inputs to different nodes are interleaved in every possible way.
struct GivenInput {
  NodeId node;
  Bytes input;
};

/// Describes the system to explore: the nodes, the permitted faults and the properties to check.
///
/// After starting the nodes in order, the model checker explores every order of these events:
/// - A message in flight arrives at a running node. Since a message can also remain in flight
///   forever, loss is covered even without `max_losses`.
/// - A pending timer fires, regardless of its duration. Clocks are normally frozen. However, a
///   handler that merely rearms its timer might be waiting for a deadline, so we also try advancing
///   the clock until the handler does something else.
/// - A running node receives its next input, or the application's response to an output.
/// - A node crashes, either between handlers or after any effect, up to `max_crashes` times.
///   - The node's memory, timers and pending application responses are lost.
///   - Records, sent messages and outputs survive, as persist() is immediately durable here.
///   - An input is lost if the node crashes before the handler's first effect.
/// - A crashed node restarts.
///
/// Whenever a handler calls ctx.choose(n), the search branches on all n results.
struct Model {
  static constexpr std::uint32_t unlimited = std::numeric_limits<std::uint32_t>::max();

  struct Check {
    std::string name;
    std::function<Violation(const Snapshot&)> broken;  // {} when it holds
    std::source_location site = {};
  };
  struct Condition {
    std::string name;
    std::function<bool(const Snapshot&)> is_met;
    std::source_location site = {};
  };

  std::vector<NodeId> nodes = {};
  std::function<std::unique_ptr<AnyNode>(NodeId)> make = {};  // a fresh node, not yet started
  std::vector<GivenInput> inputs = {};

  /// Returns the inputs with which a node's application responds to an output, and must be a pure
  /// function of that output. These inputs can arrive at any time and in any order.
  using Application = std::function<std::vector<Bytes>(const Bytes& output)>;
  std::map<NodeId, Application> applications = {};

  /// Nodes whose inputs are calls, which their outputs complete with the outcome that the function
  /// returns. Such a node gets its next input only after an output or a crash. The order of all
  /// calls and results becomes part of the state (Snapshot::history()).
  std::map<NodeId, std::function<trace::Outcome(const Bytes& output)>> clients = {};

  /// Maximum number of faults of each kind per run, summed over all nodes (at most 255).
  /// Duplication delivers a message while leaving it in flight. Loss removes a message, which
  /// differs from delaying it forever only for checks that inspect messages().
  std::uint32_t max_crashes = 0;
  std::uint32_t max_losses = 0;
  std::uint32_t max_duplicates = 0;

  /// Nodes that never crash.
  std::vector<NodeId> reliable = {};

  /// Maximum number of identical messages in flight on a link, beyond which copies are dropped.
  /// Without this limit, a protocol that retransmits has infinitely many states.
  std::uint32_t max_copies = unlimited;

  /// Disabling timers rules out retries, limiting the search to each node's first attempt.
  bool fires_timers = true;

  /// Events to execute before searching, typically an earlier result's trace that you want to
  /// extend or replay. Every node's start event must come first, and faults count toward the limits
  /// above.
  std::vector<Event> prefix = {};

  sim::Progress* progress = nullptr;  // updated while a handler runs, if not null
  sim::Leniency allows = {};

  std::vector<Check> invariants = {};
  std::vector<Condition> goals = {};
  std::vector<Condition> prunes = {};

  /// Adds a property that must hold in every state. `broken` returns a violation, or {}.
  Model& invariant(std::string name, std::function<Violation(const Snapshot&)> broken,
                   std::source_location site = std::source_location::current()) {
    invariants.push_back({std::move(name), std::move(broken), site});
    return *this;
  }

  /// Adds a condition that some state should satisfy; see Result::reached().
  Model& goal(std::string name, std::function<bool(const Snapshot&)> is_met,
              std::source_location site = std::source_location::current()) {
    goals.push_back({std::move(name), std::move(is_met), site});
    return *this;
  }

  /// Stops the search from going past states that satisfy the condition. Those states themselves
  /// are still checked.
  Model& prune(std::string name, std::function<bool(const Snapshot&)> is_met) {
    prunes.push_back({std::move(name), std::move(is_met)});
    return *this;
  }
};

}  // namespace octet::model_checker
