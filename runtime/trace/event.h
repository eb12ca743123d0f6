#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/node.h"

/// The events of a run, in order. All worlds write the same log; pictures, texts and comparisons
/// are made from it.
namespace octet::trace {

/// Identifies a client, which uses the nodes from outside. Client 1 and node 1 are different.
struct ClientId {
  constexpr ClientId() = default;
  constexpr ClientId(std::uint32_t number) : value(number) {}
  auto operator<=>(const ClientId&) const = default;

  std::uint32_t value = 0;
};

/// Nodes that act as one, such as the servers of a replicated shard.
struct Group {
  std::string name;  // "group 3"
  std::vector<NodeId> nodes;

  bool operator==(const Group&) const = default;
};

/// How an operation of a client ended.
enum class Outcome : std::uint8_t {
  ok,
  failed,   // it has not taken effect and never will
  unknown,  // it may have taken effect, or may still do so, or never will
};

struct Event {
  enum class Kind : std::uint8_t {
    start,         // first the handlers: start() ran
    deliver,       // the handler of a message from `peer` ran
    fire,          // the handler of a timer ran
    input,         // the handler of an input ran
    send,          // then their effects: a message left for `peer`
    set_timer,     //
    cancel_timer,  //
    persist,       // a write of a record began
    durable,       // the record is durable
    emit,          // the application got an output
    call,          // then clients: an operation began with a call to `peer`
    result,        // an operation ended; `name` is the outcome, `json` the client's result
    lose,          // then faults: a message to `peer` was lost; `text` says why
    duplicate,     // a message to `peer` was duplicated
    undecodable,   // bytes that are no message of the protocol were dropped
    crash,         //
    restart,       //
    pause,         //
    resume,        //
    cut,           // the link from `node` to `peer` was cut
    heal,          // the link works again
    clock,         // the node's clock was set, or its speed changed
    disk,          // a fault of the disk; `text` describes it
    fail,          // a handler threw, and the node was stopped
    note,          // a remark of the test
  };

  Kind kind = Kind::note;
  Duration at{};            // since the start of the world
  NodeId node = 0;          // where it happened; for call and result the id of a client
  NodeId peer = 0;          // the other node, if there is one
  std::uint64_t id = 0;     // connects send, deliver, lose and duplicate of one message. Operations
                            // have ids of their own, which connect call and result. 0: no id
  std::uint64_t cause = 0;  // number of the event that caused it, from 1; 0: no cause
  std::string name = {};    // of the message, timer, record, ...: "RequestVote"
  std::string json = {};    // the content of the message, timer, record, ...
  std::string state = {};   // view() of the node after its handler, in JSON
  std::string text = {};    // for people
  std::string printed = {};  // by its handler, on stdout and stderr; any bytes

  /// Whether it happened at a client and not at a node.
  bool is_client_event() const { return kind == Kind::call || kind == Kind::result; }

  bool operator==(const Event&) const = default;
};

using Events = std::vector<Event>;

/// "deliver".
std::string_view name_of(Event::Kind kind);

/// The kind with this name; `note` if there is none.
Event::Kind kind_of(std::string_view name);

/// "failed".
std::string_view name_of(Outcome outcome);

/// The outcome with this name; `unknown` if there is none.
Outcome outcome_of(std::string_view name);

}  // namespace octet::trace
