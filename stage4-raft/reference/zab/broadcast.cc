#include <algorithm>

#include "zab.h"

/// Phase 3: the leader appends transactions and commits them once a majority has them.
namespace octet::zab {

/// We send the transaction before persisting it, so that our disk writes in parallel with the
/// followers' disks.
void Zab::on(const Propose& proposal, Context& ctx) {
  if (phase_ != Phase::broadcast) {
    ctx.emit(NotLeader{proposal.command, leader_});
    return;
  }

  const Batch batch{history_.last_index() + 1, {{promised_, proposal.command}}};
  history_.replace(batch.first, batch.entries);

  send_new_proposals(ctx);
  ctx.persist(Accepted{current_epoch_, batch, commit_index_});
  commit(ctx);  // a lone server commits without any replies
}

/// Heartbeats also retransmit the request in flight, in case it was lost.
void Zab::on(const Tick&, Context& ctx) {
  if (!has_followers()) return;
  for (const NodeId server : config_.servers) {
    if (followers_.contains(server)) {
      send_proposal(server, ctx);
    } else if (server != ctx.id()) {
      ctx.send(server, NewLeader{promised_, history_.last_index()});
    }
  }

  ctx.set_timer(Tick{}, config_.heartbeat_interval);
}

void Zab::send_new_proposals(Context& ctx) {
  for (const NodeId server : config_.servers) {
    if (followers_.needs_batch(server, history_)) send_proposal(server, ctx);
  }
}

void Zab::send_proposal(NodeId follower, Context& ctx) {
  ctx.send(follower,
           Proposal{promised_, followers_.next_batch(follower, history_, config_), commit_index_});
}

/// No consistency check is required, because only synchronized followers receive proposals.
void Zab::on(const Proposal& proposal, NodeId leader, Context& ctx) {
  if (!follow(proposal.epoch, leader, ctx)) return;

  const std::span<const Entry> fresh = proposal.batch.after(history_);
  if (!fresh.empty()) accept(history_.last_index() + 1, fresh, ctx);

  ctx.send(leader, Ack{promised_, history_.last_index()});
  deliver_up_to(std::min(proposal.commit_index, history_.last_index()), ctx);
}

void Zab::on(const Ack& ack, NodeId follower, Context& ctx) {
  if (!has_followers() || ack.epoch != promised_) return;
  followers_.acknowledge(follower, ack.last_index);
  commit(ctx);
  send_new_proposals(ctx);
}

/// Delivers the transactions stored on a majority. Synchronization ends the first time that a
/// majority has acknowledged our history, and so we deliver that entire history before accepting a
/// proposal (primary integrity).
void Zab::commit(Context& ctx) {
  const std::optional<Index> quorum_index = followers_.quorum_index(history_, config_);
  if (!quorum_index) return;
  deliver_up_to(*quorum_index, ctx);
  phase_ = Phase::broadcast;
}

}  // namespace octet::zab
