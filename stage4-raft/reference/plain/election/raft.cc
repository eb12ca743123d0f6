#include "raft.h"

#include "runtime/check.h"

/// The rules for all servers: terms (§5.1) and persistent state.
namespace octet::raft {

/// Replays the persistent state. Whatever our role was before a crash, we restart as a follower and
/// learn the commit index again.
void Raft::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  for (const auto& record : recovered) {
    std::visit([this](const auto& content) { recover(content); }, record);
  }
  reset_election_timer(ctx);
}

void Raft::recover(const TermAndVote& record) {
  OCTET_CHECK(record.term >= current_term_, "the term never decreases, even across restarts");
  current_term_ = record.term;
  voted_for_ = record.voted_for;
}

void Raft::recover(const LogFrom& record) {
  log_.replace(record.index, record.entries);
}

/// Adopts `term` and steps down if it is later than our own. Every message handler calls this
/// first, after which the message is either from the current term or stale.
void Raft::update_term(Term term, Context& ctx) {
  if (term <= current_term_) return;
  current_term_ = term;
  voted_for_.reset();
  persist_term_and_vote(ctx);
  become_follower(ctx);
}

void Raft::become_follower(Context& ctx) {
  leader_.reset();

  // Other roles already have an election timer. Restarting it here would allow a candidate that
  // can't win to keep delaying the servers that can.
  if (role_ == Role::leader) {
    ctx.cancel_timer(HeartbeatTimeout{});
    reset_election_timer(ctx);
  }

  role_ = Role::follower;
}

/// Picks a random timeout, so that one server usually wins before the others wake up (§5.2).
void Raft::reset_election_timer(Context& ctx) {
  ctx.set_timer(ElectionTimeout{}, config_.election_timeout, 2 * config_.election_timeout);
}

void Raft::persist_term_and_vote(Context& ctx) {
  ctx.persist(TermAndVote{current_term_, voted_for_});
}

/// Replaces the log from index `from` onward, both in memory and on disk.
void Raft::write_log(Index from, const std::vector<Entry>& entries, Context& ctx) {
  OCTET_CHECK(from > commit_index_, "a committed entry is never replaced");
  log_.replace(from, entries);
  ctx.persist(LogFrom{from, entries});
}

View Raft::view() const {
  return {.role = role_,
          .term = current_term_,
          .voted_for = voted_for_,
          .first = Index{1},
          .log = log_.all(),
          .commit_index = commit_index_};
}

}  // namespace octet::raft
