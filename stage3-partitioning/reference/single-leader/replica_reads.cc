#include <deque>

#include "replica.h"

namespace octet::single_leader {

void Replica::on(const Read& read, Context& ctx) {
  if (answer(read, ctx)) return;
  if (reads_.size() >= config_.max_waiting_reads) {
    ctx.emit(Busy{read.number});
    return;
  }
  reads_.push_back(read);
}

void Replica::serve_reads(Context& ctx) {
  std::erase_if(reads_, [&](const Read& read) { return answer(read, ctx); });
}

/// Responds to the read, or returns false if it has to wait.
bool Replica::answer(const Read& read, Context& ctx) const {
  const Freshness freshness = this->freshness(read.seen);
  if (freshness == Freshness::not_yet) return false;
  if (freshness == Freshness::never) {
    ctx.emit(Lost{read.number});
  } else {
    ctx.emit(Value{read.number, values_.get(read.key), log_.position(values_.applied())});
  }
  return true;
}

/// Decides whether we can serve a read with this token now, later or never. Epochs don't decrease
/// along a log, so if we have applied an entry of a later epoch but lack the token's entry, a later
/// leader must have discarded it. In contrast, finding an earlier epoch at the token's index proves
/// nothing: with min_replicas 1, we might be the only replica that applied that older entry, and a
/// leader could still overwrite it (3c.7).
Replica::Freshness Replica::freshness(Token seen) const {
  const Index applied = values_.applied();
  if (seen.index <= applied && log_.has(seen)) return Freshness::fresh;
  return seen.epoch < log_.epoch_at(applied) ? Freshness::never : Freshness::not_yet;
}

}  // namespace octet::single_leader
