#include "zab.h"

/// Phase 2: the leader adopts the selected history, which the followers then fetch from the leader.
namespace octet::zab {

/// Because NewLeader is resent until we acknowledge, this handler also retries a stalled transfer.
void Zab::on(const NewLeader& request, NodeId leader, Context& ctx) {
  if (!follow(request.epoch, leader, ctx)) return;
  if (current_epoch_ == promised_) {
    ctx.send(leader, Ack{promised_, history_.last_index()});
    return;
  }
  if (transfer_) {
    continue_transfer(ctx);
    return;
  }
  fetch(leader, promised_, request.last_index, ctx);
}

/// Fetches only what follows our commit index, since all histories agree on delivered transactions.
void Zab::fetch(NodeId source, Epoch epoch, Index last, Context& ctx) {
  const Index same = source == ctx.id() ? last : commit_index_;
  transfer_ = vr::StateTransfer{.source = source, .view = epoch, .first = same + 1, .last = last};
  continue_transfer(ctx);
}

void Zab::continue_transfer(Context& ctx) {
  if (!transfer_->is_complete()) {
    transfer_->send_request(config_, ctx);
    return;
  }

  accept(transfer_->first, transfer_->entries, ctx);
  transfer_.reset();

  if (phase_ == Phase::following) {
    ctx.send(*leader_, Ack{promised_, history_.last_index()});
    return;
  }
  phase_ = Phase::synchronization;
  on(Tick{}, ctx);
  commit(ctx);  // a lone server has no followers to synchronize
}

void Zab::on(const GetState& request, NodeId server, Context& ctx) {
  if (request.first > history_.last_index()) return;
  ctx.send(server, NewState{current_epoch_, request.first,
                            history_.read(request.first, config_.max_bytes)});
}

void Zab::on(const NewState& chunk, NodeId, Context& ctx) {
  if (!transfer_ || !transfer_->append(chunk)) return;
  reset_election_timer(ctx);
  continue_transfer(ctx);
}

}  // namespace octet::zab
