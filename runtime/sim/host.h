#pragma once

#include <array>
#include <bitset>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/random.h"
#include "runtime/sim/clock.h"
#include "runtime/sim/disk.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::sim {

using Factory = std::function<std::unique_ptr<AnyNode>()>;

/// Simulated machine, which holds a node along with the state that outlives the node's crashes.
class Host final : public Environment {
 public:
  Host(NodeId address, NodeId id, Factory factory, std::uint64_t seed, const Duration& world_now)
      : make(std::move(factory)),
        address_(address),
        id_(id),
        choices_(seed, "choices"),
        world_now_(world_now) {}

  /// Uniquely identifies the host, even among twins.
  NodeId address() const { return address_; }
  /// The id visible to the protocol, which twins share (see World::add_twin()).
  NodeId id() const override { return id_; }
  Time now() const override { return clock.now(world_now_); }
  WallTime wall_clock() const override { return clock.wall(world_now_); }
  std::uint64_t choose(std::uint64_t options) override {
    return choices_.at(std::uint64_t{address_.value} << 32 | ++chosen) % options;
  }

  bool is_up() const { return node != nullptr; }

  /// Makes a new incarnation of the node, which has yet to be started.
  void make_node() {
    node = make();
    ++incarnation;
    for (const List list : {List::message, List::timer, List::input, List::output})
      types_[std::to_underlying(list)] = node->types(list);
  }

  /// Like AnyNode::types(), even while the node is down.
  TypeList types(List list) const { return types_[std::to_underlying(list)]; }

  /// Whether any incarnation has handled this alternative of its messages or timers.
  bool has_handled(List list, std::size_t index) const {
    return handled_types_[std::to_underlying(list)][index];
  }
  void note_handled(List list, std::string_view bytes) {
    if (!bytes.empty())
      handled_types_[std::to_underlying(list)].set(static_cast<std::uint8_t>(bytes[0]));
  }

  /// Sets or replaces a timer, and returns a generation number for take_timer().
  std::uint64_t set_timer(const Bytes& timer) {
    auto place = timers.lower_bound(timer);
    if (place != timers.end() && place->first == timer) return place->second = ++last_timer_;
    if (spare_timer_.empty()) return timers.emplace_hint(place, timer, ++last_timer_)->second;

    spare_timer_.key() = timer;
    spare_timer_.mapped() = ++last_timer_;
    return timers.insert(place, std::move(spare_timer_))->second;
  }

  /// Removes the timer if `number` is the current generation. Returns false if the timer has been
  /// replaced, has been canceled or has already fired.
  bool take_timer(const Bytes& timer, std::uint64_t number) {
    const auto set = timers.find(timer);
    if (set == timers.end() || set->second != number) return false;
    spare_timer_ = timers.extract(set);
    return true;
  }

  /// Message or output held back until the preceding writes are durable.
  struct Waiting {
    AnyEffect effect;
    std::uint64_t write;
    std::uint64_t cause;
  };

  /// Event postponed until the paused node resumes.
  struct Deferred {
    std::function<void()> dispatch;
    NodeId from = {};           // sender, for a message
    std::uint64_t message = 0;  // message id, or 0 for other events
  };

  Factory make;
  std::unique_ptr<AnyNode> node;  // null while the node is down
  std::uint64_t incarnation = 0;  // number of starts
  std::uint64_t handled = 0;      // number of handlers that have run
  std::uint64_t chosen = 0;       // number of random choices so far
  std::map<Bytes, std::uint64_t> timers;
  std::deque<Waiting> waiting;
  Disk disk;
  Duration disk_latency{};
  std::uint64_t batch_upto = 0;  // last write in the batch being flushed
  Clock clock;
  bool is_paused = false;
  std::vector<Deferred> deferred;
  /// If set, crash after this many effects of the next handler.
  std::optional<std::size_t> crash_after_effects;
  bool crashes_before_write = false;                         // see faults::CrashBeforeWrite
  std::vector<Bytes> outputs;                                // outputs of all incarnations
  std::vector<std::function<void(const Bytes&)>> listeners;  // called with each output
  /// See World::treat_as_client().
  std::function<void(const Bytes& input, std::uint64_t operation)> on_call;

 private:
  NodeId address_;
  NodeId id_;
  Draws choices_;
  std::uint64_t last_timer_ = 0;
  std::map<Bytes, std::uint64_t>::node_type spare_timer_;  // saves an allocation per timer
  std::array<TypeList, 4> types_;                          // by List
  std::array<std::bitset<256>, 2> handled_types_;          // by List
  const Duration& world_now_;
};

}  // namespace octet::sim
