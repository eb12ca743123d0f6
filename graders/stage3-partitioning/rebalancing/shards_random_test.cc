#include <fmt/format.h>

#include "graders/harness/further_seeds.h"
#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

/// Tests slot migration under random faults.
namespace octet::rebalancing::grader {
namespace {

Operation random_operation(const std::string& key, Random& random) {
  const std::string value = one_in(random, 8) ? "" : fmt::format("{},", random.below(1'000));
  return one_of<Operation>(random, {Append{key, value}, Append{key, value}, Put{key, value},
                                    Delete{key}, Get{key}, Get{key}});
}

/// Reassigns slots at random, with each server receiving a subset of the maps in arbitrary order.
void move_with_faults(World& world, bool restarts_during_transfers) {
  Random draws(world.seed(), "configuration");
  const auto servers = ids_of_size(one_of<std::size_t>(draws, {2, 2, 3, 3, 4, 7}));
  const auto retry = one_of<Duration>(draws, {50ms, 130ms});
  const std::vector<std::string> keys = {"", "x", "y", std::string("\0k", 2)};

  // Some runs use a single 200 kB slot to exercise chunked transfers.
  const int large_keys =
      one_in(draws, 15) || restarts_during_transfers ? one_of<int>(draws, {5, 40}) : 0;
  const std::string large(200'000 / std::max(large_keys, 1), '.');
  const std::uint32_t slot_count = large_keys > 0 ? 1 : one_of<std::uint32_t>(draws, {1, 2, 5});

  std::vector<SlotMap> maps = {assigned_to(servers, slot_count)};
  ShardCluster cluster(world, servers, maps.front(), retry);
  for (int i = 0; i < large_keys; ++i) cluster.written(9, Put{std::to_string(i), large});
  std::vector<std::size_t> calls;

  const auto call = [&](NodeId, Random& random) {
    const std::uint64_t client = 1 + random.below(4);
    const std::string key = one_of(random, keys);
    if (cluster.is_idle(client))
      calls.push_back(cluster.call(client, random_operation(key, random)));
  };
  const auto call_or_move = [&](NodeId at, Random& random) {
    if (one_in(random, 2)) {
      call(at, random);
      return;
    }

    SlotMap& map = maps.emplace_back(changed(maps.back(), {}));
    for (NodeId& owner : map.owners) {
      if (one_in(random, 2)) owner = one_of(random, servers);
    }
    for (const NodeId id : servers) {
      if (!one_in(random, 3)) cluster.announce(map, {id});
    }
  };

  const auto repeat_a_map = [&](NodeId at, Random& random) {
    cluster.announce(one_of(random, maps), {at});
  };
  const auto repeat_a_call = [&](NodeId at, Random& random) {
    if (!calls.empty()) cluster.resend(one_of(random, calls), at);
  };

  // A server enters a new phase whenever the slots that it holds or serves change.
  const auto phase = [&](NodeId id) {
    std::uint64_t hash = 0;
    for (const auto& [slot, held] : cluster.view(id).held)
      hash = mix(hash + slots::number(slot)) + (held.serves ? 1 : 0);
    return hash;
  };

  grading::run_nemesis(world, {.nodes = servers,
                               .timeout = retry,
                               .turns = large_keys > 0 ? 10 : one_of<int>(draws, {10, 40}),
                               .faults = restarts_during_transfers ? std::set{FaultKind::crash}
                                                                   : grading::all_faults_except(),
                               .workload = {call_or_move, call, repeat_a_map, repeat_a_call},
                               .phase = phase});

  if (!cluster.pending_move(maps.back()).empty()) mark("the faults end during a move");
  cluster.announce_and_settle(maps.back());
  for (const std::size_t each : calls) cluster.wait_until_done(each);

  // The history checks the results of these final reads.
  for (const std::string& key : keys) cluster.found(9, key);
  for (int i = 0; i < large_keys; ++i)
    cluster.expect(9, Get{std::to_string(i)}, Found{large, 1},
                   "a move must lose no key" + cite("3b.1"));
}

GRADED_TEST(
    Shards, RandomFaults, 4,
    "clients get linearizable results while slots move, messages are lost and servers crash" +
        cite("3b.1", "3b.2", "3b.3", "3b.4", "3b.5", "3b.6", "3b.7")) {
  grading::require_further_seeds(2);
  grading::expect_marks(
      {"a server restarts while it gives a slot away", "the faults end during a move"});
  simulate({.options = limited, .runs = 370},
           [](World& world) { move_with_faults(world, /*restarts_during_transfers=*/false); });
  simulate({.options = limited, .runs = 20},
           [](World& world) { move_with_faults(world, /*restarts_during_transfers=*/true); });
}

}  // namespace
}  // namespace octet::rebalancing::grader
