#include <algorithm>
#include <string>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/any-log/nemesis.h"
#include "graders/stage4-raft/cluster.h"

/// Helpers that let a test control which server becomes leader.
namespace octet::raft::grader {

void Cluster::elect(NodeId chosen, const std::vector<NodeId>& voters) {
  constexpr int tries = 10;
  std::vector<std::vector<NodeId>> star;
  for (const NodeId voter : voters) star.push_back({chosen, voter});

  for (int i = 0; i < tries; ++i) {
    for (const NodeId id : others({chosen})) world_.pause(id);
    set_links(star);

    // Let `chosen` time out repeatedly while the voters are paused, so that its term overtakes
    // theirs.
    world_.resume(chosen);
    world_.run_for(10 * config_.election_timeout);

    Term before{};
    for (const NodeId id : voters) before = std::max(before, view(id).term);
    for (const NodeId id : voters) world_.resume(id);

    const auto leads = [&] {
      const View now = view(chosen);
      return now.role == Role::leader && now.term > before;
    };
    if (world_.run_until(leads, 2 * config_.election_timeout)) return;
  }

  // We couldn't get `chosen` elected. These servers are a majority, so we still require them to
  // elect someone, except when one of them has been leader and could have changed the membership.
  std::vector<NodeId> all = voters;
  all.push_back(chosen);
  const auto is_one = [&](const auto& leader) { return std::ranges::contains(all, leader.second); };
  if (agreement_.has_fixed_members() || std::ranges::none_of(figure3_.leaders(), is_one)) {
    connect({all});
    wait_for_leader(all);
  }

  world_.note("the intended server was not elected, so the test switches to random faults");
  world_.heal();
  connect_all();

  using enum grading::FaultKind;
  grading::Nemesis nemesis = nemesis_of(world_, *this);
  nemesis.faults = {partition, loss, delay, duplication};
  // Don't require progress, since servers might be down or not be members.
  nemesis.expect_progress = {};
  run_nemesis(world_, nemesis);
  throw UnexpectedWinner();
}

std::function<void(World&)> steered(std::function<void(World&)> scenario) {
  static int count = 0;
  const std::string end = "steered scenario " + std::to_string(++count) + " reaches its end";
  grading::expect_marks({end});
  return [end, scenario = std::move(scenario)](World& world) {
    try {
      scenario(world);
      grading::mark(end);
    } catch (const UnexpectedWinner&) {
      world.note("the scenario ends early");
    }
  };
}

void elect_despite_a_send_only_leader(World& world, Cluster& cluster) {
  const NodeId send_only = cluster.wait_for_stable_leader();
  const std::vector<NodeId> others = cluster.others({send_only});

  world.isolate(send_only);
  const NodeId next = cluster.wait_for_stable_leader(others);

  for (const NodeId id : others) world.heal_one_way(send_only, id);
  world.crash(next);
  cluster.wait_for_leader(cluster.others({send_only, next}));

  world.heal();
  cluster.wait_for_stable_leader();
}

void elect_despite_a_partial_partition(World& world, Cluster& cluster, const Citation& rule) {
  Random random(world.seed(), "links");
  const NodeId old = cluster.wait_for_committing_leader();
  std::vector<NodeId> majority = cluster.others({old});

  // Together with the leader, the loyal followers are at least one short of a majority.
  grading::shuffle(majority, random);
  majority.resize(cluster.majority());
  const auto loyal = grading::first_of(majority, 1 + random.below(majority.size() - 2));

  cluster.connect({grading::joined({old}, loyal), majority});
  world.run_for(3 * cluster.election_timeout());
  if (cluster.view(old).role == Role::leader) {
    grading::fail(
        describe("{} still leads, although no majority has replied to it for 3 election timeouts",
                 name(old)) +
        rule);
  }

  // Without pre-vote, we isolate the old leader, whose elections could otherwise disrupt the others
  // indefinitely (4a.6).
  if (!cluster.config().pre_vote) cluster.connect({majority});
  cluster.expect_progress(majority);
  cluster.connect_all();
}

}  // namespace octet::raft::grader
