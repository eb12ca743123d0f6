#include "graders/stage4-raft/turmoil.h"

#include <tuple>

#include "graders/stage4-raft/reads/reads.h"
#include "runtime/random.h"

namespace octet::raft::trial {
namespace {

template <class T>
T one_of(Random& random, const std::vector<T>& all) {
  return all[random.below(all.size())];
}

/// Returns the first server that changes within this time.
std::optional<NodeId> wait_for_a_change(World& world, const Cluster& cluster, Duration within) {
  const auto state = [&](NodeId id) {
    const View view = world.is_up(id) ? cluster.view(id) : View();
    return std::tuple(view.role, view.term, view.voted_for, view.log.size());
  };
  std::map<NodeId, decltype(state({}))> before;
  for (const NodeId id : cluster.servers()) before[id] = state(id);
  const auto has_changed = [&](NodeId id) { return state(id) != before[id]; };
  const auto& all = cluster.servers();
  if (!world.run_until([&] { return std::ranges::any_of(all, has_changed); }, within)) return {};
  return *std::ranges::find_if(all, has_changed);
}

void change_links(World& world, Cluster& cluster, NodeId id, Random& random) {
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
void disturb(World& world, Cluster& cluster, NodeId id, bool crashes, Random& random) {
  const std::uint64_t what = random.below(24);
  if (what < 8) change_links(world, cluster, id, random);
  if (what == 8) world.pause(id);
  if (what == 9) world.jump_clock(id, one_of<Duration>(random, {-1h, 1h}));
  if (what == 10) world.slow_disk(id, one_of<Duration>(random, {500us, 500us, 20ms}));
  if (what == 11 || what == 12) cluster.propose(id);
  if (what == 15 || what == 16) {  // both start an election at the same moment
    const NodeId rival = one_of(random, cluster.others({id}));
    world.pause(id).pause(rival).run_for(2 * cluster.config().election_timeout);
    world.resume(id).resume(rival);
  }
  if (crashes && (what == 13 || what == 14)) world.crash_after_effects(id, random.below(4));
  if (crashes && what >= 20) world.crash(id).restart(id);
}

/// Returns the number of leaders.
std::size_t play_turmoil(World& world, const Turmoil& turmoil) {
  Random random(world.seed(), "turmoil");
  Config config = turmoil.config;
  std::tie(config.election_timeout, config.heartbeat_interval) =
      one_of<std::pair<Duration, Duration>>(random,
                                            {{300ms, 100ms}, {230ms, 50ms}, {1'100ms, 290ms}});
  config.max_bytes = one_of<std::size_t>(random, {1, 25, 70, config.max_bytes});
  WatchedCluster cluster(world, one_of<std::size_t>(random, {2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 7}),
                         config);
  Reader reader(world, cluster);
  const Duration timeout = config.election_timeout;
  const std::int64_t drift = config.max_drift_ppm;
  for (const NodeId id : cluster.servers()) world.skew_clock(id, random.below(2) ? drift : -drift);
  Random fates(world.seed(), "fates");
  world.drop([&](const Envelope&) { return fates.below(30) == 0; });
  const auto rate = one_of<std::uint64_t>(random, {10, 30, 100});
  for (const Duration late :
       {timeout / 8, timeout / 2, timeout * 3 / 2, timeout * 3, timeout * 7}) {
    world.delay([&](const Envelope&) { return fates.below(rate) == 0; }, late);
    world.duplicate([&](const Envelope&) { return fates.below(30) == 0; }, late);
  }
  for (int turn = 0; turn < 80; ++turn) {
    const NodeId id =
        wait_for_a_change(world, cluster, timeout).value_or(one_of(random, cluster.servers()));
    world.run_for(one_of<Duration>(random, {0ms, 1ms, 1ms, 12ms, timeout / 2}));
    // The outputs of a server must be heard before its next life begins.
    for (const NodeId each : cluster.servers()) world.resume(each).run_for(0ms).restart(each);
    world.run_for(0ms);
    disturb(world, cluster, id, turmoil.crashes, random);
    std::vector<NodeId> asked = cluster.leaders();
    for (const NodeId leader : asked) {
      if (random.below(5) == 0) cluster.propose_many(leader, 1 + random.below(3), random.below(30));
    }
    asked.push_back(id);
    for (const NodeId at : asked) {
      if (config.reads != Reads::log) reader.read(at);
      if (!turmoil.transfers || random.below(5) > 0) continue;
      world.input(at, Input(Transfer{one_of(random, cluster.servers())}));
    }
  }
  world.heal();
  cluster.connect_all();
  if (turmoil.crashes) world.run_for(3 * timeout);  // until the last crashes have happened
  for (const NodeId id : cluster.servers()) world.restart(id);
  cluster.expect_agreement();
  if (config.reads != Reads::log) reader.expect_read(cluster.servers());
  return cluster.figure3().leaders().size();
}

}  // namespace

void simulate_turmoil(const Turmoil& turmoil) {
  std::size_t leaders = 0;
  simulate({.options = limited, .runs = turmoil.runs},
           [&](World& world) { leaders += play_turmoil(world, turmoil); });
  EXPECT_GT(leaders, 2 * turmoil.runs)
      << "too few leaders were elected for this test to prove much";
}

}  // namespace octet::raft::trial
