#include "replica.h"

#include <algorithm>

namespace octet::pbft {

void Replica::start(std::span<const Protocol::Record>, ReplicaContext& ctx) {
  ctx.set_timer(StatusTimeout{}, config_.request_timeout / 2);
}

void Replica::on(const PrePrepare& pre_prepare, NodeId from, ReplicaContext& ctx) {
  const bool is_expected =
      from == primary_of(view_) && pre_prepare.view == view_ && !is_changing_view_;
  if (!is_expected || !are_authentic(pre_prepare.batch)) return;
  accept(pre_prepare.sequence, pre_prepare.batch, ctx);
}

/// Whether `sequence` falls within the window around the stable checkpoint for which we log
/// messages, a limit that prevents a Byzantine node from exhausting our memory.
bool Replica::is_within_watermarks(std::uint64_t sequence) const {
  const std::uint64_t low = stable_.checkpoint.sequence;
  const std::uint64_t interval = config_.checkpoint_interval;
  return low < sequence + interval && sequence <= low + 3 * interval;
}

/// Sends PREPARE for the batch, unless we have already accepted one for `sequence` in this view.
void Replica::accept(std::uint64_t sequence, const Batch& batch, ReplicaContext& ctx) {
  for (const SignedRequest& request : batch) {
    std::uint64_t& latest = proposed_[request.client];
    latest = std::max(latest, request.request.number);
    add_pending(request, ctx);
  }

  if (!is_within_watermarks(sequence) || sequence <= stable_.checkpoint.sequence) return;
  Slot& slot = log_[sequence];
  if (slot.own && slot.own->view == view_) return;

  slot.batch = batch;
  slot.own = Vote{Phase::prepare, view_, sequence, digest_of(batch)};
  cast_vote(*slot.own, ctx);
}

void Replica::cast_vote(const Vote& vote, ReplicaContext& ctx) {
  const SignedVote message{vote, config_.keys.sign(vote)};
  multicast(message, ctx);
  log_[vote.sequence].add(ctx.id(), message);
  count_votes(vote.sequence, ctx);
}

void Replica::on(const SignedVote& message, NodeId from, ReplicaContext& ctx) {
  const Vote& vote = message.vote;
  if (!is_within_watermarks(vote.sequence) || !is_replica(from)) return;
  if (log_[vote.sequence].has_certificate_for(vote)) return;  // skip the costly signature check
  if (!config_.keys.is_signed(vote, from, message.signature)) return;

  log_[vote.sequence].add(from, message);
  count_votes(vote.sequence, ctx);
}

/// Advances slot `sequence` to prepared or committed once 2f + 1 matching votes have arrived.
void Replica::count_votes(std::uint64_t sequence, ReplicaContext& ctx) {
  Slot& slot = log_.at(sequence);
  if (!slot.own) return;

  const Vote prepare = *slot.own;
  const Vote commit{Phase::commit, prepare.view, sequence, prepare.batch};
  const bool is_prepared = slot.prepared && slot.prepared->vote == prepare;

  if (prepare.view == view_ && !is_prepared) {
    const Signatures prepares = slot.signatures_of(prepare);
    if (prepares.size() >= quorum()) {
      slot.prepared = Certificate{prepare, slot.batch, prepares};
      cast_vote(commit, ctx);  // calls count_votes() in turn
      return;
    }
  }

  const Signatures commits = slot.signatures_of(commit);
  if (slot.committed || commits.size() < quorum()) return;
  slot.committed = Certificate{commit, slot.batch, commits};
  execute(ctx);
}

/// Executes committed batches in sequence order, stopping at the first gap.
void Replica::execute(ReplicaContext& ctx) {
  for (auto next = log_.find(last_executed_ + 1); next != log_.end() && next->second.committed;
       next = log_.find(last_executed_ + 1)) {
    ++last_executed_;
    for (const auto& [client, request, signature, authenticator] : next->second.committed->batch) {
      if (service_.has_executed(client, request.number)) continue;
      ctx.emit(service_.execute(client, request.number, request.payment));
      ctx.send(client, Reply{view_, service_.last_replies.at(client)});
    }
    if (last_executed_ % config_.checkpoint_interval == 0) take_checkpoint(ctx);
  }

  finish_requests(ctx);
}

void Replica::finish_requests(ReplicaContext& ctx) {
  const auto is_executed = [this](const SignedRequest& request) {
    return service_.has_executed(request.client, request.request.number);
  };

  // We reset the timeout's backoff only when our oldest request executes. Otherwise, a primary that
  // censors the request could leave its successors too little time to order it.
  const bool is_served = !pending_.empty() && is_executed(pending_.front());
  if (is_served && !is_changing_view_) last_active_view_ = view_;
  std::erase_if(pending_, is_executed);

  update_request_timer(ctx);
  propose(ctx);
}

bool Replica::is_replica(NodeId id) const {
  return std::ranges::contains(config_.replicas, id);
}

void Replica::multicast(const Message& message, ReplicaContext& ctx) const {
  for (const NodeId id : config_.replicas) {
    if (id != ctx.id()) ctx.send(id, message);
  }
}

bool Replica::is_valid(const Certificate& certificate) const {
  const auto& [vote, batch, signatures] = certificate;
  return vote.batch == digest_of(batch) && has_quorum(vote, signatures);
}

Replica::View Replica::view() const {
  return {view_, primary_of(view_), service_.executed, service_.bank};
}

}  // namespace octet::pbft
