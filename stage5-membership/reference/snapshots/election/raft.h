#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "follower.h"
#include "protocol.h"
#include "replication/raft_log.h"
#include "stage5-membership/api/raft.h"

namespace octet::raft {

/// A Raft server (Figure 2) with snapshots (§7), whose cluster adds and removes one server at a
/// time (dissertation, chapter 4). The rules for all servers are in raft.cc, elections in
/// election.cc, log replication in replication.cc, snapshots in snapshots.cc, and changes of the
/// members in members.cc.
class Raft {
 public:
  using Protocol = raft::Protocol;
  using View = raft::View;

  explicit Raft(const Config& config)
      : config_(config), log_(std::set(config.servers.begin(), config.servers.end())) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);

  // Elections (§5.2, §5.4.1).
  void on(const ElectionTimeout& timer, Context& ctx);
  void on(const RequestVote& request, NodeId candidate, Context& ctx);
  void on(const Vote& vote, NodeId voter, Context& ctx);

  // Replication (§5.3, §5.4.2).
  void on(const Propose& proposal, Context& ctx);
  void on(const HeartbeatDue& timer, Context& ctx);
  void on(const AppendEntries& request, NodeId leader, Context& ctx);
  void on(const AppendReply& reply, NodeId server, Context& ctx);

  // This Raft reads through the log, and hands no leadership over.
  void on(const Read& read, Context& ctx) { ctx.emit(NoRead{read.number, leader_}); }
  void on(const Transfer&, Context&) {}

  // Snapshots (§7).
  void on(const SaveSnapshot& save, Context& ctx);
  void on(const InstallSnapshot& chunk, NodeId leader, Context& ctx);
  void on(const ChunkReply& reply, NodeId server, Context& ctx);

  // Changes of the members (dissertation, chapter 4).
  void on(const ChangeMembers& change, Context& ctx);
  void on(const NewcomerIsSilent& timer, Context& ctx);

  View view() const;
  bool operator==(const Raft& other) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(current_term_, voted_for_, log_, role_, leader_, heard_, commit_index_, votes_);
    archive(followers_, incoming_, newcomer_);
  }

 private:
  /// A server that the leader brings up to date before it makes it a member.
  struct Newcomer {
    NodeId id;
    Index goal{};  // the end of the log when this round began
    Time begun{};
    int round = 1;
    bool operator==(const Newcomer&) const = default;
  };

  void recover(const TermAndVote& record);
  void recover(const Snapshot& record);
  void recover(const LogFrom& record);
  void observe(Term term, Context& ctx);
  void set_term_and_vote(Term term, std::optional<NodeId> vote, Context& ctx);
  bool accept_leader(Term term, NodeId leader, Context& ctx);
  void step_down(Context& ctx);
  void wait_for_leader(Context& ctx);

  void lead(Context& ctx);
  bool hears_leader(const Context& ctx) const;

  void append(const Content& content, Context& ctx);
  void write(Index from, const std::vector<Entry>& entries, Context& ctx);
  void send_what_is_new(Context& ctx);
  void send_what_it_lacks(NodeId to, Context& ctx);
  void advance_commit_index(Context& ctx);
  void commit_up_to(Index index, Context& ctx);

  void send_chunk(NodeId to, Context& ctx);
  bool collect(const InstallSnapshot& chunk);
  void begin_log_with(const Snapshot& snapshot, Context& ctx);

  const std::set<NodeId>& members() const { return log_.members_at(log_.last_index()); }
  bool is_majority(const std::set<NodeId>& servers) const;
  bool is_change_committed() const;
  bool is_being_removed(NodeId server) const;
  bool may_change() const;
  void change_to(const std::set<NodeId>& members, Context& ctx);
  void hear_newcomer(NodeId server, Context& ctx);
  void refuse_newcomer(Context& ctx);

  Config config_;

  // Persistent: durable before any message that depends on it.
  Term current_term_{};
  std::optional<NodeId> voted_for_;
  RaftLog log_;

  Role role_ = Role::follower;
  std::optional<NodeId> leader_;
  Time heard_{};  // when it last heard from the leader
  Index commit_index_{};
  std::set<NodeId> votes_;                // candidate: who has voted for it
  std::map<NodeId, Follower> followers_;  // leader: all other members, and the newcomer
  Snapshot incoming_;                     // follower: the chunks that have arrived in this term
  std::optional<Newcomer> newcomer_;      // leader
};

}  // namespace octet::raft
