#include "graders/stage4-raft/any-log/causality_tracker.h"

#include <algorithm>

namespace octet::raft::grader {

void CausalityTracker::receive(const AnyStep& step) {
  Terms& known = nodes_[step.id];
  if (step.cause != AnyStep::Cause::message) return;
  for (const auto& [id, term] : messages_[key_of(step.from, step.id, step.bytes)]) {
    known[id] = std::max(known[id], term);
  }
}

void CausalityTracker::send(const AnyStep& step, consensus::Term joined) {
  Terms& known = nodes_[step.id];
  const auto join = [&] { known[step.id] = std::max(known[step.id], joined); };

  // A new term counts from the step's first disk write, or from the start if there is none.
  if (std::ranges::none_of(step.effects, is_write)) join();
  for (const AnyEffect& effect : step.effects) {
    if (is_write(effect)) join();
    if (effect.kind == AnyEffect::Kind::send)
      messages_[key_of(step.id, effect.to, effect.bytes)] = known;
  }
}

std::size_t CausalityTracker::have_joined(NodeId id, consensus::Term term) const {
  const auto has = [=](const auto& other) { return other.second >= term; };
  return static_cast<std::size_t>(std::ranges::count_if(nodes_.at(id), has));
}

}  // namespace octet::raft::grader
