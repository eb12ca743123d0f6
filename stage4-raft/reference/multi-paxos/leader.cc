#include <algorithm>

#include "multi_paxos.h"
#include "paxos/ballots.h"

/// By running phase 1 once for all slots, a leader can commit each command using only phase 2 (§3).
namespace octet::multi_paxos {
namespace {

/// Maximum number of slots in phase 2 at a time (α in the paper). This limits how many Accepts each
/// heartbeat resends, and how many votes an isolated leader piles up and later reports in phase 1.
constexpr std::size_t max_open_slots = 256;

}  // namespace

void MultiPaxos::on(const ElectionTimeout&, Context& ctx) {
  if (role_ == Role::leader) return;

  promise(paxos::ballot_above(promised_, ctx.id(), config_.servers), ctx);
  role_ = Role::candidate;

  for (const NodeId server : config_.servers) {
    if (server != ctx.id()) ctx.send(server, Prepare{promised_});
  }

  on(Promise{promised_, chosen_.last_index(), votes()}, ctx.id(), ctx);  // count our own promise
}

void MultiPaxos::on(const Promise& promise, NodeId acceptor, Context& ctx) {
  if (role_ != Role::candidate || promise.ballot != promised_) return;

  promisers_[acceptor] = promise.commit_index;
  for (const Vote& vote : promise.votes) {
    if (vote.ballot > last_votes_[vote.slot].ballot) last_votes_[vote.slot] = vote;
  }

  if (promise.commit_index >= next_to_learn()) ctx.send(acceptor, FetchChosen{next_to_learn()});
  maybe_become_leader(ctx);
}

/// Completes phase 1 once a majority has promised. Because a promise omits the slots that the
/// acceptor knows to be chosen, we can't count that promise until we have learned those slots
/// ourselves.
void MultiPaxos::maybe_become_leader(Context& ctx) {
  const auto is_complete = [&](const auto& promiser) { return promiser.second < next_to_learn(); };
  const auto promises = static_cast<std::size_t>(std::ranges::count_if(promisers_, is_complete));
  if (promises < config_.majority()) return;

  role_ = Role::leader;
  on(HeartbeatTimeout{}, ctx);

  // Re-propose the highest-ballot vote in each slot. If no vote was reported, no value can have
  // been chosen, and we fill the hole with a no-op to allow learners to move past that slot.
  const Index last = last_votes_.empty() ? Index{0} : last_votes_.rbegin()->first;
  for (Index slot = next_to_learn(); slot <= last; slot = slot + 1) {
    propose(last_votes_.contains(slot) ? last_votes_[slot].entry : Entry{promised_, ""}, ctx);
  }
}

void MultiPaxos::on(const Propose& proposal, Context& ctx) {
  if (role_ != Role::leader) {
    ctx.emit(NotLeader{proposal.command, leader_});
    return;
  }
  propose(Entry{promised_, proposal.command}, ctx);
}

void MultiPaxos::propose(const Entry& entry, Context& ctx) {
  waiting_.push_back(entry);
  open_slots(ctx);
}

void MultiPaxos::open_slots(Context& ctx) {
  for (; !waiting_.empty() && voters_.size() < max_open_slots; waiting_.pop_front()) {
    begin_phase_2(waiting_.front(), ctx);
  }
}

/// Proposes `entry` in the first slot that is neither learned nor already in phase 2. We send the
/// Accepts before persisting our own vote, so that our disk writes in parallel with the others.
void MultiPaxos::begin_phase_2(const Entry& entry, Context& ctx) {
  const Vote own{next_to_learn() + voters_.size(), promised_, entry};
  for (const NodeId server : config_.servers) {
    if (server != ctx.id()) ctx.send(server, Accept{own, chosen_.last_index()});
  }

  vote(own, ctx);
  count_vote(own.slot, ctx.id(), ctx);
}

void MultiPaxos::on(const Accepted& accepted, NodeId acceptor, Context& ctx) {
  if (accepted.ballot != promised_ || !voters_.contains(accepted.slot)) return;
  count_vote(accepted.slot, acceptor, ctx);
  open_slots(ctx);
}

/// Records a vote. Although slots can be chosen in any order, we learn them in log order.
void MultiPaxos::count_vote(Index slot, NodeId voter, Context& ctx) {
  voters_[slot].insert(voter);
  while (!voters_.empty() && voters_.begin()->second.size() >= config_.majority()) {
    voters_.erase(voters_.begin());
    learn_own_votes(next_to_learn(), ctx);
  }
}

void MultiPaxos::on(const HeartbeatTimeout&, Context& ctx) {
  if (role_ != Role::leader) return;
  for (const NodeId server : config_.servers) {
    if (server == ctx.id()) continue;
    ctx.send(server, Heartbeat{promised_, chosen_.last_index()});
    for (const auto& [slot, voters] : voters_) {
      if (!voters.contains(server)) ctx.send(server, Accept{votes_.at(slot), chosen_.last_index()});
    }
  }

  ctx.set_timer(HeartbeatTimeout{}, config_.heartbeat_interval);
}

void MultiPaxos::on(const Nack& nack, NodeId, Context& ctx) {
  if (nack.promised > promised_) promise(nack.promised, ctx);
}

}  // namespace octet::multi_paxos
