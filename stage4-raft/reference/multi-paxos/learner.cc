#include <utility>

#include "multi_paxos.h"

/// A server learns most entries from its own votes. It asks another server for the rest.
namespace octet::multi_paxos {

/// The leader says only which slots are chosen. A vote in the leader's ballot has the chosen entry.
/// A vote in a lower ballot may have another one.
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

/// A leader ignores a late answer. A higher ballot may have chosen other entries than it has
/// proposed, and its next commit index would tell the followers to learn the wrong ones.
void MultiPaxos::on(const Chosen& chosen, NodeId sender, Context& ctx) {
  if (role_ == Role::leader || chosen.first != next_to_learn()) return;
  ctx.persist(chosen);
  for (const Entry& entry : chosen.entries) learn(entry, ctx);
  ctx.send(sender, FetchChosen{next_to_learn()});
  if (role_ == Role::candidate) maybe_become_leader(ctx);
}

}  // namespace octet::multi_paxos
