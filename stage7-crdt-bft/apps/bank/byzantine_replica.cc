#include <algorithm>
#include <any>
#include <functional>
#include <map>

#include "runtime/type_erasure/erased_node.h"
#include "runtime/type_erasure/nested_node.h"
#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

namespace octet::bank {

struct TwinTimer {
  std::uint32_t twin = 0;
  Bytes timer;
};

/// Wraps a correct replica to make it Byzantine. Without knowing the message format, we can still
/// drop messages, overwrite a balance in their bytes, or equivocate by running a "twin", a second
/// instance that talks to different peers (Bano et al. 2020).
class ByzantineReplica {
 public:
  struct Protocol : ProtocolDefaults {
    using Message = std::variant<Envelope>;
    using Timer = std::variant<TwinTimer>;
    using Input = ReplicaInput;
  };
  using Context = octet::Context<Protocol>;
  using View = pbft::ReplicaView;

  ByzantineReplica(NodeId id, const Setup& setup) : replicas_(setup.common.replicas) {
    twins_.emplace_back(pbft::make_replica(setup.configs().at(id)));
  }

  void start(std::span<const Protocol::Record>, Context& ctx) {
    run(/*twin=*/0, ctx, &AnyNode::start, std::span<Bytes>());
  }

  void on(const Envelope& envelope, NodeId from, Context& ctx) {
    // A colluder addresses one of our twins by its index plus one, and 0 leaves the choice to us.
    const NodeId sender = from == gateway ? envelope.client : from;
    const bool names_twin = is_colluder(from) && envelope.twin > 0;
    const std::uint32_t twin = names_twin ? envelope.twin - 1 : twin_for(sender);
    if (twin < twins_.size()) run(twin, ctx, &AnyNode::deliver, envelope.message, sender);
  }

  void on(const TwinTimer& timer, Context& ctx) {
    if (timer.twin == 0) timers_.erase(timer.timer);
    if (timer.twin < twins_.size()) run(timer.twin, ctx, &AnyNode::fire, timer.timer);
  }

  /// Switches behavior. To equivocate, we clone the replica along with any pending timers.
  void on(const Behavior& behavior, Context& ctx) {
    behavior_ = behavior;
    const bool has_two = twins_.size() == 2;
    if (behavior.kind != Behavior::Kind::equivocate) {
      if (has_two) twins_.pop_back();
    } else if (!has_two) {
      twins_.push_back(NestedNode(twins_.front()));
      for (const auto& [timer, span] : timers_) {
        ctx.set_timer(TwinTimer{1, timer}, span.min, span.max);
      }
    }
  }

  View view() const { return std::any_cast<View>(twins_.front()->view()); }
  bool operator==(const ByzantineReplica&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(twins_, behavior_, timers_, balances_);
  }

 private:
  bool is_replica(NodeId id) const { return std::ranges::contains(replicas_, id); }
  bool is_colluder(NodeId id) const { return std::ranges::contains(behavior_.colluders, id); }

  /// Assigns correct replicas and clients alternately to the two twins.
  std::uint32_t twin_for(NodeId receiver) const {
    if (twins_.size() == 1) return 0;
    if (!is_replica(receiver)) return (receiver.value - first_client) % 2;
    const auto before = std::ranges::count_if(
        replicas_, [&](NodeId id) { return id < receiver && !is_colluder(id); });
    return static_cast<std::uint32_t>(before % 2);
  }

  /// Calls a handler on `twin` and performs the resulting effects.
  template <class Handler, class... Arguments>
  void run(std::uint32_t twin, Context& ctx, Handler handler, const Arguments&... arguments) {
    std::vector<AnyEffect> effects;
    std::invoke(handler, *twins_[twin], arguments..., ctx.environment(), effects);

    for (const AnyEffect& effect : effects) {
      if (effect.kind != AnyEffect::Kind::emit) continue;
      pbft::ReplicaOutput output;
      decode(effect.bytes, output);
      record_balance(std::get<pbft::Executed>(output));
    }
    for (const AnyEffect& effect : effects) perform(twin, effect, ctx);
  }

  /// Ignores disk writes, since a crashed replica is treated as Byzantine rather than recovered.
  void perform(std::uint32_t twin, const AnyEffect& effect, Context& ctx) {
    if (effect.kind == AnyEffect::Kind::send) {
      send(twin, effect, ctx);
    } else if (effect.kind == AnyEffect::Kind::set_timer) {
      if (twin == 0) timers_[effect.bytes] = {effect.min, effect.max};
      ctx.set_timer(TwinTimer{twin, effect.bytes}, effect.min, effect.max);
    } else if (effect.kind == AnyEffect::Kind::cancel_timer) {
      if (twin == 0) timers_.erase(effect.bytes);
      ctx.cancel_timer(TwinTimer{twin, effect.bytes});
    }
  }

  void send(std::uint32_t twin, const AnyEffect& message, Context& ctx) {
    const NodeId to = message.to;
    if (is_colluder(to)) {
      ctx.send(to, Envelope{/*client=*/{}, twin + 1, message.bytes});
      return;
    }
    if (behavior_.kind == Behavior::Kind::silent || twin_for(to) != twin) return;
    if (is_replica(to)) {
      ctx.send(to, Envelope{/*client=*/{}, /*twin=*/0, message.bytes});
    } else {
      ctx.send(gateway, Envelope{to, /*twin=*/0, falsified(message.bytes, to)});
    }
  }

  void record_balance(const pbft::Executed& executed) {
    balances_.erase(executed.client);
    if (executed.balance) balances_[executed.client] = *executed.balance;
  }

  /// In wrong_replies mode, inflates the balance in a reply by searching for its bytes, which works
  /// because all messages encode integers the same way.
  Bytes falsified(Bytes message, NodeId client) const {
    constexpr std::uint64_t forged_surplus = 1000;
    const auto balance = balances_.find(client);
    if (behavior_.kind != Behavior::Kind::wrong_replies || balance == balances_.end()) {
      return message;
    }
    const Bytes genuine = encode(balance->second);
    const std::size_t offset = message.rfind(genuine);
    if (offset == Bytes::npos) return message;
    return message.replace(offset, genuine.size(), encode(balance->second + forged_surplus));
  }

  std::vector<NodeId> replicas_;
  std::vector<NestedNode> twins_;  // two instances while equivocating, otherwise one
  Behavior behavior_;
  struct TimerRange {
    Duration min{};
    Duration max{};
    bool operator==(const TimerRange&) const = default;
  };
  // First twin's pending timers, with their original durations.
  std::map<Bytes, TimerRange> timers_;
  std::map<NodeId, std::uint64_t> balances_;  // true result of each client's latest payment
};

std::unique_ptr<AnyNode> make_byzantine_replica(NodeId id, const Setup& setup) {
  return make_node(ByzantineReplica(id, setup));
}

}  // namespace octet::bank
