#include "graders/harness/coverage.h"
#include "graders/stage7-crdt-bft/byzantine/votes.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "runtime/keys/digest.h"

namespace octet::pbft::grader {

// These must match the starter's types for us to recognize them.
enum class Phase : std::uint8_t { prepare, commit };
struct Vote {
  Phase phase = Phase::prepare;
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Digest batch;
};

namespace {

// These match the reference solution's structs. If a solution uses other ones, we don't check its
// checkpoints.
struct Checkpoint {
  std::uint64_t sequence = 0;
  Digest state;
};
struct StableCheckpoint {
  Checkpoint checkpoint;
  std::map<NodeId, Signature> signatures;
};

class VoteChecker {
 public:
  VoteChecker(World& world, const Cluster& cluster, bool checks_watermarks)
      : world_(world), cluster_(cluster), checks_watermarks_(checks_watermarks) {}

  Violation operator()(const Handled& handled) {
    const NodeId at = handled.at;
    if (cluster_.is_byzantine(at)) return "";

    for (const Vote& vote : votes_.cast_in(handled)) {
      if (vote.phase > Phase::commit) continue;
      const Violation error = check(vote, at);
      if (error.empty()) continue;
      return describe("replica {} votes for sequence number {} in view {}, ", at, vote.sequence,
                      vote.view) +
             error;
    }

    for (const AnyEffect& effect : handled.effects) {
      if (effect.kind != AnyEffect::Kind::emit || !has_commits_) continue;
      ReplicaOutput output;
      decode(effect.bytes, output);
      const Executed& request = std::get<Executed>(output);
      if (request.index <= cluster_.executed() || may_be_committed(request, at)) continue;
      return describe(
                 "replica {} is the first to execute request {} of client {}, but it has not seen "
                 "2f + 1 commit votes for it",
                 at, request.number, request.client.value) +
             cite("7f.3");
    }
    return "";
  }

 private:
  struct Proposal {
    Vote commit;
    Duration since;
    std::set<NodeId> voters = {};
    std::set<NodeId> committers = {};
  };

  /// Records the vote. Returns a clause that says what is wrong with it, or "".
  Violation check(const Vote& vote, NodeId by) {
    constexpr std::uint64_t far_ahead = 1'000'000;  // the example in 7f.6
    if (checks_watermarks_ && vote.sequence >= far_ahead) {
      return "which is far beyond its checkpoint" + cite("7f.6");
    }

    const ReplicaView view = world_.view<ReplicaView>(by);
    if (cluster_.is_byzantine(view.primary)) grading::mark("a vote under a Byzantine primary");
    bool& has_correct_primary = has_correct_primary_.try_emplace(view.view, true).first->second;
    if (cluster_.is_byzantine(view.primary)) has_correct_primary = false;

    auto& proposals = proposals_[vote.sequence];
    for (const auto& [key, other] : proposals) {
      const auto& [its_view, batch] = key;
      if (batch == vote.batch) continue;
      grading::mark("two proposals for one sequence number");

      if (its_view < vote.view && other.committers.size() > cluster_.max_faulty()) {
        return describe(
                   "but f + 1 correct replicas have voted to commit another proposal there in view "
                   "{}",
                   its_view) +
               cite("7f.5");
      }

      if (its_view != vote.view) continue;
      if (vote.phase == Phase::commit && !other.committers.empty()) {
        return "and a correct replica has voted to commit another proposal there" + cite("7f.3");
      }
      if (vote.phase == Phase::prepare && other.voters.contains(by)) {
        return "where it has voted for another proposal" + cite("7f.3");
      }
      if (has_correct_primary_[vote.view]) {
        return "where a correct replica has voted for another proposal, although the view's "
               "primary is correct and proposes only once" +
               cite("7f.2");
      }
    }

    const Vote commit{
        .phase = Phase::commit, .view = vote.view, .sequence = vote.sequence, .batch = vote.batch};
    const Proposal first{.commit = commit, .since = world_.now()};
    Proposal& proposal = proposals.try_emplace({vote.view, vote.batch}, first).first->second;
    (vote.phase == Phase::commit ? proposal.committers : proposal.voters).insert(by);
    has_commits_ = has_commits_ || vote.phase == Phase::commit;
    return "";
  }

  /// Whether `at` could have seen a commit quorum for the request. Digests are opaque, so we accept
  /// any batch first voted on after the request was invoked.
  bool may_be_committed(const Executed& request, NodeId at) {
    for (auto next = proposals_.rbegin(); next != proposals_.rend(); ++next) {
      for (const auto& [key, proposal] : next->second) {
        if (proposal.since >= cluster_.invoked_at(request) &&
            votes_.has_quorum(proposal.commit, at))
          return true;
      }
    }
    return false;
  }

  World& world_;
  const Cluster& cluster_;
  bool checks_watermarks_;
  Votes<Vote, Config> votes_{world_, cluster_};
  /// What correct replicas have voted for: by sequence number, then by view and digest.
  std::map<std::uint64_t, std::map<std::pair<std::uint64_t, Digest>, Proposal>> proposals_;
  std::map<std::uint64_t, bool> has_correct_primary_;  // by view
  bool has_commits_ = false;
};

}  // namespace

void Cluster::watch_votes(bool checks_watermarks) {
  watch("replicas follow the rules for votes", VoteChecker(world_, *this, checks_watermarks));
}

void Cluster::watch_checkpoints() {
  watch("a stable checkpoint has a valid proof", [this, fields = Votes<Vote, Config>(world_, *this),
                                                  known = std::set<std::uint64_t>()](
                                                     const Handled& handled) mutable {
    if (is_byzantine(handled.at) || !handled.message.empty()) {
      return Violation();  // checking timer handlers is enough
    }

    for (const AnyEffect& effect : handled.effects) {
      if (effect.kind != AnyEffect::Kind::send || !known.insert(hash_of(effect.bytes)).second) {
        continue;
      }
      for (const StableCheckpoint& stable : fields.find<StableCheckpoint>(effect.bytes)) {
        std::size_t valid = 0;
        for (const auto& [id, signature] : stable.signatures) {
          valid += keys(handled.at).is_signed(stable.checkpoint, id, signature) ? 1 : 0;
        }

        // If none is valid, the solution signs something else. If all are, the proof isn't mixed.
        if (valid == 0 || valid > 2 * max_faulty() || valid == stable.signatures.size()) continue;
        return describe(
                   "replica {} treats checkpoint {} as stable, which takes 2f + 1 signatures for "
                   "the same number and state, but its proof has only {}{}",
                   handled.at, stable.checkpoint.sequence, valid,
                   fields.blame(stable.checkpoint, stable.signatures)) +
               cite("7f.6");
      }
    }
    return Violation();
  });
}

void Cluster::watch_batches() {
  const std::size_t max_batch = config(replicas()[0]).max_batch;
  watch("batches are limited", [=, this, votes = Votes<Vote, Config>(world_, *this),
                                used = std::set<std::uint64_t>()](const Handled& handled) mutable {
    for (const Vote& vote : votes.cast_in(handled)) used.insert(vote.sequence);
    if (used.empty() || executed() <= used.size() * max_batch) return Violation();
    return describe("replicas execute {} requests under {} sequence numbers, but max_batch is {}",
                    executed(), used.size(), max_batch) +
           cite("7f.6");
  });
}

}  // namespace octet::pbft::grader
