#include "slot.h"

namespace octet::pbft {

void Slot::add(NodeId replica, const SignedVote& vote) {
  SignedVote& latest = (vote.vote.phase == Phase::prepare ? prepares : commits)[replica];
  if (latest.vote.view <= vote.vote.view) latest = vote;
}

bool Slot::has_certificate_for(const Vote& vote) const {
  const std::optional<Certificate>& proof = vote.phase == Phase::prepare ? prepared : committed;
  return proof && proof->vote == vote;
}

Signatures Slot::signatures_of(const Vote& vote) const {
  Signatures signatures;
  for (const auto& [replica, latest] : vote.phase == Phase::prepare ? prepares : commits) {
    if (latest.vote == vote) signatures.emplace(replica, latest.signature);
  }
  return signatures;
}

}  // namespace octet::pbft
