#include "graders/harness/coverage.h"
#include "graders/stage7-crdt-bft/byzantine/votes.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"
#include "runtime/keys/digest.h"

namespace octet::hotstuff::grader {

// These must match the starter's structs for us to recognize them.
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

/// Checks each vote when it reaches its receiver rather than when it is cast, because a crash can
/// prevent a vote from ever being sent.
class VoteChecker {
 public:
  VoteChecker(const World& world, const Cluster& cluster, std::optional<NodeId> ignored)
      : cluster_(cluster), ignored_(ignored), votes_(world, cluster) {}

  Violation operator()(const Handled& handled) {
    if (handled.at == ignored_) return "";
    if (handled.message.empty() || !known_.insert(hash_of(handled.message)).second) return "";

    for (const Block& block : votes_.find<Block>(handled.message)) {
      const bool is_new = blocks_.emplace(digest_of(block), block).second;
      if (!is_new || cluster_.is_byzantine(handled.from) || !is_forged(block.justify)) continue;
      return describe(
                 "in view {}, replica {} proposes a block whose certificate lacks 2f + 1 votes for "
                 "the same view and block{}",
                 block.view, handled.from,
                 votes_.blame(block.justify.vote, block.justify.signatures)) +
             cite("7g.2");
    }

    if (cluster_.is_byzantine(handled.from)) return "";
    for (const Vote& vote : votes_.cast_in(handled.message, handled.from)) {
      const Violation error = check(vote, voted_[handled.from]);
      if (!error.empty()) {
        return describe("in view {}, replica {} votes ", vote.view, handled.from) + error;
      }
    }
    return "";
  }

 private:
  /// Maps each view in which a replica voted to the view that the vote locked, or 0.
  using Locks = std::map<std::uint64_t, std::uint64_t>;

  /// A certificate without signatures is valid only for the start of the chain.
  bool is_forged(const QuorumCertificate& certificate) const {
    const Vote& vote = certificate.vote;
    if (!signs_votes_) return false;
    if (vote.view == 0) return blocks_.contains(vote.block) && blocks_.at(vote.block).view > 0;

    const auto is_valid = [&](const auto& each) {
      return cluster_.keys(cluster_[0]).is_signed(vote, each.first, each.second);
    };
    return std::cmp_less_equal(std::ranges::count_if(certificate.signatures, is_valid),
                               2 * cluster_.max_faulty());
  }

  /// Records the vote in `locks`. Returns a clause that says what is wrong with it, or "".
  Violation check(const Vote& vote, Locks& locks) {
    signs_votes_ = true;
    if (!locks.emplace(vote.view, 0).second) return "for two blocks" + cite("7g.2");

    if (!blocks_.contains(vote.block)) return "";
    const Block& block = blocks_[vote.block];
    if (block.view != vote.view)
      return describe("for a block of view {}", block.view) + cite("7g.2");
    if (is_forged(block.justify)) {
      return "for a block whose certificate lacks 2f + 1 valid signatures" + cite("7g.2");
    }

    const Vote& parent = block.justify.vote;
    if (parent.view + 1 < vote.view) grading::mark("a vote for a block after a gap");
    // None of the replica's earlier votes may have locked a block newer than this one's parent.
    for (auto next = locks.upper_bound(parent.view); next != locks.end() && next->first < vote.view;
         ++next) {
      if (next->second <= parent.view) continue;
      return describe(
                 "for a block with a certificate of view {}, but its vote in view {} has locked "
                 "the block of view {}",
                 parent.view, next->first, next->second) +
             cite("7g.3");
    }

    // A vote for the third of three blocks with consecutive views locks the first (7g.3).
    if (parent.view + 1 == vote.view && blocks_.contains(parent.block) &&
        blocks_[parent.block].justify.vote.view + 2 == vote.view) {
      locks[vote.view] = vote.view - 2;
    }
    return "";
  }

  const Cluster& cluster_;
  std::optional<NodeId> ignored_;
  Votes<Vote, Config> votes_;
  std::unordered_set<std::uint64_t> known_;  // hashes of messages
  std::map<Digest, Block> blocks_;
  std::map<NodeId, Locks> voted_;
  bool signs_votes_ = false;  // whether the solution is known to sign the starter's Vote
};

}  // namespace

void Cluster::watch_views() {
  std::map<std::pair<NodeId, std::uint64_t>, std::uint64_t> views;  // by incarnation
  watch("views never fall", [=, this](const Handled& handled) mutable {
    const NodeId id = handled.at;
    if (!is_correct(id)) return Violation();

    const std::uint64_t view = world_.view<View>(id).view;
    const std::uint64_t before = std::exchange(views[{id, world_.incarnation(id)}], view);
    if (view >= before) return Violation();
    return describe("replica {} goes back from view {} to view {}, but views must never decrease",
                    id, before, view) +
           cite("7g.2");
  });
}

void Cluster::watch_late_votes(NodeId voter, NodeId leader) {
  watch("a replica stops voting after its timeout",
        [=, view = world_.view<View>(voter).view,
         votes = Votes<Vote, Config>(world_, *this)](const Handled& handled) mutable {
          if (handled.at != voter) return Violation();
          for (const Vote& vote : votes.cast_in(handled)) {
            if (handled.from != leader || vote.view != view || vote.block == Digest()) continue;
            return describe(
                       "replica {} must not vote in view {} after timing out in it, but it does; "
                       "late votes can create a lock that the next leader has not heard of",
                       voter, view) +
                   cite("7g.4");
          }
          return Violation();
        });
}

void Cluster::watch_votes(std::optional<NodeId> ignored) {
  watch("replicas follow the rules for votes", VoteChecker(world_, *this, ignored));
}

}  // namespace octet::hotstuff::grader
