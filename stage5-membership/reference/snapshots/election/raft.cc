#include "raft.h"

#include "runtime/check.h"

namespace octet::raft {

void Raft::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  for (const auto& record : recovered) {
    std::visit([this](const auto& content) { recover(content); }, record);
  }

  commit_index_ = log_.snapshot().index;
  if (commit_index_ > Index{0}) ctx.emit(Install{commit_index_, log_.snapshot().state});

  started_ = ctx.now();
  last_contact_ = ctx.now();  // we might have extended a leader's lease just before crashing
  reset_election_timer(ctx);
}

void Raft::recover(const TermAndVote& record) {
  OCTET_CHECK(record.term >= current_term_, "the term never decreases, even across restarts");
  OCTET_CHECK(record.term > current_term_ || !voted_for_ || record.voted_for == voted_for_,
              "a server votes at most once per term");
  current_term_ = record.term;
  voted_for_ = record.voted_for;
}

void Raft::recover(const Snapshot& record) {
  log_.compact(record);
}

void Raft::recover(const LogFrom& record) {
  log_.replace(record.index, record.entries);
}

/// Adopts `term` and steps down to follower if `term` is later than our own (§5.1).
void Raft::update_term(Term term, Context& ctx) {
  if (term <= current_term_) return;
  current_term_ = term;
  voted_for_.reset();
  persist_term_and_vote(ctx);
  become_follower(ctx);
}

void Raft::become_follower(Context& ctx) {
  leader_.reset();
  if (role_ == Role::leader) {
    // A leader delays writing new entries to disk. We write them now, because a follower
    // acknowledges entries on the assumption that its whole log is durable.
    persist_new_entries(ctx);
    reject_learner(ctx);
    ctx.cancel_timer(HeartbeatTimeout{});
    reset_election_timer(ctx);
  }

  role_ = Role::follower;
  reject_reads(ctx);
}

void Raft::reset_election_timer(Context& ctx) {
  ctx.set_timer(ElectionTimeout{}, config_.election_timeout, 2 * config_.election_timeout);
}

void Raft::persist_term_and_vote(Context& ctx) {
  ctx.persist(TermAndVote{current_term_, voted_for_});
  incoming_ = {};  // drop partial snapshots, since the next leader's bytes might differ
}

View Raft::view() const {
  return {.role = role_,
          .term = current_term_,
          .voted_for = voted_for_,
          .first = log_.first_index(),
          .log = log_.all(),
          .commit_index = commit_index_};
}

}  // namespace octet::raft
