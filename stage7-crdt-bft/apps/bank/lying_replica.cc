#include <algorithm>
#include <any>
#include <functional>
#include <map>

#include "runtime/erase/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/bank/contained.h"
#include "stage7-crdt-bft/apps/bank/nodes.h"

namespace octet::bank {

/// A timer of the replica that tells this story.
struct StoryTimer {
  std::uint32_t story = 0;
  Bytes timer;
};

struct LyingProtocol : ProtocolDefaults {
  using Message = std::variant<Envelope>;
  using Timer = std::variant<StoryTimer>;
  using Input = ReplicaInput;
};

/// Lets a correct replica lie. This class does not know the replica's messages. So it drops them,
/// searches them for a balance, or runs a second copy of the replica that hears and tells another
/// story (Bano et al. 2020).
class LyingReplica {
 public:
  using Protocol = LyingProtocol;
  using Context = octet::Context<Protocol>;
  using View = pbft::ReplicaView;

  LyingReplica(NodeId id, const Setup& setup) : replicas_(setup.common.replicas) {
    stories_.emplace_back(pbft::make_replica(setup.configs().at(id)));
  }

  void start(std::span<const Protocol::Record>, Context& ctx) {
    run(0, ctx, &AnyNode::start, std::span<Bytes>());
  }

  void on(const Envelope& envelope, NodeId from, Context& ctx) {
    const NodeId sender = from == branch ? envelope.client : from;
    const bool tells_both = is_accomplice(from) && envelope.story > 0;
    const std::uint32_t story = tells_both ? envelope.story - 1 : story_for(sender);
    if (story < stories_.size()) run(story, ctx, &AnyNode::deliver, envelope.message, sender);
  }

  void on(const StoryTimer& timer, Context& ctx) {
    if (timer.story == 0) timers_.erase(timer.timer);
    if (timer.story < stories_.size()) run(timer.story, ctx, &AnyNode::fire, timer.timer);
  }

  /// The second story begins as a copy of the first one, with the same timers.
  void on(const Lie& lie, Context& ctx) {
    lie_ = lie;
    const bool has_two = stories_.size() == 2;
    if (lie.kind != Lie::Kind::equivocate) {
      if (has_two) stories_.pop_back();
    } else if (!has_two) {
      stories_.push_back(Contained(stories_.front()));
      for (const auto& [timer, span] : timers_) {
        ctx.set_timer(StoryTimer{1, timer}, span.min, span.max);
      }
    }
  }

  /// The first story.
  View view() const { return std::any_cast<View>(stories_.front()->view()); }
  bool operator==(const LyingReplica&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(stories_, lie_, timers_, balances_);
  }

 private:
  bool is_replica(NodeId id) const { return std::ranges::count(replicas_, id) > 0; }
  bool is_accomplice(NodeId id) const { return std::ranges::count(lie_.accomplices, id) > 0; }

  /// Every second correct replica and every second client hears the second story.
  std::uint32_t story_for(NodeId listener) const {
    if (stories_.size() == 1) return 0;
    if (!is_replica(listener)) return (listener.value - first_client) % 2;
    const auto before = std::ranges::count_if(
        replicas_, [&](NodeId id) { return id < listener && !is_accomplice(id); });
    return static_cast<std::uint32_t>(before % 2);
  }

  /// Calls a handler of the replica that tells this story, and performs its effects.
  template <class Handler, class... Arguments>
  void run(std::uint32_t story, Context& ctx, Handler handler, const Arguments&... arguments) {
    std::vector<AnyEffect> effects;
    std::invoke(handler, *stories_[story], arguments..., ctx.environment(), effects);
    for (const AnyEffect& effect : effects) {
      if (effect.kind != AnyEffect::Kind::emit) continue;
      pbft::ReplicaOutput output;
      decode(effect.bytes, output);
      remember(std::get<pbft::Executed>(output));
    }
    for (const AnyEffect& effect : effects) perform(story, effect, ctx);
  }

  /// A replica that crashes counts as a liar, so nobody needs a disk.
  void perform(std::uint32_t story, const AnyEffect& effect, Context& ctx) {
    if (effect.kind == AnyEffect::Kind::send) {
      send(story, effect, ctx);
    } else if (effect.kind == AnyEffect::Kind::set_timer) {
      if (story == 0) timers_[effect.bytes] = {effect.min, effect.max};
      ctx.set_timer(StoryTimer{story, effect.bytes}, effect.min, effect.max);
    } else if (effect.kind == AnyEffect::Kind::cancel_timer) {
      if (story == 0) timers_.erase(effect.bytes);
      ctx.cancel_timer(StoryTimer{story, effect.bytes});
    }
  }

  void send(std::uint32_t story, const AnyEffect& message, Context& ctx) {
    const NodeId to = message.to;
    if (is_accomplice(to)) return ctx.send(to, Envelope{{}, story + 1, message.bytes});
    if (lie_.kind == Lie::Kind::silent || story_for(to) != story) return;
    if (is_replica(to)) return ctx.send(to, Envelope{{}, 0, message.bytes});
    ctx.send(branch, Envelope{to, 0, falsified(message.bytes, to)});
  }

  void remember(const pbft::Executed& executed) {
    balances_.erase(executed.client);
    if (executed.balance) balances_[executed.client] = *executed.balance;
  }

  /// Looks for the balance in the message, and writes a greater one there. Numbers are encoded in
  /// the same way in all messages.
  Bytes falsified(Bytes message, NodeId client) const {
    constexpr std::uint64_t gift = 1000;
    const auto balance = balances_.find(client);
    if (lie_.kind != Lie::Kind::wrong_replies || balance == balances_.end()) return message;
    const Bytes truth = encode(balance->second);
    const std::size_t place = message.rfind(truth);
    if (place == Bytes::npos) return message;
    return message.replace(place, truth.size(), encode(balance->second + gift));
  }

  std::vector<NodeId> replicas_;
  std::vector<Contained> stories_;  // one or two
  Lie lie_;
  struct Span {
    Duration min{};
    Duration max{};
    bool operator==(const Span&) const = default;
  };
  std::map<Bytes, Span> timers_;              // of the first story, as they were set
  std::map<NodeId, std::uint64_t> balances_;  // that each client should hear
};

std::unique_ptr<AnyNode> make_lying_replica(NodeId id, const Setup& setup) {
  return make_node(LyingReplica(id, setup));
}

}  // namespace octet::bank
