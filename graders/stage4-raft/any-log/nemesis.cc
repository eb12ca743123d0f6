#include "graders/stage4-raft/any-log/nemesis.h"

#include <algorithm>
#include <memory>

namespace octet::raft::grader {
namespace {

void change_links(World& world, LogCluster& cluster, NodeId id, Random& random) {
  const std::uint64_t how = random.below(8);
  cluster.connect_all();
  for (const NodeId other : cluster.others({id})) {
    if (how == 0 || how == 1) world.cut_one_way(id, other);
    if (how == 1 || how == 2) world.cut_one_way(other, id);
    if (how == 3 && random.below(2) == 0) world.cut_one_way(id, other);
    for (const NodeId to : cluster.servers()) {
      if (how == 4 && random.below(3) == 0) world.cut_one_way(other, to);
    }
  }
  const std::vector<NodeId> pair = {id, one_of(random, cluster.others({id}))};
  if (how == 5) cluster.connect({pair, cluster.others(pair)});
}

/// Lets one thing happen to this server, or nothing.
void inject_fault(World& world, LogCluster& cluster, NodeId id, const NemesisOptions& options,
                  Random& random) {
  const std::uint64_t what = random.below(24);
  if (what < 8) change_links(world, cluster, id, random);
  if (what == 8) world.pause(id);
  if (what == 9) world.jump_clock(id, one_of<Duration>(random, {-1h, 1h}));
  if (what == 10) world.slow_disk(id, one_of<Duration>(random, {500us, 500us, 20ms}));
  if (options.proposals && (what == 11 || what == 12)) cluster.propose(id);
  if (what == 15 || what == 16) {  // both start an election at the same moment
    const NodeId rival = one_of(random, cluster.others({id}));
    world.pause(id).pause(rival).run_for(2 * cluster.election_timeout());
    world.resume(id).resume(rival);
  }
  if (!options.crashes || !cluster.may_crash(id)) return;
  if (cluster.has_disks() && (what == 13 || what == 14))
    world.crash_after_effects(id, random.below(4));
  if (what >= 20) world.crash(id).restart(id);
}

}  // namespace

std::optional<NodeId> wait_for_a_change(World& world, const LogCluster& cluster, Duration within) {
  const auto state = [&](NodeId id) {
    const Status now = world.is_up(id) ? cluster.status(id) : Status();
    return std::tuple(now.role, now.term, now.last_index,
                      world.is_up(id) ? cluster.promise_fingerprint(id) : 0);
  };
  std::map<NodeId, decltype(state({}))> before;
  std::map<NodeId, std::uint64_t> handled;  // a server that has handled nothing has not changed
  for (const NodeId id : cluster.servers()) before[id] = state(id);
  const auto has_changed = [&](NodeId id) {
    const bool is_idle = std::exchange(handled[id], world.handled(id)) == world.handled(id);
    return !(is_idle && world.is_up(id)) && state(id) != before[id];
  };
  std::optional<NodeId> changed;
  const auto check = [&] {
    const auto found = std::ranges::find_if(cluster.servers(), has_changed);
    if (found != cluster.servers().end()) changed = *found;
    return changed.has_value();
  };
  world.run_until(check, within);
  return changed;
}

void inject_network_faults(World& world, Duration timeout, Random& random) {
  const auto message_random = std::make_shared<Random>(world.seed(), "fates");
  const auto one_in = [=](std::uint64_t count) {
    return [=](const Envelope&) { return message_random->below(count) == 0; };
  };
  world.drop(one_in(30));
  const auto rate = one_of<std::uint64_t>(random, {10, 30, 100});
  for (const Duration late :
       {timeout / 8, timeout / 2, timeout * 3 / 2, timeout * 3, timeout * 7}) {
    world.delay(one_in(rate), late).duplicate(one_in(30), late);
  }
}

void run_nemesis(World& world, LogCluster& cluster, Random& random, const NemesisOptions& options) {
  const Duration timeout = cluster.election_timeout();
  for (const NodeId id : cluster.servers()) {
    world.skew_clock(id, random.below(2) ? options.drift_ppm : -options.drift_ppm);
  }
  inject_network_faults(world, timeout, random);
  for (int turn = 0; turn < 80; ++turn) {
    const NodeId id =
        wait_for_a_change(world, cluster, timeout).value_or(one_of(random, cluster.servers()));
    world.run_for(one_of<Duration>(random, {0ms, 1ms, 1ms, 12ms, timeout / 2}));
    // The outputs of a server must be handled before its next incarnation begins.
    for (const NodeId each : cluster.servers()) world.resume(each).run_for(0ms).restart(each);
    world.run_for(0ms);
    inject_fault(world, cluster, id, options, random);
    std::vector<NodeId> targets = cluster.leaders();
    for (const NodeId leader : targets) {
      if (options.proposals && random.below(5) == 0) {
        const auto size = random.below(30);
        cluster.propose_many(leader, 1 + random.below(3), size);
      }
    }
    targets.push_back(id);
    if (options.extra_input) std::ranges::for_each(targets, options.extra_input);
  }
  world.heal();
  cluster.connect_all();
  if (options.crashes) world.run_for(3 * timeout);  // until the last crashes have happened
  for (const NodeId id : cluster.servers()) world.restart(id);
  if (options.proposals) return cluster.expect_agreement();
  cluster.wait_for_stable_leader();
}

}  // namespace octet::raft::grader
