#include "zab.h"

namespace octet::zab {

void Zab::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  for (const auto& record : recovered) {
    std::visit([&](const auto& content) { recover(content, ctx); }, record);
  }
  reset_election_timer(ctx);
}

void Zab::recover(const Promised& record, Context&) {
  promised_ = record.epoch;
}

void Zab::recover(const Accepted& record, Context& ctx) {
  current_epoch_ = record.current_epoch;
  history_.replace(record.batch.first, record.batch.entries);
  deliver_up_to(record.commit_index, ctx);
}

/// Durably promises `epoch` and abandons any work in progress from earlier epochs.
void Zab::promise(Epoch epoch, Context& ctx) {
  promised_ = epoch;
  ctx.persist(Promised{epoch});

  phase_ = Phase::following;
  leader_.reset();
  epoch_acks_.clear();
  transfer_.reset();
  followers_ = {};
  reset_election_timer(ctx);
}

/// Follows the leader of `epoch`, or sends a Nack and returns false if we promised a later epoch.
bool Zab::follow(Epoch epoch, NodeId leader, Context& ctx) {
  if (epoch < promised_) {
    ctx.send(leader, Nack{promised_});
    return false;
  }

  if (epoch > promised_) promise(epoch, ctx);
  phase_ = Phase::following;  // we might have been competing for the same epoch
  leader_ = leader;
  reset_election_timer(ctx);
  return true;
}

void Zab::on(const Nack& nack, NodeId, Context& ctx) {
  if (nack.promised > promised_) promise(nack.promised, ctx);
}

void Zab::reset_election_timer(Context& ctx) const {
  ctx.set_timer(ElectionTimeout{}, config_.election_timeout, 2 * config_.election_timeout);
}

/// Replaces the history starting at `first`, and makes the promised epoch the current one.
void Zab::accept(Index first, std::span<const Entry> entries, Context& ctx) {
  current_epoch_ = promised_;
  history_.replace(first, entries);
  ctx.persist(Accepted{current_epoch_, {first, {entries.begin(), entries.end()}}, commit_index_});
}

void Zab::deliver_up_to(Index index, Context& ctx) {
  while (commit_index_ < index) {
    commit_index_ = commit_index_ + 1;
    const Entry& transaction = history_[commit_index_];
    ctx.emit(Committed{commit_index_, transaction.term, transaction.command});
  }
}

Status Zab::status() const {
  const Role non_leader_role = phase_ == Phase::following ? Role::follower : Role::candidate;
  return {.role = phase_ == Phase::broadcast ? Role::leader : non_leader_role,
          .term = promised_,
          .last_index = history_.last_index(),
          .commit_index = commit_index_};
}

}  // namespace octet::zab
