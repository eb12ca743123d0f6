#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/description.h"
#include "runtime/model_checker/snapshot.h"
#include "runtime/sim/progress.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::model_checker {

/// One event as plain data: what happens to which node, and everything that the world decides in
/// it. The events of a trace, taken in order, lead to the same states again.
struct Event {
  enum class Kind : std::uint8_t { start, deliver, fire, input, crash, restart, lose };

  Kind kind = Kind::start;
  NodeId node = {};                             // whose event it is; the receiver of a message
  NodeId from = {};                             // the sender of a message
  Bytes bytes = {};                             // the message, timer or input
  std::vector<std::uint64_t> choices = {};      // what ctx.choose() returned, in order
  std::optional<std::size_t> crash_after = {};  // the node crashes after this many effects
  bool is_duplicated = false;                   // a copy of the message stays in flight
  bool is_answer = false;                       // the application answers an output by this input
  std::uint32_t late_by = 0;                    // milliseconds that the node's clock moves first

  bool operator==(const Event&) const = default;
};

/// An input that the application gives to a node. The inputs of one node come in the order of the
/// model; the model checker interleaves those of different nodes in every way.
struct GivenInput {
  NodeId node;
  Bytes input;
};

/// The world to search: its nodes, what may happen to them, and what must hold.
///
/// First every node starts, in order. Then these events happen, in every order:
/// - A message in flight arrives at a node that is up. Messages may also stay in flight forever, so
///   the model checker covers their loss even without `max_losses`.
/// - A timer that is set fires, whatever its duration. Clocks stand still, with one exception. When
///   the handler does nothing but set the timer again, it may have found that it is too early. So
///   the timer also fires later: as soon as the handler does something else.
/// - The application gives a node that is up its next input, or an answer to one of its outputs.
/// - A node crashes, between two handlers or after any effect of a handler, `max_crashes` times.
///   - The crash drops its state, its timers and answers that were not given yet.
///   - Its records, messages and outputs remain. A record is durable as soon as the node persists
///     it.
///   - An input is lost when the node crashes before its first effect.
/// - A node that is down restarts.
///
/// Whenever a handler calls ctx.choose(n), the model checker follows each of the n values.
struct Model {
  static constexpr std::uint32_t unlimited = std::numeric_limits<std::uint32_t>::max();

  struct Check {
    std::string name;
    std::function<Description(const Snapshot&)> broken;  // "" when it holds
  };
  struct Condition {
    std::string name;
    std::function<bool(const Snapshot&)> is_met;
  };

  std::vector<NodeId> nodes = {};
  std::function<std::unique_ptr<AnyNode>(NodeId)> make = {};  // a fresh node, not yet started
  std::vector<GivenInput> inputs = {};

  /// Returns the inputs by which a node's application answers an output. It must depend on nothing
  /// but the output. The answers come at any time and in any order.
  using Application = std::function<std::vector<Bytes>(const Bytes& output)>;
  std::map<NodeId, Application> applications = {};

  /// How many faults of each kind may happen in one run, in all nodes together; at most 255. A loss
  /// removes a message from flight. Only a check that looks at messages() can tell a lost message
  /// from one that never arrives. A duplicated message arrives and stays in flight.
  std::uint32_t max_crashes = 0;
  std::uint32_t max_losses = 0;
  std::uint32_t max_duplicates = 0;

  /// How many equal messages from one node to another can be in flight. The network drops further
  /// ones. Without this limit, a protocol that retransmits has infinitely many states.
  std::uint32_t max_copies = unlimited;

  /// Without timers nobody retries. The model checker then covers the first attempt of each node.
  bool fires_timers = true;

  /// Events that happen before the exploration begins: the trace of an earlier result, to continue
  /// from there or to see that run again. They start with the start of every node, and their faults
  /// count towards the limits above.
  std::vector<Event> prefix = {};

  sim::Progress* progress = nullptr;  // updated while a handler runs, if not null

  std::vector<Check> invariants = {};
  std::vector<Condition> goals = {};
  std::vector<Condition> prunes = {};

  /// Must hold in every state. `broken` returns a sentence that says what is wrong, or "".
  Model& invariant(std::string name, std::function<Description(const Snapshot&)> broken) {
    invariants.push_back({std::move(name), std::move(broken)});
    return *this;
  }

  /// Should be met in some state. The result says whether it was.
  Model& goal(std::string name, std::function<bool(const Snapshot&)> is_met) {
    goals.push_back({std::move(name), std::move(is_met)});
    return *this;
  }

  /// The model checker checks a state that meets this, and takes no transitions from it.
  Model& prune(std::string name, std::function<bool(const Snapshot&)> is_met) {
    prunes.push_back({std::move(name), std::move(is_met)});
    return *this;
  }
};

}  // namespace octet::model_checker
