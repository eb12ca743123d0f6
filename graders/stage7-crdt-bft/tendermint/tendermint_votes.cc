#include "graders/harness/coverage.h"
#include "graders/stage7-crdt-bft/byzantine/votes.h"
#include "graders/stage7-crdt-bft/tendermint/tendermint_script.h"

namespace octet::tendermint::grader {

// These must match the starter's types for us to recognize them.
enum class Step : std::uint8_t { propose, prevote, precommit };
struct Vote {
  std::uint64_t height = 0;
  std::uint64_t round = 0;
  Step step = Step::propose;
  std::set<std::string> block = {};
  std::uint64_t valid_round = 0;
};

namespace {

class VoteChecker {
 public:
  VoteChecker(const World& world, const Cluster& cluster) : world_(world), cluster_(cluster) {}

  Violation operator()(const Handled& handled) {
    if (cluster_.is_byzantine(handled.at)) return "";
    for (const Vote& vote : votes_.cast_in(handled)) {
      if (vote.round > 2) grading::mark("a vote after two failed rounds");
      if (vote.step == Step::prevote && locks_[{handled.at, vote.height}].round > 0) {
        grading::mark("a locked replica prevotes");
      }

      const Violation error = vote.block.empty() ? "" : check(vote, handled.at);
      if (error.empty()) continue;
      return describe("in round {} of height {}, replica {} ", vote.round, vote.height,
                      handled.at) +
             error;
    }
    return "";
  }

 private:
  /// Records the vote. Returns what is wrong with it, to follow "replica N", or "".
  Violation check(const Vote& vote, NodeId by) {
    if (vote.step == Step::propose) {
      proposals_.emplace(by, vote.height, vote.round, vote.block);
      return "";
    }

    if (!voted_.emplace(by, vote.height, vote.round, vote.step).second) {
      return "votes for two blocks" + cite("7i.2");
    }
    Vote& lock = locks_[{by, vote.height}];

    if (vote.step == Step::precommit) {
      if (lock.round < vote.round) lock = vote;
      return has_prevotes(vote, vote.round, by)
                 ? ""
                 : "precommits a block without 2f + 1 prevotes of this round" + cite("7i.2");
    }

    prevotes_[vote.height].push_back(vote);
    if (lock.block == vote.block || has_prevotes(vote, lock.round, by)) return "";
    if (lock.round > 0 && lock.round < vote.round) {
      return describe(
                 "prevotes for a block other than the one it locked in round {}, without 2f + 1 "
                 "later prevotes",
                 lock.round) +
             cite("7i.3");
    }

    const auto [height, round, leader] = world_.view<View>(by);
    const bool knows_proposals =
        height == vote.height && round == vote.round && !proposals_.empty();
    if (!knows_proposals || leader == by || cluster_.is_byzantine(leader) ||
        proposals_.contains({leader, height, round, vote.block}))
      return "";
    return describe("prevotes for a block that replica {} has not proposed there", leader) +
           cite("7i.2");
  }

  /// Whether replica `at` could know of 2f + 1 prevotes for this block in round `since` or later.
  bool has_prevotes(const Vote& vote, std::uint64_t since, NodeId at) {
    return std::ranges::any_of(prevotes_[vote.height], [&](const Vote& prevote) {
      return prevote.round >= since && prevote.block == vote.block &&
             votes_.has_quorum(prevote, at);
    });
  }

  const World& world_;
  const Cluster& cluster_;
  Votes<Vote, Config> votes_{world_, cluster_};
  std::set<std::tuple<NodeId, std::uint64_t, std::uint64_t, std::set<std::string>>> proposals_;
  std::set<std::tuple<NodeId, std::uint64_t, std::uint64_t, Step>> voted_;
  std::map<std::uint64_t, std::vector<Vote>> prevotes_;     // by height
  std::map<std::pair<NodeId, std::uint64_t>, Vote> locks_;  // by replica and height
};

}  // namespace

void watch_votes(const World& world, Cluster& cluster) {
  cluster.watch("replicas follow the rules for votes", VoteChecker(world, cluster));
}

}  // namespace octet::tendermint::grader
