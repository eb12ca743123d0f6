#include "participant.h"

#include <algorithm>

#include "subtransaction.h"

namespace octet::shards {

void Participant::apply(const CommitMessage& message, Values& values, Outbox& outbox) {
  if (const auto* request = std::get_if<Prepare>(&message.content)) {
    prepare({message.from, message.attempt}, *request, values, outbox);
  }
  if (const auto* decision = std::get_if<Decision>(&message.content)) {
    finish({message.from, message.attempt}, *decision, values, outbox);
  }
}

void Participant::wound_younger(Outbox& outbox) const {
  for (const auto& held : lock_requests_) {
    const LockRequest& holder = held.second;
    const auto is_older_conflict = [&](const auto& other) {
      return other.second.timestamp < holder.timestamp &&
             are_in_conflict(other.second.subtransaction, holder.subtransaction);
    };
    if (holder.has_locks && std::ranges::any_of(lock_requests_, is_older_conflict)) {
      outbox.messages.push_back({self_, held.first.coordinator, held.first.number, Wound{}});
    }
  }
}

bool Participant::is_requested(const std::string& key) const {
  return std::ranges::any_of(lock_requests_,
                             [&](const auto& any) { return uses(any.second.subtransaction, key); });
}

void Participant::prepare(AttemptId id, const Prepare& request, const Values& values,
                          Outbox& outbox) {
  // The coordinator has completed its attempts before first_open, so we no longer have to remember
  // them individually in order to ignore a delayed Prepare.
  std::uint64_t& first_open = first_open_[id.coordinator];
  first_open = std::max(first_open, request.first_open);
  finished_.erase(finished_.lower_bound({id.coordinator, 0}),
                  finished_.lower_bound({id.coordinator, first_open}));
  if (id.number < first_open || finished_.contains(id)) return;

  const auto [lock, is_new] =
      lock_requests_.try_emplace(id, LockRequest{request.timestamp, request.subtransaction});
  if (lock->second.has_locks) vote(id, values, outbox);  // the first vote may have been lost
  if (!is_new) return;

  grant_locks(values, outbox);
  if (!lock->second.has_locks) wound_younger(outbox);
}

/// Applies a decision, which might be a duplicate or an abort that has overtaken the Prepare.
void Participant::finish(AttemptId id, const Decision& decision, Values& values, Outbox& outbox) {
  finished_.insert(id);
  outbox.messages.push_back({self_, id.coordinator, id.number, DecisionAck{}});

  const auto lock = lock_requests_.extract(id);
  if (lock.empty()) return;

  if (decision.commits) {
    for (const kv::Operation& step : lock.mapped().subtransaction.steps) values.execute(step);
  }
  grant_locks(values, outbox);
}

void Participant::grant_locks(const Values& values, Outbox& outbox) {
  for (auto& [id, lock] : lock_requests_) {
    if (lock.has_locks || must_wait(lock)) continue;
    lock.has_locks = true;
    vote(id, values, outbox);
  }
}

/// Returns whether `lock` conflicts with a lock holder or with an older waiting request. If younger
/// requests could jump the queue, the older ones could starve.
bool Participant::must_wait(const LockRequest& lock) const {
  return std::ranges::any_of(lock_requests_, [&](const auto& any) {
    const LockRequest& other = any.second;
    return (other.has_locks || other.timestamp < lock.timestamp) &&
           are_in_conflict(other.subtransaction, lock.subtransaction);
  });
}

void Participant::vote(AttemptId id, const Values& values, Outbox& outbox) const {
  const Vote vote = dry_run(lock_requests_.at(id).subtransaction, values);
  outbox.messages.push_back({self_, id.coordinator, id.number, vote});
}

}  // namespace octet::shards
