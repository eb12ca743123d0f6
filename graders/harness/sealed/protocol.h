#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/sandbox/worker/delta.h"
#include "runtime/type_erasure/any_node.h"

/// RPC protocol between the judge and the worker.
///
/// Requests consist of a function number, the ids of any released objects, and the arguments.
/// Replies start with a ReplyStatus byte.
namespace octet::sealed {

/// Index of a function in the stage's dispatch table (worker.h).
using FunctionNumber = std::uint16_t;

/// Handle for an object in the worker, with 0 representing null.
using ObjectId = std::uint32_t;

enum class ReplyStatus : std::uint8_t {
  returned,          // followed by the result
  not_written,       // threw NotWritten
  decode_error,      // threw DecodeError
  out_of_memory,     // threw std::bad_alloc
  invalid_argument,  // threw std::invalid_argument
  threw,             // threw another std::exception; see ExceptionInfo
  threw_unknown,     // threw any other type
  chooses,           // still running, and waiting for Context::choose()
  calls_back         // still running, and waiting for a callback (callbacks.h)
};

/// Built-in operations on nodes, which take the lowest function numbers.
enum class NodeFunction : FunctionNumber {
  handle,
  inspect,
  copy,
  equals,
  show,
  message_types,
  class_name,
  count
};

/// Built-in operations on event loops, numbered after NodeFunction.
enum class LoopFunction : FunctionNumber {
  /// The operations from `open` through `close` act on a Loop.
  open = static_cast<FunctionNumber>(NodeFunction::count),
  run,
  has_work,
  move_clock,
  timers_checked,
  close,
  release,     // no-op that just delivers the released objects
  serve,       // turns the worker into a server's process
  interleave,  // runs two requests concurrently (graders/harness/net/interleave.h)
  count
};
inline constexpr auto first_of_stage = static_cast<FunctionNumber>(LoopFunction::count);

/// Placeholder for nodes whose view no grader inspects.
struct NoView {};

/// Selects the fields to include in an Observation.
struct Query {
  bool state = false;
  bool view = false;
  bool view_json = false;
  bool members_json = false;
};
struct Observation {
  std::optional<Bytes> state = {};
  std::optional<Delta> view = {};  // relative to the last view that was sent for this object
  std::optional<std::string> view_json = {};
  std::optional<std::string> members_json = {};
};

/// Event for a node, with a piggybacked query that saves a separate request to inspect the node.
struct Event {
  enum class Kind : std::uint8_t { start, deliver, fire, input };

  Kind kind = Kind::start;
  Bytes bytes = {};
  std::vector<Bytes> records = {};
  NodeId from = {};
  NodeId id = {};  // this and the next two fields supply the Environment
  Time now = {};
  WallTime wall_clock = {};
  bool is_for_copy = false;  // clone the node and apply the event to the clone
  Query query = {};
};

/// Calls the node's handler for the event.
inline bool dispatch(const Event& event, AnyNode& node, Environment& world,
                     std::vector<AnyEffect>& effects) {
  switch (event.kind) {
    case Event::Kind::start:
      return node.start(event.records, world, effects);
    case Event::Kind::deliver:
      return node.deliver(event.bytes, event.from, world, effects);
    case Event::Kind::fire:
      return node.fire(event.bytes, world, effects);
    case Event::Kind::input:
      return node.input(event.bytes, world, effects);
  }
  return false;
}

struct EventReply {
  ObjectId copy = 0;  // the clone, if `is_for_copy` was set
  bool is_decoded = false;
  std::vector<AnyEffect> effects = {};
  Observation observation = {};
};

/// Result of cloning a node and comparing the clone with the original, with `is_equal` unset if the
/// comparison threw.
struct CopyReply {
  ObjectId copy = 0;
  std::optional<bool> is_equal = {};
  Observation observation = {};
};

/// Payload of a reply that reports an exception.
struct ExceptionInfo {
  std::string what = {};
  std::string description = {};
};

/// Judge's response to a handler's call of Context::choose().
struct ChoiceReply {
  std::uint64_t value = 0;
  std::optional<std::string> error = {};  // what choose() threw
};

}  // namespace octet::sealed
