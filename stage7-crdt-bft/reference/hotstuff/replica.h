#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "messages.h"

namespace octet::hotstuff {

/// Agrees with the other replicas on a chain of blocks (chained HotStuff, §5). Each block carries a
/// certificate of its parent, so the votes for one block also confirm its ancestors.
class Replica {
 public:
  using Protocol = ReplicaProtocol;
  using View = hotstuff::View;

  explicit Replica(const Config& config) : config_(config) {}

  void start(std::span<const Protocol::Record> recovered, ReplicaContext& ctx);

  // replica.cc: proposals and votes.
  void on(const Submit& submit, ReplicaContext& ctx);
  void on(const Command& command, NodeId from, ReplicaContext& ctx);
  void on(const Block& block, NodeId from, ReplicaContext& ctx);
  void on(const SignedVote& message, NodeId from, ReplicaContext& ctx);

  // pacemaker.cc: who may propose.
  void on(const ViewTimeout& timer, ReplicaContext& ctx);
  void on(const NewView& next, NodeId from, ReplicaContext& ctx);

  // chain.cc: locks and commits, and blocks that a replica has missed.
  void on(const Fetch& fetch, NodeId from, ReplicaContext& ctx);
  void on(const Chain& chain, NodeId from, ReplicaContext& ctx);

  View view() const { return {view_, leader_of(view_)}; }
  bool operator==(const Replica&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(pending_, view_, proposed_view_, proposals_, votes_, high_qc_, locked_, blocks_,
            committed_view_, log_, timeout_, requested_turns_);
  }

 private:
  std::size_t max_faulty() const { return (config_.replicas.size() - 1) / 3; }
  std::size_t quorum() const { return 2 * max_faulty() + 1; }
  NodeId leader_of(std::uint64_t view) const;
  void broadcast(const Protocol::Message& message, ReplicaContext& ctx) const;
  bool is_valid(const QuorumCertificate& certificate) const;

  // Proposals and votes.
  std::vector<std::string> new_commands() const;
  void propose(ReplicaContext& ctx);
  bool store(const Block& block, ReplicaContext& ctx);
  void vote(ReplicaContext& ctx);
  bool safe_node(const Block& block) const;
  void update_high_qc(const QuorumCertificate& certificate, ReplicaContext& ctx);

  // Locks and commits.
  const Block* find(const QuorumCertificate& certificate) const;
  const Block* find_or_fetch(const QuorumCertificate& certificate, ReplicaContext& ctx) const;
  bool update(const QuorumCertificate& certificate, ReplicaContext& ctx);
  void commit(const QuorumCertificate& certificate, ReplicaContext& ctx);
  void execute(const std::string& command, ReplicaContext& ctx);

  // Turns.
  bool has_abandoned_turn(NodeId replica) const;
  void reset_view_timer(ReplicaContext& ctx) const;
  void send_new_view(std::uint64_t turn, ReplicaContext& ctx);
  std::uint64_t turn_requested_by(std::size_t count) const;

  Config config_;
  std::vector<std::string> pending_;  // commands that are not committed

  std::uint64_t view_ = 1;              // it has voted in none from this one on
  std::uint64_t proposed_view_ = 0;     // the last view in which it has proposed a block
  std::map<NodeId, Block> proposals_;   // the latest one of each replica
  std::map<NodeId, SignedVote> votes_;  // the latest one of each replica
  QuorumCertificate high_qc_;           // the one with the highest view

  std::map<Digest, Block> blocks_ = {{Digest(), Block()}};  // with the beginning
  Vote locked_;                       // it votes for no block with an older parent than this one
  std::uint64_t committed_view_ = 0;  // the view of the last committed block
  std::set<std::string> log_;         // all committed commands

  Duration timeout_{};                               // for the leader
  std::map<NodeId, std::uint64_t> requested_turns_;  // the latest turn that each replica wants
};

}  // namespace octet::hotstuff
