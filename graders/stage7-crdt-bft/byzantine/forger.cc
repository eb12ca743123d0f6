#include "graders/stage7-crdt-bft/byzantine/forger.h"

namespace octet::byzantine {
namespace {

using grading::one_in;
using grading::one_of;

bool contains(Attack::Types types, std::string_view message) {
  return !message.empty() && (types >> number_in(message.substr(0, 1)) % 64 & 1) != 0;
}

void send(const Bytes& message, const std::vector<NodeId>& receivers,
          std::vector<AnyEffect>& effects) {
  for (const NodeId to : receivers) {
    effects.push_back({.kind = AnyEffect::Kind::send, .to = to, .bytes = message});
  }
}

}  // namespace

Attack draw_attack(Random& random) {
  if (one_in(random, 2)) return {.is_thorough = true};
  const auto draw_types = [&] {
    const Attack::Types half = random.next();
    const Attack::Types quarter = half & random.next();
    return one_of<Attack::Types>(random, {0, quarter, half, Attack::all});
  };
  Attack attack;
  for (auto* types : {&attack.withheld, &attack.changed, &attack.echoed, &attack.invented}) {
    *types = draw_types();
  }
  attack.changed |= attack.withheld;
  if (one_in(random, 8)) attack.repeated = draw_types();
  if (one_in(random, 2)) attack.counter = random.below(2);
  attack.equivocates = one_in(random, 3);
  return attack;
}

void Forger::begin(const Attack& attack) {
  attack_ = attack;
  repeated_.clear();
  forged_.clear();
}

void Forger::intercept(const Handled& handled) {
  mutator_.remember(handled.message, random_);
  std::vector<std::pair<Bytes, std::vector<NodeId>>> sent;  // a multicast is one entry
  for (AnyEffect& effect : std::exchange(handled.effects, {})) {
    if (effect.kind == AnyEffect::Kind::send && effect.to != handled.at) {
      if (sent.empty() || sent.back().first != effect.bytes)
        sent.emplace_back().first = effect.bytes;
      sent.back().second.push_back(effect.to);
    } else {
      handled.effects.push_back(std::move(effect));
    }
  }
  for (const auto& [message, receivers] : sent) on_sent(message, receivers, handled.effects);
  if (contains(attack_.echoed, handled.message)) pass_on(Bytes(handled.message), handled.effects);
  if (handled.is_tick) on_tick(handled.effects);
}

void Forger::on_sent(const Bytes& message, const std::vector<NodeId>& receivers, Effects& effects) {
  mutator_.remember(message, random_);
  send(message, options_.accomplices, effects);
  if (contains(attack_.repeated, message)) repeated_.emplace(message[0], message);
  if (attack_.is_thorough && ++forged_[message[0]] <= 4) {
    for (const Bytes& copy : mutator_.all_mutations(message, random_))
      send(copy, receivers, effects);
  }
  if (contains(attack_.changed, message)) {
    for (auto left = 1 + random_.below(3); left > 0; --left) forge(message, receivers, effects);
  }
  if (!contains(attack_.withheld, message)) send(message, receivers, effects);
}

void Forger::on_tick(Effects& effects) {
  const Duration interval = options_.tick_interval;
  effects.push_back({AnyEffect::Kind::set_timer, {}, interval, interval, InterceptedNode::tick});
  const std::uint64_t count = ++ticks_ % 2 == 0 ? 0 : ticks_;
  for (const auto& [type, first] : repeated_) {
    const auto next =
        attack_.counter ? mutator_.with_integer(first, *attack_.counter, count) : first;
    if (next) send(*next, options_.victims, effects);
  }
  for (std::size_t type = 0; type < mutator_.schema().messages().size(); ++type) {
    const std::optional<Bytes> old = mutator_.old_message(type, random_);
    if (old && contains(attack_.invented, *old)) pass_on(*old, effects);
  }
}

void Forger::pass_on(const Bytes& message, Effects& effects) {
  forge(one_in(random_, 3) ? message : mutator_.signed_again(message), options_.victims, effects);
}

void Forger::forge(const Bytes& message, const std::vector<NodeId>& receivers, Effects& effects) {
  // Without a limit, echoes of replies would multiply, and new commands could starve real ones.
  constexpr int max_forged = 20;
  if (++forged_[message[0]] > max_forged) return;
  Bytes forged;
  for (const NodeId to : receivers) {
    if (forged.empty() || attack_.equivocates) {
      forged = message;
      for (int left = one_of<int>(random_, {0, 1, 1, 2, 3}); left > 0; --left) {
        forged = mutator_.mutated(forged, random_);
      }
    }
    send(forged, {to}, effects);
  }
}

}  // namespace octet::byzantine
