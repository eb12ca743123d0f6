#include "election/raft.h"

/// Leadership transfer (dissertation, §3.10). The leader first brings the target's log up to date
/// so that the target can win an election immediately.
namespace octet::raft {

void Raft::on(const Transfer& transfer, Context& ctx) {
  if (role_ != Role::leader || !followers_.contains(transfer.to)) return;
  if (!members().contains(transfer.to)) return;  // a learner cannot lead
  reject_learner(ctx);                           // adding it would grow the log mid-transfer

  transferee_ = transfer.to;
  ctx.set_timer(TransferTimeout{}, config_.election_timeout);
  maybe_send_timeout_now(ctx);
}

/// Sends TimeoutNow if the target has caught up. Every heartbeat calls this again in case the
/// message was lost. We also stop using our lease for the rest of the term, because the message
/// could arrive after we have given up on the transfer, and voters would then elect the target
/// despite the lease.
void Raft::maybe_send_timeout_now(Context& ctx) {
  if (!transferee_ || followers_.at(*transferee_).match != log_.last_index()) return;
  has_sent_timeout_now_ = true;
  ctx.send(*transferee_, TimeoutNow{current_term_});
}

void Raft::on(const TimeoutNow& request, NodeId, Context& ctx) {
  if (request.term == current_term_) become_candidate(Campaign::transfer, ctx);
}

void Raft::on(const RequestTransferVote& candidate, NodeId from, Context& ctx) {
  handle_vote_request(candidate.request, from, ctx);
}

/// Aborts a transfer that has taken too long, allowing the leader to accept proposals.
void Raft::on(const TransferTimeout&, Context&) {
  transferee_.reset();
}

}  // namespace octet::raft
