#include "graders/stage7-crdt-bft/byzantine/forger.h"

namespace octet::byzantine {
namespace {

using grading::one_in;
using grading::one_of;

// The odds below, each "one in N", determine how soon a run exposes a mistake. A correct replica
// tolerates every attack regardless. After changing them, rerun the mutants with many seeds.

/// The thorough attack tries every field, so it finds a missing check without relying on luck.
constexpr int thorough_odds = 2;
/// Repetition is rare here, because stalling_attacks already covers it.
constexpr int repetition_odds = 8;
/// Exact repeats test deduplication, whereas a growing counter makes each message look new.
constexpr int counter_odds = 2;
/// Usually all receivers get the same forgery, which gives it a chance of convincing a quorum.
constexpr int equivocation_odds = 3;
/// Usually the forger signs what it passes on, so that its changes get past the signature check.
constexpr int original_signature_odds = 3;

/// A view or sequence number is usually among this many leading integers of a message.
constexpr int counter_candidates = 2;
/// The thorough attack sends a copy per field, so it stops after this many messages of each type.
constexpr int max_thorough_messages = 4;
/// Several forgeries of one message can contradict each other as well as the original.
constexpr int max_forgeries_per_message = 3;
/// Without a limit, echoes of replies would multiply, and new commands could starve real ones.
constexpr int max_forgeries_per_type = 20;
/// How many mutations a forgery gets. Zero is a replay. One is the most likely, since each further
/// mutation gives the receiver another reason to reject the message.
const std::vector<int> mutation_counts = {0, 1, 1, 2, 3};

/// The first byte of a message is its type. In a protocol with more types than the set can hold,
/// several share a position.
bool contains(const Attack::Types& types, std::string_view message) {
  if (message.empty()) return false;
  const auto type = static_cast<unsigned char>(message.front());
  return types.test(type % types.size());
}

/// Keeps each type with a probability of one half.
Attack::Types random_half_of(const Attack::Types& types, Random& random) {
  const Attack::Types coin_flips(random.next());
  return types & coin_flips;
}

/// Attacking only some types lets the protocol advance to the phases that use the others.
Attack::Types draw_types(Random& random) {
  const Attack::Types none;
  const Attack::Types half = random_half_of(Attack::all, random);
  const Attack::Types quarter = random_half_of(half, random);
  return one_of<Attack::Types>(random, {none, quarter, half, Attack::all});
}

void send(const Bytes& message, const std::vector<NodeId>& receivers,
          std::vector<AnyEffect>& effects) {
  for (const NodeId to : receivers) {
    effects.push_back({.kind = AnyEffect::Kind::send, .to = to, .bytes = message});
  }
}

}  // namespace

Attack draw_attack(Random& random) {
  if (one_in(random, thorough_odds)) return {.is_thorough = true};

  Attack attack;
  for (auto* types : {&attack.withheld, &attack.changed, &attack.echoed, &attack.invented}) {
    *types = draw_types(random);
  }
  attack.changed |= attack.withheld;  // a forgery takes the place of each withheld message

  if (one_in(random, repetition_odds)) attack.repeated = draw_types(random);
  if (one_in(random, counter_odds)) attack.counter = random.below(counter_candidates);
  attack.equivocates = one_in(random, equivocation_odds);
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
      if (sent.empty() || sent.back().first != effect.bytes) {
        sent.emplace_back().first = effect.bytes;
      }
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

  if (attack_.is_thorough && ++forged_[message[0]] <= max_thorough_messages) {
    for (const Bytes& copy : mutator_.all_mutations(message, random_)) {
      send(copy, receivers, effects);
    }
  }
  if (contains(attack_.changed, message)) {
    const std::uint64_t forgeries = 1 + random_.below(max_forgeries_per_message);
    for (std::uint64_t i = 0; i < forgeries; ++i) forge(message, receivers, effects);
  }

  if (!contains(attack_.withheld, message)) send(message, receivers, effects);
}

void Forger::on_tick(Effects& effects) {
  const Duration interval = options_.tick_interval;
  effects.push_back({.kind = AnyEffect::Kind::set_timer,
                     .min = interval,
                     .max = interval,
                     .bytes = InterceptedNode::tick});

  ++ticks_;
  // Alternates between a stale number and one that is larger than all before it.
  const std::uint64_t count = ticks_ % 2 == 0 ? 0 : ticks_;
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
  const bool keeps_signature = one_in(random_, original_signature_odds);
  forge(keeps_signature ? message : mutator_.signed_again(message), options_.victims, effects);
}

void Forger::forge(const Bytes& message, const std::vector<NodeId>& receivers, Effects& effects) {
  if (++forged_[message[0]] > max_forgeries_per_type) return;

  Bytes forged;
  for (const NodeId to : receivers) {
    if (forged.empty() || attack_.equivocates) {
      forged = message;
      for (int left = one_of(random_, mutation_counts); left > 0; --left) {
        forged = mutator_.mutated(forged, random_);
      }
    }
    send(forged, {to}, effects);
  }
}

}  // namespace octet::byzantine
