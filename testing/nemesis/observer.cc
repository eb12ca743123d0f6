#include "testing/nemesis/observer.h"

#include <algorithm>
#include <utility>

#include "testing/node_lists.h"

namespace octet::grading {

Observer::Observer(sim::World& world, const Nemesis& nemesis)
    : world_(world), nemesis_(nemesis), phases_(nemesis.nodes.size()) {
  for (const NodeId id : joined(nemesis.nodes, nemesis.clients)) sent_.try_emplace(id);
  observation_ = world.observe([this](const sim::SentMessage& sent) {
    if (!sent.is_lost) on_sent(sent, sent.id);
  });
}

std::optional<NodeId> Observer::take_phase_change() {
  std::optional<NodeId> changed;
  for (std::size_t i = 0; i < phases_.size(); ++i) {
    const NodeId id = nemesis_.nodes[i];
    const std::uint64_t handled = world_.handled(id);
    if (std::exchange(phases_[i].handled, handled) == handled || !world_.is_up(id)) continue;

    const std::uint64_t hash = nemesis_.phase(id);
    if (std::exchange(phases_[i].hash, hash) != hash) changed = id;
  }
  return changed;
}

std::optional<NodeId> Observer::take_rare_message() {
  return std::exchange(rare_, std::nullopt);
}

std::vector<sim::Sent> Observer::old_messages(NodeId to, Random& random) const {
  constexpr std::size_t max_count = 12;
  std::vector<sim::Sent> some;
  for (const auto& [type, samples] : sent_.at(to)) some.push_back(one_of(random, samples.kept));
  shuffle(some, random);
  some.resize(std::min(some.size(), max_count));
  return some;
}

sim::faults::Replay Observer::predecessors_of(const sim::Envelope& message) const {
  sim::faults::Replay replay{message.to, {}};
  for (const auto& [key, samples] : sent_.at(message.to)) {
    if (samples.kept.empty() || key != (mix(samples.latest.from.value) ^ message.type())) continue;
    replay.messages.push_back(samples.latest);
    replay.messages.insert(replay.messages.end(), samples.kept.begin(), samples.kept.end());
  }
  return replay;
}

void Observer::on_sent(const sim::Envelope& message, std::uint64_t id) {
  constexpr std::size_t max_kept = 4;
  if (!sent_.contains(message.from) || !sent_.contains(message.to)) return;

  Samples& samples = sent_[message.to][mix(message.from.value) ^ message.type()];
  const std::uint64_t draw = mix(world_.seed() ^ id);
  // A message is rare if its sender hasn't recently sent one of that type to this receiver.
  if (++samples.count == 1 || world_.now() - samples.last > 2 * nemesis_.timeout) {
    const NodeId end = draw % 2 == 0 ? message.from : message.to;
    if (std::ranges::contains(nemesis_.nodes, end)) rare_ = end;
    if (on_rare_message) on_rare_message(predecessors_of(message));
  }

  samples.last = world_.now();
  if (on_rare_message) samples.latest = {message.from, id, Bytes(message.bytes)};

  // Reservoir sampling (Vitter 1985).
  const std::uint64_t place = samples.count <= max_kept ? samples.count - 1 : draw % samples.count;
  if (place >= max_kept) return;
  if (place == samples.kept.size()) samples.kept.emplace_back();
  samples.kept[place] = {message.from, id, Bytes(message.bytes)};
}

}  // namespace octet::grading
