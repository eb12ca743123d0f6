#include "graders/stage4-raft/paxos/paxos_cluster.h"

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::paxos::grader {
namespace {

constexpr Index only_slot{1};

multi_paxos::View with_one_slot(const View& view) {
  multi_paxos::View general{.status = {}, .promised = view.promised};
  if (view.vote) general.votes = {{only_slot, view.vote->ballot, {{}, view.vote->value}}};
  return general;
}

}  // namespace

Config config_of(std::size_t acceptors) {
  return {.proposers = {70, 64, 88}, .acceptors = servers_of_size(acceptors), .learners = {51, 95}};
}

PaxosCluster::PaxosCluster(World& world, std::size_t acceptors, Duration retry_timeout)
    : world_(world),
      config_(config_of(acceptors)),
      acceptors_(world, config_.acceptors,
                 {.promises = cite("4i.1"), .safe_values = cite("4i.2")}) {
  config_.retry_timeout = retry_timeout;
  world.always("each step follows the rules", [this] { return violation_; });
  for (const NodeId id : config_.proposers)
    world.add(id, [this] { return watched(grading::audited<make_proposer>(config_)); });
  for (const NodeId id : config_.acceptors) world.add(id, [this] { return watched_acceptor(); });
  for (const NodeId id : config_.learners) {
    world.add(id, [this] { return watched(grading::audited<make_learner>(config_)); });
    world.listen<Output>(
        id, [this, id](const Output& output) { on_output(id, std::get<Chosen>(output)); });
  }
}

std::unique_ptr<AnyNode> PaxosCluster::watched(std::unique_ptr<AnyNode> proposer_or_learner) {
  const auto observe = [this](const AnyStep& step) {
    causality_.receive(step);
    causality_.send(step, Ballot{0});
  };
  return std::make_unique<WatchedNode<NoView>>(std::move(proposer_or_learner), observe);
}

std::unique_ptr<AnyNode> PaxosCluster::watched_acceptor() {
  const auto observe = [this](const StepOf<View>& step) {
    causality_.receive(step);
    if (violation_.empty()) violation_ = check_step(step);
    causality_.send(step, step.view.promised);
  };
  return std::make_unique<WatchedNode<View>>(grading::audited<make_acceptor, View>(config_),
                                             observe);
}

Violation PaxosCluster::check_step(const StepOf<View>& step) {
  const bool starts = step.cause == AnyStep::Cause::start;
  Violation violation = acceptors_.observe(step.id, with_one_slot(step.view), starts);
  if (!violation.empty() || !step.view.vote) return violation;

  const auto& [ballot, value] = *step.view.vote;
  if (starts) grading::mark("an acceptor restarts with a vote");
  const auto [last_ballot, last] = std::exchange(last_votes_[step.id], *step.view.vote);
  if (!last.empty() && last != value) grading::mark("an acceptor votes for another value");

  const auto send = std::ranges::find(step.effects, AnyEffect::Kind::send, &AnyEffect::kind);
  if (!starts && ballot != last_ballot && send < std::ranges::find_if(step.effects, is_write)) {
    return describe("{} reveals its vote in ballot {} before persisting it", name(step.id),
                    number(ballot)) +
           cite("4i.1");
  }
  if (!proposed_.contains(value)) {
    return describe("{} votes for {}, which nobody has proposed", name(step.id), in_quotes(value)) +
           cite("4i.3");
  }

  const std::size_t promises = causality_.have_joined(step.id, ballot);
  if (ballot <= Ballot{1} || promises >= config_.majority()) return "";
  return describe(
             "{} votes in ballot {}, but the proposer can only know that {} of {} acceptors have "
             "persisted a promise for it",
             name(step.id), number(ballot), promises, config_.acceptors.size()) +
         cite("4i.2");
}

void PaxosCluster::propose(NodeId proposer) {
  propose(proposer, fmt::format("value {}", proposed_.size() + 1));
}

void PaxosCluster::propose(NodeId proposer, const std::string& value) {
  proposed_.insert(value);
  world_.input(proposer, Input(Propose{value}));
}

void PaxosCluster::on_output(NodeId learner, const Chosen& chosen) {
  if (!acceptors_.is_chosen(only_slot, chosen.value)) {
    world_.fail("learners report chosen values",
                describe("learner {} reports {}, but no majority has voted for it in one ballot",
                         learner, in_quotes(chosen.value)) +
                    cite("4i.4"));
  }

  const bool is_repeated = has_learned(learner);
  learned_in_[learner] = world_.incarnation(learner);
  if (is_repeated) {
    world_.fail("learners report once",
                describe("learner {} reports a value for the second time", learner) + cite("4i.4"));
  }
}

void PaxosCluster::wait_until_learned(Duration within) {
  const auto has_not = [this](NodeId id) { return !has_learned(id); };
  if (world_.run_until([&] { return std::ranges::none_of(config_.learners, has_not); }, within)) {
    return;
  }
  grading::fail(describe("expected learner {} to report a value, because a proposer reaches a "
                         "majority of the acceptors; it has reported none within {}",
                         *std::ranges::find_if(config_.learners, has_not),
                         codec::duration_text(within)) +
                cite("4i.5"));
}

void PaxosCluster::expect_a_choice(NodeId proposer) {
  const NodeId learner = config_.learners.front();
  world_.run_for(0ms);  // handles the events that are already due
  world_.crash(learner);
  world_.restart(learner);
  propose(proposer);

  // Propose again if necessary. The first proposal might only finish a ballot in progress, some of
  // whose votes the learners have missed.
  const auto have_all = [&] {
    return has_learned(learner) && has_learned(config_.learners.back());
  };
  if (!world_.run_until(have_all, bound())) propose(proposer);
  wait_until_learned(bound());
}

}  // namespace octet::paxos::grader
