#include "participant.h"

#include <algorithm>

#include "piece.h"

namespace octet::shards {

void Participant::apply(const BetweenShards& message, Values& values, Said& said) {
  if (const auto* request = std::get_if<Prepare>(&message.content)) {
    prepare({message.from, message.attempt}, *request, values, said);
  }
  if (const auto* decision = std::get_if<Decision>(&message.content)) {
    finish({message.from, message.attempt}, *decision, values, said);
  }
}

void Participant::wound_younger(Said& said) const {
  for (const auto& held : claims_) {
    const Claim& holder = held.second;
    const auto is_older_rival = [&](const auto& other) {
      return other.second.age < holder.age && are_in_conflict(other.second.piece, holder.piece);
    };
    if (holder.has_locks && std::ranges::any_of(claims_, is_older_rival)) {
      said.messages.push_back({self_, held.first.coordinator, held.first.number, Wound{}});
    }
  }
}

bool Participant::is_claimed(const std::string& key) const {
  return std::ranges::any_of(claims_, [&](const auto& any) { return uses(any.second.piece, key); });
}

void Participant::prepare(AttemptId id, const Prepare& request, const Values& values, Said& said) {
  std::uint64_t& first_open = first_open_[id.coordinator];
  first_open = std::max(first_open, request.first_open);
  finished_.erase(finished_.lower_bound({id.coordinator, 0}),
                  finished_.lower_bound({id.coordinator, first_open}));
  if (id.number < first_open || finished_.contains(id)) return;

  const auto [claim, is_new] = claims_.try_emplace(id, Claim{request.age, request.piece});
  if (claim->second.has_locks) vote(id, values, said);  // the first vote may have been lost
  if (!is_new) return;
  grant_locks(values, said);
  if (!claim->second.has_locks) wound_younger(said);
}

/// An abort may arrive before its Prepare, and any decision may arrive twice.
void Participant::finish(AttemptId id, const Decision& decision, Values& values, Said& said) {
  finished_.insert(id);
  said.messages.push_back({self_, id.coordinator, id.number, Finished{}});
  const auto claim = claims_.extract(id);
  if (claim.empty()) return;
  if (decision.commits) {
    for (const kv::Operation& step : claim.mapped().piece.steps) values.execute(step);
  }
  grant_locks(values, said);
}

void Participant::grant_locks(const Values& values, Said& said) {
  for (auto& [id, claim] : claims_) {
    if (claim.has_locks || must_wait(claim)) continue;
    claim.has_locks = true;
    vote(id, values, said);
  }
}

/// A claim also waits for older ones that wait themselves. Otherwise these could wait forever.
bool Participant::must_wait(const Claim& claim) const {
  return std::ranges::any_of(claims_, [&](const auto& any) {
    const Claim& other = any.second;
    return (other.has_locks || other.age < claim.age) && are_in_conflict(other.piece, claim.piece);
  });
}

void Participant::vote(AttemptId id, const Values& values, Said& said) const {
  const Vote vote = try_out(claims_.at(id).piece, values);
  said.messages.push_back({self_, id.coordinator, id.number, vote});
}

}  // namespace octet::shards
