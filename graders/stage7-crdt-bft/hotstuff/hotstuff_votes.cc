#include "graders/harness/coverage.h"
#include "graders/stage7-crdt-bft/byzantine/votes.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"
#include "runtime/keys/digest.h"

namespace octet::hotstuff::grader {

// As in the starter.
struct Vote {
  std::uint64_t view = 0;
  Digest block;
};
struct QuorumCertificate {
  Vote vote;
  std::map<NodeId, Signature> signatures;
};
struct Block {
  std::uint64_t view = 0;
  QuorumCertificate justify;
  std::vector<std::string> commands;
};

namespace {

/// A vote counts when it arrives, because a crash may have kept it from being sent.
class VoteChecker {
 public:
  VoteChecker(const World& world, const Cluster& cluster)
      : cluster_(cluster), votes_(world, cluster) {}

  Description operator()(const Handled& handled) {
    if (handled.message.empty() || !known_.insert(hash_of(handled.message)).second) return "";
    for (const Block& block : votes_.find<Block>(handled.message))
      blocks_.emplace(digest_of(block), block);
    if (cluster_.is_byzantine(handled.from)) return "";
    for (const Vote& vote : votes_.cast_in(handled.message, handled.from)) {
      const Description error = check(vote, voted_[handled.from]);
      if (!error.empty())
        return describe("in view {}, replica {} votes {}", vote.view, handled.from, error);
    }
    return "";
  }

 private:
  /// For each view with a vote: the view of the block that the vote locks, or 0.
  using Locks = std::map<std::uint64_t, std::uint64_t>;

  Description check(const Vote& vote, Locks& locks) {
    if (!locks.emplace(vote.view, 0).second) return "for two blocks (7g.2)";
    if (!blocks_.contains(vote.block)) return "";
    const Block& block = blocks_[vote.block];
    if (block.view != vote.view) return describe("for a block of view {} (7g.2)", block.view);
    const Vote& parent = block.justify.vote;
    if (parent.view + 1 < vote.view) grading::mark("a vote for a block after a gap");
    for (auto next = locks.upper_bound(parent.view); next != locks.end() && next->first < vote.view;
         ++next) {
      if (next->second <= parent.view) continue;
      return describe(
          "for a block with a certificate of view {}, but its vote in view {} has locked the block "
          "of view {} (7g.3)",
          parent.view, next->first, next->second);
    }
    if (parent.view + 1 == vote.view && blocks_.contains(parent.block) &&
        blocks_[parent.block].justify.vote.view + 2 == vote.view) {
      locks[vote.view] = vote.view - 2;
    }
    return "";
  }

  const Cluster& cluster_;
  Votes<Vote, Config> votes_;
  std::unordered_set<std::uint64_t> known_;  // hashes of messages
  std::map<Digest, Block> blocks_;
  std::map<NodeId, Locks> voted_;
};

}  // namespace

void Cluster::watch_views() {
  std::map<std::pair<NodeId, std::uint64_t>, std::uint64_t> views;  // by incarnation
  watch("views never fall", [=, this](const Handled& handled) mutable {
    const NodeId id = handled.at;
    if (!is_correct(id)) return Description();
    const std::uint64_t view = world_.view<View>(id).view;
    const std::uint64_t before = std::exchange(views[{id, world_.incarnation(id)}], view);
    if (view >= before) return Description();
    return describe("replica {} returns from view {} to view {} (7g.2)", id, before, view);
  });
}

void Cluster::watch_votes() {
  watch("replicas follow the rules for votes", VoteChecker(world_, *this));
}

}  // namespace octet::hotstuff::grader
