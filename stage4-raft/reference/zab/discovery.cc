#include <algorithm>
#include <tuple>

#include "zab.h"

/// Phase 1: a prospective leader collects promises for a new epoch from a majority, and selects the
/// most up-to-date history among those servers.
namespace octet::zab {

/// The paper doesn't specify leader election, so here any server that times out tries to lead.
void Zab::on(const ElectionTimeout&, Context& ctx) {
  if (has_followers()) return;
  promise(promised_ + 1, ctx);
  phase_ = Phase::discovery;

  for (const NodeId server : config_.servers) {
    if (server != ctx.id()) ctx.send(server, NewEpoch{promised_});
  }

  on(AckEpoch{promised_, current_epoch_, history_.last_index()}, ctx.id(), ctx);  // our own ack
}

/// Promising each epoch only once ensures that at most one prospective leader wins a majority.
void Zab::on(const NewEpoch& request, NodeId candidate, Context& ctx) {
  if (request.epoch <= promised_) {
    ctx.send(candidate, Nack{promised_});
    return;
  }
  promise(request.epoch, ctx);
  ctx.send(candidate, AckEpoch{promised_, current_epoch_, history_.last_index()});
}

void Zab::on(const AckEpoch& ack, NodeId follower, Context& ctx) {
  if (phase_ != Phase::discovery || ack.epoch != promised_ || transfer_) return;

  epoch_acks_[follower] = ack;
  if (epoch_acks_.size() < config_.majority()) return;

  // Every committed transaction is in the longest history from the latest epoch. We break ties in
  // favor of our own history to avoid a transfer.
  const auto rank = [&](const auto& each) {
    const auto& [server, history] = each;
    return std::tuple(history.current_epoch, history.last_index, server == ctx.id());
  };
  const auto [source, best] = *std::ranges::max_element(epoch_acks_, {}, rank);
  fetch(source, best.current_epoch, best.last_index, ctx);
}

}  // namespace octet::zab
