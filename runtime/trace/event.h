#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/node.h"

/// The event log format shared by the worlds, from which we derive diagrams, listings and diffs.
namespace octet::trace {

/// Identifies an external client. Client ids are independent of node ids.
struct ClientId {
  constexpr ClientId() = default;
  constexpr ClientId(std::uint32_t number) : value(number) {}
  auto operator<=>(const ClientId&) const = default;

  std::uint32_t value = 0;
};

/// Nodes that act as one, such as the servers of a replicated shard.
struct Group {
  std::string name;  // display name, such as "group 3"
  std::vector<NodeId> nodes;

  bool operator==(const Group&) const = default;
};

/// Outcome of a client operation.
enum class Outcome : std::uint8_t {
  ok,
  failed,   // it has not taken effect and never will
  unknown,  // it might have taken effect, or might still do so
};

struct Event {
  enum class Kind : std::uint8_t {
    start,         // handlers: start() ran
    deliver,       // a message from `peer` was handled
    fire,          // a timer was handled
    input,         // an input was handled
    send,          // effects: a message was sent to `peer`
    set_timer,     //
    cancel_timer,  //
    persist,       // a record's write was issued
    durable,       // the record is durable
    emit,          // an output reached the application
    call,          // clients: an operation started with a call to `peer`
    result,        // an operation completed, with outcome `name` and result `json`
    lose,          // faults: a message to `peer` was lost, for the reason in `text`
    duplicate,     // a message to `peer` was duplicated
    undecodable,   // bytes that the node couldn't decode were dropped
    crash,         //
    restart,       //
    pause,         //
    resume,        //
    cut,           // the link from `node` to `peer` was cut
    heal,          // the link was restored
    clock,         // the node's clock was set, or its speed changed
    disk,          // a disk fault, described by `text`
    fail,          // a handler threw, and the node was stopped
    note,          // an annotation from the test
  };

  Kind kind = Kind::note;
  Duration at{};    // since the start of the world
  NodeId node = 0;  // where it happened; a client id for call and result
  NodeId peer = 0;  // the other node, if there is one
  /// Message id shared by send, deliver, lose and duplicate, or operation id shared by call and
  /// result. The two are numbered separately, with 0 meaning none.
  std::uint64_t id = 0;
  std::uint64_t cause = 0;   // 1-based number of the causing event, or 0
  std::string name = {};     // type of the message, timer, etc., such as "RequestVote"
  std::string json = {};     // content of the message, timer, etc.
  std::string state = {};    // view() of the node after its handler, in JSON
  std::string text = {};     // human-readable details
  std::string printed = {};  // the handler's raw stdout and stderr
  /// The node's own variables after its handler (codec/members.h). This is empty if they are the
  /// same as in the node's last event that has them, and "null" if they are unknown.
  std::string members = {};

  bool is_client_event() const { return kind == Kind::call || kind == Kind::result; }

  bool operator==(const Event&) const = default;
};

using Events = std::vector<Event>;

/// Returns the enumerator's name, such as "deliver".
std::string_view name_of(Event::Kind kind);

/// Inverse of name_of() that defaults to `note`.
Event::Kind kind_of(std::string_view name);

/// Returns the enumerator's name, such as "failed".
std::string_view name_of(Outcome outcome);

/// Inverse of name_of() that defaults to `unknown`.
Outcome outcome_of(std::string_view name);

}  // namespace octet::trace
