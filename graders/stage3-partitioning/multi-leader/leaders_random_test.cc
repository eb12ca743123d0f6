
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage3-partitioning/multi-leader/leaders_group.h"
#include "runtime/describe.h"

#include <algorithm>

/// Tests multi-leader replication under random faults.
namespace octet::multi_leader::grader {
namespace {

void write_with_faults(World& world) {
  Random draws(world.seed(), "configuration");
  const auto size = one_of<std::size_t>(draws, {2, 3, 3, 4, 4, 7});
  const Topology topology =
      size < 7 && one_in(draws, 2) ? mesh(size) : random_graph(size, world.seed());
  Group group(
      world, topology,
      {.causal = one_in(draws, 2), .sync_interval = one_of<Duration>(draws, {30ms, 100ms})});

  const std::vector<std::string> keys = {"", "x", std::string("\0\xff", 2)};
  int adds = 0;
  const auto set = [&](NodeId at, Random& random) { group.set(at, one_of(random, keys)); };
  // We move on to a new counter after 50 Adds, since each Add takes one of its 64 bits.
  const auto add = [&](NodeId at, Random&) { group.add(at, std::to_string(++adds / 50)); };

  const auto expect_progress = [&](const std::vector<NodeId>& healthy) {
    if (healthy.size() == size) return;  // a new write could mask a failure to converge
    const std::string key = fmt::format("at {}", world.now().count());
    group.set(healthy.front(), key);
    for (const NodeId id : topology.neighbors(healthy.front())) {
      if (!std::ranges::contains(healthy, id)) continue;
      mark("a write must spread while a leader is away");
      if (world.run_until([&] { return group.view(id).values.contains(key); }, group.bound()))
        continue;
      fail(describe(
               "leader {} must receive its neighbor's latest write, but did not show it in time",
               id) +
           cite("3d.1"));
    }
  };

  // We don't pause individual leaders, because a paused leader can't show a write immediately. The
  // nemesis can still pause all leaders at once (a silence), since no client writes during that
  // time.
  grading::run_nemesis(world, {.nodes = group.leaders(),
                               .timeout = group.config().sync_interval,
                               .turns = one_of<int>(draws, {5, 25}),
                               .faults = grading::all_faults_except({FaultKind::pause}),
                               .has_silences = true,
                               .workload = {set, add},
                               .is_quorum = grading::at_least(size / 2 + 1),
                               .outsiders = grading::Outsiders::partly_connected,
                               .expect_progress = expect_progress});
  group.expect_agreement();
}

void write_drawn_values(World& world) {
  Random draws(world.seed(), "configuration");
  grading::DrawnWorkload drawn(world.seed(), {.age = 400, .burst = 31, .keys = 63, .bytes = 2'000});
  const Topology topology = random_graph(2 + draws.below(3), world.seed());
  Group group(world, topology, {.causal = one_in(draws, 2)});

  int writes = 0;
  const auto write = [&](NodeId at, Random& random) {
    constexpr int max_writes = 900;  // the limit of 3d.7
    if (++writes > max_writes) return;

    // For repeated values, we check only that the leaders converge.
    if (one_in(random, 4)) {
      group.write_unchecked(at, Set{"repeated", drawn.value(random)});
      return;
    }
    if (one_in(random, 4)) {
      group.add(at, std::to_string(writes / 50));
      return;
    }
    const std::string key = drawn.key(random);
    group.set(at, key, drawn.unique_value(random));
  };

  run_nemesis(world,
              {.nodes = group.leaders(),
               .timeout = group.config().sync_interval,
               .turns = 15,
               .faults = grading::all_faults_except({FaultKind::pause}),
               .workload = {write},
               .is_quorum = grading::at_least(group.size() - 1)},
              drawn);

  constexpr int slack = 10;  // other tests judge the speed of catching up
  group.expect_agreement(slack * group.bound());
}

GRADED_TEST(MultiLeader, RandomFaults, 3,
            "after crashes, network partitions and message loss, all leaders converge and each "
            "write has taken effect once" +
                cite("3d.1", "3d.2", "3d.3", "3d.4", "3d.5")) {
  grading::expect_marks({"a write must spread while a leader is away", "a crash undoes a write"});
  simulate({.options = limited, .runs = 150}, write_with_faults);
  simulate({.runs = 40}, write_drawn_values);
}

}  // namespace
}  // namespace octet::multi_leader::grader
