#include "learner.h"

namespace octet::paxos {

/// We tally each ballot separately. Votes for the same value in different ballots can't be
/// combined, because a ballot in between might have proposed another value that will eventually be
/// chosen.
void Learner::on(const Accepted& accepted, NodeId acceptor, Context& ctx) {
  if (has_learned_) return;

  std::set<NodeId>& voters = voters_[accepted.vote.ballot];
  voters.insert(acceptor);
  if (voters.size() < config_.majority()) return;

  has_learned_ = true;
  ctx.emit(Chosen{accepted.vote.value});
}

}  // namespace octet::paxos
