#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "replica.h"

namespace octet::single_leader {

void Replica::on(const Submit& submit, Context& ctx) {
  if (role_ == Role::follower) {
    ctx.emit(NotLeader{submit.number, leader_});
    return;
  }

  submitted_[log_.last() + 1] = submit.number;
  append({promise_.epoch, submit.write}, ctx);
}

void Replica::append(Entry entry, Context& ctx) {
  write(log_.last() + 1, std::vector{std::move(entry)}, ctx);
  replicate(ctx);
  advance_commit_index(ctx);  // with min_replicas 1, the local write is enough
}

void Replica::write(Index from, std::span<const Entry> entries, Context& ctx) {
  if (from <= values_.applied()) {  // roll back applied entries (only with min_replicas 1)
    values_ = {};
    apply_up_to(from - 1);
  }

  log_.replace(from, entries);
  ctx.persist(LogSuffix{from, {entries.begin(), entries.end()}});
}

/// Allows one batch in flight per follower, so that writes arriving in the meantime accumulate into
/// the next batch.
void Replica::replicate(Context& ctx) {
  for (const auto& [id, follower] : followers_) {
    if (!follower.in_flight && follower.next <= log_.last()) send_entries(id, ctx);
  }
}

void Replica::send_entries(NodeId to, Context& ctx) {
  Follower& follower = followers_.at(to);
  std::vector<Entry> entries = log_.read(follower.next, config_.max_entries);
  follower.in_flight = !entries.empty();
  ctx.send(to, Replicate{.epoch = promise_.epoch,
                         .prev = log_.position(follower.next - 1),
                         .entries = std::move(entries),
                         .committed = values_.applied()});
}

void Replica::on(const Replicate& request, NodeId leader, Context& ctx) {
  if (is_stale(request.epoch)) {
    ctx.send(leader, Refused{promise_.epoch});
    return;
  }
  if (promise_.epoch < request.epoch) promise({request.epoch}, ctx);
  leader_ = leader;
  fail_over_.reset();

  const Index prev = request.prev.index;
  if (!log_.has(request.prev)) {
    ctx.send(leader, Mismatch{promise_.epoch, log_.retry_from(prev)});
    return;
  }

  // Skip entries that we already have instead of truncating, or else a delayed message could erase
  // entries appended since (3c.2).
  const std::span<const Entry> entries = request.entries;
  const std::size_t known = log_.known(prev + 1, entries);
  if (known < entries.size()) write(prev + 1 + known, entries.subspan(known), ctx);

  const Index compared = prev + entries.size();
  apply_up_to(std::min(request.committed, compared));
  serve_reads(ctx);
  ctx.send(leader, Replicated{promise_.epoch, compared});
}

void Replica::on(const Replicated& reply, NodeId follower, Context& ctx) {
  if (!leads(reply.epoch)) return;
  followers_.at(follower).on_ack(reply.index);
  advance_commit_index(ctx);
  replicate(ctx);
}

void Replica::on(const Mismatch& reply, NodeId follower, Context& ctx) {
  if (!leads(reply.epoch)) return;
  followers_.at(follower).on_mismatch(reply.next);
  replicate(ctx);
}

/// Commits up to the last entry that is on min_replicas disks, provided that it belongs to the
/// current epoch (3c.1). Unless min_replicas is 1, every later failover will reach one of those
/// replicas and prefer its log to any without the entry. In contrast, an entry from an earlier
/// epoch can be just as widely replicated and still lose to a log ending in a later epoch (Raft,
/// Figure 8). Then answers the reads and writes that were waiting for those entries.
void Replica::advance_commit_index(Context& ctx) {
  // We can count our own log, since our messages and outputs wait for the disk.
  std::vector<Index> disks = {log_.last()};
  for (const auto& [id, follower] : followers_) disks.push_back(follower.match);
  std::ranges::sort(disks, std::greater());
  const Index durable = disks[config_.min_replicas - 1];

  if (log_.epoch_at(durable) != promise_.epoch) return;
  apply_up_to(durable);
  serve_reads(ctx);

  while (!submitted_.empty() && submitted_.begin()->first <= durable) {
    const auto [index, number] = *submitted_.begin();
    submitted_.erase(submitted_.begin());
    ctx.emit(Acknowledged{number, log_.position(index)});
  }
}

void Replica::apply_up_to(Index index) {
  while (values_.applied() < index) values_.apply(log_[values_.applied() + 1]);
}

}  // namespace octet::single_leader
