#pragma once

#include <chrono>
#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "runtime/formatter.h"
#include "runtime/type_erasure/appender.h"

namespace octet {

/// The interface between your protocol and the "worlds" that run it: the simulator, the model
/// checker, and real processes over TCP. Every world provides the guarantees documented in this
/// file. See docs/learn/nodes.md for a guide to writing a node.
///
/// A protocol declares messages, timers and so on as variants of plain structs. A node is a class
/// with an `on` handler for each message, timer and input:
///
///     struct Protocol : octet::ProtocolDefaults {
///       using Message = std::variant<Ping, Pong>;
///       using Timer = std::variant<RetryTimeout>;
///     };
///     using Context = octet::Context<Protocol>;
///
///     class Pinger {
///      public:
///       using Protocol = ping::Protocol;
///       void start(std::span<const Protocol::Record> recovered, Context& ctx);
///       void on(const Pong& pong, NodeId from, Context& ctx);  // a message, with its sender
///       void on(const RetryTimeout& timer, Context& ctx);      // a timer or an input
///       View view() const;                                     // the state that tests inspect
///       bool operator==(const Pinger&) const = default;
///       template <class Archive> void serialize(Archive& archive) { archive(next_, waiting_); }
///     };
///
/// Nodes must be copyable and deterministic: given the same events, a copy must produce the same
/// effects as the original. This is what allows us to replay a run or explore different orders of
/// events, and it means that a node must use the Context instead of system clocks, threads, sockets
/// or random number generators.

/// Identifies a node. Ids need not be contiguous.
struct NodeId {
  constexpr NodeId() = default;
  /// Implicit, to allow partition({{1, 2}, {3}}).
  constexpr NodeId(std::uint32_t number) : value(number) {}
  auto operator<=>(const NodeId&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
  }

  std::uint32_t value = 0;
};

using Duration = std::chrono::nanoseconds;

/// A node's local monotonic clock. Readings from different nodes are not comparable.
struct NodeClock {
  using duration = Duration;
  using rep = duration::rep;
  using period = duration::period;
  using time_point = std::chrono::time_point<NodeClock>;
  static constexpr bool is_steady = true;
};
using Time = NodeClock::time_point;

/// Wall-clock time, which can be inaccurate and can jump forward or backward.
using WallTime = std::chrono::sys_time<Duration>;

/// Placeholder for an empty list of types, since a std::variant requires at least one alternative.
/// No value of this type can be constructed.
struct Never {
  Never() = delete;
  bool operator==(const Never&) const = default;
};

/// Base for protocols. All five lists default to empty, so declare just the ones you use.
struct ProtocolDefaults {
  using Message = std::variant<Never>;  // sent between nodes
  using Timer = std::variant<Never>;    // scheduled by a node for itself
  using Input = std::variant<Never>;    // requests from the application
  using Output = std::variant<Never>;   // results and notifications for the application
  using Record = std::variant<Never>;   // written to disk and passed to start() after a crash
};

/// The queries that every world must implement. Handlers call them through Context.
class Environment {
 public:
  virtual ~Environment() = default;
  virtual NodeId id() const = 0;
  virtual Time now() const = 0;
  virtual WallTime wall_clock() const = 0;
  virtual std::uint64_t choose(std::uint64_t options) = 0;
};

/// The side effects that a handler can request, which the world performs in the order requested.
template <class Protocol>
struct Effects {
  struct Send {
    NodeId to;
    typename Protocol::Message message;
  };
  struct SetTimer {
    typename Protocol::Timer timer;
    Duration min;
    Duration max;
  };
  struct CancelTimer {
    typename Protocol::Timer timer;
  };
  struct Persist {
    typename Protocol::Record record;
    std::string owner = {};  // identifies a nested node (inside.h); empty for this node
  };
  struct Compact {
    std::vector<typename Protocol::Record> records;
    std::string owner = {};  // replaces only the records with this owner
  };
  struct Emit {
    typename Protocol::Output output;
  };
  using Any = std::variant<Send, SetTimer, CancelTimer, Persist, Compact, Emit>;
};

/// A handler's interface to the outside world.
///
/// id(), now(), wall_clock() and choose() return their results immediately. In contrast, effects
/// such as send() and persist() are queued, and the world performs them in order after the handler
/// returns. Effects are not atomic as a group: the node can crash between any two of them.
template <class Protocol>
class Context {
 public:
  using Effect = typename Effects<Protocol>::Any;

  /// To avoid an allocation, pass the effects() of an earlier context as `memory`.
  explicit Context(Environment& environment, std::vector<Effect> memory = {})
      : environment_(environment), effects_(std::move(memory)) {
    effects_.clear();
  }
  Context(const Context&) = delete;  // pass a Context&: a copy's effects would be lost
  Context(Context&&) noexcept = default;

  NodeId id() const { return environment_.id(); }

  /// Reads the node's monotonic clock, which can run slightly fast or slow.
  Time now() const { return environment_.now(); }

  WallTime wall_clock() const { return environment_.wall_clock(); }

  /// Returns a number from 0 to options - 1, chosen by the world. Requires options > 0. Nodes must
  /// not use any other source of randomness.
  std::uint64_t choose(std::uint64_t options) { return environment_.choose(options); }

  /// Sends a message, which the network can lose, duplicate, delay or reorder. The message is held
  /// back until all previously persisted records are durable, so call persist() before sending a
  /// message that depends on the record.
  void send(NodeId to, typename Protocol::Message message) {
    add(typename Effects<Protocol>::Send{to, std::move(message)});
  }

  /// Sets a one-shot timer, with a delay that the world picks between `min` and `max`. Timers are
  /// identified by value: if an equal timer is already pending, it is replaced and will not fire.
  void set_timer(typename Protocol::Timer timer, Duration min, Duration max) {
    add(typename Effects<Protocol>::SetTimer{std::move(timer), min, max});
  }
  void set_timer(typename Protocol::Timer timer, Duration after) {
    set_timer(std::move(timer), after, after);
  }

  /// Cancels the pending timer equal to `timer`, if there is one.
  void cancel_timer(typename Protocol::Timer timer) {
    add(typename Effects<Protocol>::CancelTimer{std::move(timer)});
  }

  /// Appends a record to the log that is passed to start() after a crash. Records become durable
  /// asynchronously but in order, which means that a crash can lose the most recent ones.
  void persist(typename Protocol::Record record) {
    add(typename Effects<Protocol>::Persist{std::move(record)});
  }

  /// Atomically replaces all of this node's previously persisted records with `records`, leaving
  /// the records of nested nodes untouched. Like persist(), this becomes durable asynchronously.
  void compact(std::vector<typename Protocol::Record> records) {
    add(typename Effects<Protocol>::Compact{std::move(records)});
  }

  /// Delivers an output to the application. Like a message, the output is held back until all
  /// previously persisted records are durable.
  void emit(typename Protocol::Output output) {
    add(typename Effects<Protocol>::Emit{std::move(output)});
  }

  /// Low-level access for worlds, for nodes that embed other nodes, and for unit tests of handlers.
  Environment& environment() { return environment_; }
  std::vector<Effect>& effects() { return effects_; }

 private:
  template <class Kind>
  void add(Kind effect) {
    appender_.append(effects_, std::move(effect));
  }

  Environment& environment_;
  std::vector<Effect> effects_;
  type_erasure::Appender<Effect> appender_;
};

}  // namespace octet

/// Lets an id be the key of a hash table. As a partial specialization, it yields to your own.
template <std::same_as<octet::NodeId> Id>
struct std::hash<Id> {
  std::size_t operator()(Id id) const noexcept { return id.value; }
};
