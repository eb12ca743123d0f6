#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "election/raft.h"

#include "runtime/check.h"

namespace octet::raft {

void Raft::on(const Read& read, Context& ctx) {
  if (!leader_) {
    ctx.emit(NoRead{read.number, leader_});
    return;
  }

  // A follower with too many pending reads rejects them all to make room. The leader's replies
  // might have been lost, in which case those reads would otherwise wait forever.
  if (role_ != Role::leader && open_reads_.size() == config_.max_waiting_reads) reject_reads(ctx);

  open_reads_.insert(read.number);
  const ReadIndexRequest request{.number = read.number, .incarnation = started_};

  if (role_ == Role::leader) {
    on(request, ctx.id(), ctx);
    return;
  }
  ctx.send(*leader_, request);
}

void Raft::on(const ReadIndexRequest& request, NodeId requester, Context& ctx) {
  const bool is_full = reads_.size() == config_.max_waiting_reads;
  // Only a round that begins after the read has arrived can confirm it.
  const WaitingRead read{.requester = requester, .request = request, .round = round_.number + 1};
  if (role_ != Role::leader || is_full) {
    answer_read(read, std::nullopt, ctx);
    return;
  }

  reads_.push_back(read);
  OCTET_CHECK(reads_.size() <= config_.max_waiting_reads, "an isolated leader has a bounded queue");
  serve_reads(ctx);
}

void Raft::on(const ReadIndexReply& reply, NodeId, Context& ctx) {
  if (reply.request.incarnation != started_ || open_reads_.erase(reply.request.number) == 0) return;

  if (!reply.index) {
    ctx.emit(NoRead{reply.request.number, leader_});
  } else {
    ctx.emit(ReadAt{reply.request.number, *reply.index});
  }
}

/// Serves the queued reads that are safe, which requires two conditions. First, we need to have
/// committed an entry in this term, since only then does our commit index cover everything that
/// earlier leaders committed. Second, we must hold a lease, or a majority must have acknowledged a
/// round that started after the read arrived, which proves that no later leader committed anything
/// before the read.
void Raft::serve_reads(Context& ctx) {
  if (reads_.empty() || log_.term_at(commit_index_) != current_term_) return;
  OCTET_CHECK(role_ == Role::leader, "a leader rejects its waiting reads when it steps down");

  const Round confirmed = confirmed_round();
  OCTET_CHECK(confirmed.number <= round_.number, "a round is confirmed only after it has begun");
  const bool is_leased = has_lease(ctx);
  while (!reads_.empty() && (is_leased || reads_.front().round <= confirmed.number)) {
    answer_read(reads_.front(), commit_index_, ctx);
    reads_.pop_front();
  }

  // Start a heartbeat round only after the previous one is confirmed, so that all the reads that
  // arrived in the meantime share one round.
  if (!reads_.empty() && round_ == confirmed) begin_round(ctx);
}

void Raft::answer_read(const WaitingRead& read, std::optional<Index> index, Context& ctx) {
  const ReadIndexReply reply{.request = read.request, .index = index};
  if (read.requester == ctx.id()) {
    on(reply, ctx.id(), ctx);
  } else {
    ctx.send(read.requester, reply);
  }
}

/// Rejects all pending reads, for example because the leader might have changed.
void Raft::reject_reads(Context& ctx) {
  for (const WaitingRead& read : std::exchange(reads_, {})) answer_read(read, std::nullopt, ctx);
  for (const std::uint64_t number : std::exchange(open_reads_, {}))
    ctx.emit(NoRead{number, leader_});
}

/// Starts a heartbeat round to confirm our leadership. If these messages are lost, the next
/// periodic heartbeat serves as a retry.
void Raft::begin_round(Context& ctx) {
  round_ = next_round(ctx);
  for (const auto& [server, follower] : followers_) {
    // Use `next` - 1 as the previous index where possible. A diverged follower could accept an
    // earlier index, which could raise `match` past the index that its rejections ask us to retry
    // from. We would then ignore those rejections as stale.
    send_append(server, std::max(follower.next - 1, log_.snapshot().index), {}, ctx);
  }

  serve_reads(ctx);  // a lone server has no replies to wait for
}

Round Raft::next_round(const Context& ctx) const {
  return {.number = round_.number + 1, .begun = ctx.now()};
}

/// Returns the latest round acknowledged by a majority, counting ourselves if we are a member.
Round Raft::confirmed_round() const {
  std::vector<Round> answered;
  for (const NodeId server : members()) {
    answered.push_back(server == leader_ ? round_ : followers_.at(server).round);
  }
  std::ranges::sort(answered, std::greater());
  return answered[majority() - 1];
}

/// Returns whether we can serve reads without contacting a majority. After acknowledging a round, a
/// follower ignores vote requests for election_timeout on its own clock, and since that clock can
/// run fast while ours runs slow, we shorten the lease by the worst-case drift. The lease is
/// measured from the start of the round because the replies might have been delayed.
bool Raft::has_lease(const Context& ctx) const {
  constexpr std::int64_t million = 1'000'000;
  const std::int64_t drift = config_.max_drift_ppm;
  const Duration length = config_.election_timeout * (million - drift) / (million + drift);
  const Round confirmed = confirmed_round();
  return config_.reads == Reads::lease && !has_sent_timeout_now_ && confirmed.number > 0 &&
         ctx.now() < confirmed.begun + length;
}

/// Returns whether we heard from a leader so recently that it might still hold a lease.
bool Raft::is_in_leader_lease(const Context& ctx) const {
  return config_.reads == Reads::lease && ctx.now() < last_contact_ + config_.election_timeout;
}

/// Returns whether a majority has replied within the last election timeout (CheckQuorum;
/// dissertation, §6.2). When followers ignore candidates as long as they hear from a leader, a
/// leader that has lost the majority has to step down, or its remaining followers could withhold
/// the votes needed to elect a replacement.
bool Raft::is_quorum_active(const Context& ctx) const {
  std::set<NodeId> active = {ctx.id()};
  for (const auto& [server, follower] : followers_) {
    const Time heard = std::max(elected_, follower.last_reply);
    if (ctx.now() < heard + config_.election_timeout) active.insert(server);
  }
  return is_majority(active);
}

}  // namespace octet::raft
