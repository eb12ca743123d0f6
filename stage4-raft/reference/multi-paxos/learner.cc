#include <utility>

#include "multi_paxos.h"

/// Servers learn most entries from their own votes and fetch the rest from a peer.
namespace octet::multi_paxos {

/// Learns slots up to the leader's commit index using our own votes. We can trust only votes cast
/// in the leader's ballot, since a vote from a lower ballot might be for an entry that was not
/// chosen.
void MultiPaxos::learn_from_leader(Index commit_index, Context& ctx) {
  while (next_to_learn() <= commit_index) {
    const auto own = votes_.find(next_to_learn());
    if (own == votes_.end() || own->second.ballot != promised_) return;
    learn(own->second.entry, ctx);
  }
}

void MultiPaxos::learn_own_votes(Index last, Context& ctx) {
  while (next_to_learn() <= last) learn(votes_.at(next_to_learn()).entry, ctx);
}

void MultiPaxos::learn(Entry entry, Context& ctx) {
  const Index slot = next_to_learn();
  chosen_.replace(slot, std::span(&entry, 1));
  votes_.erase(slot);
  if (!entry.command.empty()) ctx.emit(Committed{slot, entry.term, std::move(entry.command)});
}

void MultiPaxos::on(const FetchChosen& request, NodeId learner, Context& ctx) {
  if (request.first >= next_to_learn()) return;
  ctx.send(learner, Chosen{request.first, chosen_.read(request.first, config_.max_bytes)});
}

/// Learns fetched entries, unless we have become leader in the meantime. If a higher ballot chose
/// entries that differ from our proposals, advancing our commit index would make the followers that
/// voted for those proposals learn the wrong entries.
void MultiPaxos::on(const Chosen& chosen, NodeId sender, Context& ctx) {
  if (role_ == Role::leader || chosen.first != next_to_learn()) return;

  ctx.persist(chosen);
  for (const Entry& entry : chosen.entries) learn(entry, ctx);
  ctx.send(sender, FetchChosen{next_to_learn()});
  if (role_ == Role::candidate) maybe_become_leader(ctx);
}

}  // namespace octet::multi_paxos
