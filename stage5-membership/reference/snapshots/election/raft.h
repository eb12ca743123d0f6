#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <vector>

#include "progress.h"
#include "protocol.h"
#include "replication/raft_log.h"
#include "stage4-raft/api/raft.h"

namespace octet::raft {

/// A Raft server (Figure 2). The rules for all servers are in raft.cc, elections in election.cc,
/// log replication in replication.cc, reads without a log entry in reads.cc, pre-vote in
/// pre_vote.cc, and leadership transfer in transfer.cc.
/// Snapshots (§7) are in snapshots.cc, and membership changes in members.cc.
class Raft {
 public:
  using Protocol = raft::Protocol;
  using View = raft::View;

  explicit Raft(const Config& config)
      : config_(config), log_(std::ranges::to<std::set>(config.servers)) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);

  // Elections (§5.2, §5.4.1).
  void on(const ElectionTimeout& timer, Context& ctx);
  void on(const RequestVote& request, NodeId candidate, Context& ctx);
  void on(const VoteReply& vote, NodeId voter, Context& ctx);

  // Pre-vote (dissertation, §9.6).
  void on(const RequestPreVote& request, NodeId requester, Context& ctx);
  void on(const PreVoteReply& reply, NodeId voter, Context& ctx);

  // Replication (§5.3, §5.4.2).
  void on(const Propose& proposal, Context& ctx);
  void on(const HeartbeatTimeout& timer, Context& ctx);
  void on(const AppendEntries& request, NodeId leader, Context& ctx);
  void on(const AppendReply& reply, NodeId follower, Context& ctx);

  // ReadIndex and leases (§8; dissertation, §6.4).
  void on(const Read& read, Context& ctx);
  void on(const ReadIndexRequest& request, NodeId requester, Context& ctx);
  void on(const ReadIndexReply& reply, NodeId leader, Context& ctx);

  // Leadership transfer (dissertation, §3.10).
  void on(const Transfer& transfer, Context& ctx);
  void on(const TimeoutNow& request, NodeId leader, Context& ctx);
  void on(const RequestTransferVote& candidate, NodeId from, Context& ctx);
  void on(const TransferTimeout& timer, Context& ctx);

  // Snapshots (§7).
  void on(const SaveSnapshot& save, Context& ctx);
  void on(const InstallSnapshot& chunk, NodeId leader, Context& ctx);
  void on(const SnapshotReply& reply, NodeId server, Context& ctx);

  // Membership changes (dissertation, chapter 4).
  void on(const ChangeMembers& change, Context& ctx);
  void on(const LearnerTimeout& timer, Context& ctx);

  View view() const;
  bool operator==(const Raft& other) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(current_term_, voted_for_, log_, role_, leader_, commit_index_, votes_, followers_);
    archive(persisted_);
    archive(started_, last_contact_, open_reads_, round_, reads_);
    archive(pre_vote_request_, pre_votes_, elected_, transferee_, has_sent_timeout_now_);
    archive(incoming_, learner_);
  }

 private:
  /// Read request that the leader has queued until it is safe to serve.
  struct WaitingRead {
    NodeId requester;  // a follower, or the leader itself
    ReadIndexRequest request;
    std::uint64_t round = 0;  // first heartbeat round to start after the read arrived
    bool operator==(const WaitingRead&) const = default;
  };

  /// Non-voting server that the leader brings up to date before adding it as a member.
  struct Learner {
    NodeId id;
    Index goal{};  // our last index at the start of this catch-up round
    Time begun{};
    int round = 1;
    bool operator==(const Learner&) const = default;
  };

  /// Whether an election was triggered by a timeout or by a leadership transfer.
  enum class Campaign : std::uint8_t { election, transfer };

  void recover(const TermAndVote& record);
  void recover(const Snapshot& record);
  void recover(const LogFrom& record);
  void update_term(Term term, Context& ctx);
  void become_follower(Context& ctx);
  void reset_election_timer(Context& ctx);
  void persist_term_and_vote(Context& ctx);
  std::size_t majority() const { return members().size() / 2 + 1; }

  void become_candidate(Campaign campaign, Context& ctx);
  void handle_vote_request(const RequestVote& request, NodeId candidate, Context& ctx);
  void become_leader(Context& ctx);
  void append(std::string command);
  void replicate(Context& ctx);
  void persist_and_commit(Context& ctx);
  void persist_new_entries(Context& ctx);
  void send_entries(NodeId to, Context& ctx);
  void send_append(NodeId to, Index prev, std::vector<Entry> entries, Context& ctx);
  bool accept_leader(Term term, NodeId leader, Context& ctx);
  void advance_commit_index(Context& ctx);
  void commit_up_to(Index index, Context& ctx);

  void serve_reads(Context& ctx);
  void answer_read(const WaitingRead& read, std::optional<Index> index, Context& ctx);
  void reject_reads(Context& ctx);
  void begin_round(Context& ctx);
  Round next_round(const Context& ctx) const;
  Round confirmed_round() const;
  bool has_lease(const Context& ctx) const;
  bool is_in_leader_lease(const Context& ctx) const;
  bool is_quorum_active(const Context& ctx) const;

  void start_pre_vote(Context& ctx);
  bool has_active_leader(const Context& ctx) const;

  void maybe_send_timeout_now(Context& ctx);

  void send_chunk(NodeId to, Context& ctx);
  bool collect(const InstallSnapshot& chunk);
  void compact_log(const Snapshot& snapshot, Context& ctx);

  const std::set<NodeId>& members() const { return log_.members_at(log_.last_index()); }
  bool is_majority(const std::set<NodeId>& servers) const;
  bool is_change_committed() const;
  bool is_being_removed(NodeId server) const;
  bool may_change() const;
  void change_to(const std::set<NodeId>& members, Context& ctx);
  void maybe_promote(NodeId server, Context& ctx);
  void reject_learner(Context& ctx);

  Config config_;

  // Persistent state, which must be durable before sending any message that depends on it.
  Term current_term_{};
  std::optional<NodeId> voted_for_;
  RaftLog log_;

  Role role_ = Role::follower;
  std::optional<NodeId> leader_;
  Index commit_index_{};
  std::set<NodeId> votes_;                // candidate: servers that granted a vote
  std::map<NodeId, Progress> followers_;  // leader: replication state of each other server
  Index persisted_{};                     // leader: last index passed to persist()

  Time started_{};
  Time last_contact_{};                 // when we last heard from a leader
  std::set<std::uint64_t> open_reads_;  // local reads awaiting a response
  Round round_;                         // leader: latest heartbeat round that we started
  std::deque<WaitingRead> reads_;       // leader: queued reads, oldest first
  Time elected_{};                      // leader: when we won the election

  RequestPreVote pre_vote_request_;  // our latest pre-vote request
  std::set<NodeId> pre_votes_;       // servers that granted that request

  std::optional<NodeId> transferee_;   // leader: the target of a leadership transfer
  bool has_sent_timeout_now_ = false;  // leader: disables the lease for the rest of the term

  Snapshot incoming_;               // follower: snapshot chunks received in this term
  std::optional<Learner> learner_;  // leader: the server being added (also in followers_)
};

}  // namespace octet::raft
