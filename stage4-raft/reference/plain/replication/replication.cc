#include <algorithm>
#include <functional>
#include <ranges>
#include <vector>

#include "election/raft.h"
#include "runtime/check.h"

/// Log replication (§5.3), in the order in which a command travels: the leader appends and sends
/// it, the followers store it, and the leader counts their replies and commits it.
namespace octet::raft {

void Raft::on(const Propose& proposal, Context& ctx) {
  if (role_ != Role::leader) {
    ctx.emit(NotLeader{proposal.command, leader_});
    return;
  }

  append(proposal.command, ctx);
  for (const auto& [server, follower] : followers_) {
    if (!follower.waiting) send_entries(server, ctx);  // otherwise, its reply triggers the send
  }
}

void Raft::append(const std::string& command, Context& ctx) {
  OCTET_CHECK(role_ == Role::leader, "only a leader creates entries");
  write_log(log_.last_index() + 1, {Entry{current_term_, command}}, ctx);
  advance_commit_index(ctx);  // a lone server commits without any replies
}

void Raft::on(const HeartbeatTimeout&, Context& ctx) {
  send_heartbeats(ctx);
}

/// Keeps the followers from starting elections. A heartbeat is an ordinary request, so it also
/// retransmits unacknowledged entries, and we never need to detect a lost message.
void Raft::send_heartbeats(Context& ctx) {
  for (const auto& [server, follower] : followers_) send_entries(server, ctx);
  ctx.set_timer(HeartbeatTimeout{}, config_.heartbeat_interval);
}

/// Sends a follower the entries that it needs next, if any, and identifies the entry before them.
void Raft::send_entries(NodeId to, Context& ctx) {
  Progress& follower = followers_.at(to);
  const Index prev = follower.next - 1;
  const std::vector<Entry> entries = log_.read(follower.next, config_.max_bytes);
  follower.waiting = !entries.empty();

  ctx.send(to, AppendEntries{.term = current_term_,
                             .prev_log_index = prev,
                             .prev_log_term = log_.term_at(prev),
                             .entries = entries,
                             .leader_commit = commit_index_});
}

/// Follows the five steps for the receiver in Figure 2.
void Raft::on(const AppendEntries& request, NodeId leader, Context& ctx) {
  update_term(request.term, ctx);

  // 1. Reject a deposed leader, which will step down when it sees our term.
  if (request.term < current_term_) {
    ctx.send(leader, AppendReply{.term = current_term_, .success = false});
    return;
  }
  OCTET_CHECK(role_ != Role::leader, "a term has at most one leader");
  role_ = Role::follower;  // if we were a candidate, we have lost
  leader_ = leader;
  reset_election_timer(ctx);

  // 2. Reject the entries unless we have the one before them. By induction, passing this
  // consistency check means that our log is identical to the leader's up to `prev`.
  const Index prev = request.prev_log_index;
  if (!log_.matches(prev, request.prev_log_term)) {
    const Index hint = log_.conflict_index(prev);
    ctx.send(leader, AppendReply{.term = current_term_, .success = false, .next = hint});
    return;
  }

  // 3 and 4. Delete conflicting entries, and append the new ones.
  store_entries(prev + 1, request.entries, ctx);

  // 5. Commit no further than the request reaches, since any later entries in our log might differ
  // from the leader's. For the same reason, we don't acknowledge them.
  const Index last_new = prev + request.entries.size();
  commit_up_to(std::min(request.leader_commit, last_new), ctx);
  ctx.send(leader, AppendReply{.term = current_term_, .success = true, .next = last_new + 1});
}

/// Ensures that our log contains the leader's `entries`, starting at index `from`.
void Raft::store_entries(Index from, std::span<const Entry> entries, Context& ctx) {
  // Skip what we already have, or a delayed request would erase entries that we have acknowledged.
  const std::size_t known = log_.count_matching(from, entries);
  const std::span<const Entry> rest = entries.subspan(known);
  if (!rest.empty()) write_log(from + known, std::ranges::to<std::vector>(rest), ctx);
}

/// Moves forward in the follower's log after a success, or backs up after a rejection.
void Raft::on(const AppendReply& reply, NodeId server, Context& ctx) {
  update_term(reply.term, ctx);
  if (role_ != Role::leader || reply.term != current_term_) return;

  Progress& follower = followers_.at(server);
  if (reply.success && reply.next - 1 > follower.match) {
    follower.match = reply.next - 1;
    follower.next = reply.next;
    advance_commit_index(ctx);
  } else if (!reply.success && follower.match < reply.next && reply.next < follower.next) {
    follower.next = reply.next;
  } else {
    return;  // nothing new, and responding to duplicates would multiply the traffic
  }

  follower.waiting = false;
  if (follower.next <= log_.last_index()) send_entries(server, ctx);
}

/// Commits the entries that a majority has stored, once no future leader can replace them.
void Raft::advance_commit_index(Context& ctx) {
  // For example, if five logs match ours up to 9, 9, 7, 4 and 0, then a majority has index 7.
  std::vector<Index> matches = {log_.last_index()};
  for (const auto& [server, follower] : followers_) matches.push_back(follower.match);
  std::ranges::sort(matches, std::greater());
  const Index quorum_index = matches[majority() - 1];

  // An entry from an earlier term can be replaced even after reaching a majority, because a
  // candidate without it might have a later last term and win (§5.4.2, Figure 8).
  if (log_.term_at(quorum_index) == current_term_) commit_up_to(quorum_index, ctx);
}

/// Raises the commit index and passes each newly committed command to the state machine, which
/// makes the paper's lastApplied unnecessary.
void Raft::commit_up_to(Index index, Context& ctx) {
  while (commit_index_ < index) {
    commit_index_ = commit_index_ + 1;
    const Entry& entry = log_[commit_index_];
    if (entry.command.empty()) continue;  // a new leader's no-op
    ctx.emit(Committed{commit_index_, entry.term, entry.command});
  }
}

}  // namespace octet::raft
