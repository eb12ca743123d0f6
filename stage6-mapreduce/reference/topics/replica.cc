#include "replica.h"

#include <limits>
#include <vector>

namespace octet::topics {

void Replica::start(std::span<const Protocol::Record> recovered, Context&) {
  for (const auto& record : recovered) {
    if (const auto* const entry = std::get_if<Entry>(&record)) {
      log_.append(*entry);
    } else {
      const auto& [start, end] = std::get<Truncation>(record);
      log_.truncate(start, end);
    }
  }
}

void Replica::on(const LeaderAndIsr& decision, Context& ctx) {
  if (decision.epoch <= epoch_) return;
  forget_followers(decision);

  epoch_ = decision.epoch;
  leader_ = decision.leader;
  in_sync_ = decision.in_sync;

  if (is_leader(ctx)) {
    become_leader(decision.replicas, ctx);
  } else {
    become_follower(ctx);
  }
}

/// Reclaims disk space by rewriting the log without the deleted records.
void Replica::on(const Trim& trim, Context& ctx) {
  log_.truncate(trim.offset, log_.end());

  std::vector<Protocol::Record> records = {Truncation{log_.start(), log_.start()}};
  constexpr std::size_t all = std::numeric_limits<std::size_t>::max();
  for (Entry& entry : log_.read(log_.start(), log_.end(), all)) {
    records.emplace_back(std::move(entry));
  }

  ctx.compact(std::move(records));
}

void Replica::truncate(Offset start, Offset end, Context& ctx) {
  if (start <= log_.start() && end >= log_.end()) return;
  log_.truncate(start, end);
  ctx.persist(Truncation{start, end});
}

}  // namespace octet::topics
