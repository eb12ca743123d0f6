#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage5-membership/swim/swim_group.h"

namespace octet::membership::grader {

void simulate_with_nemesis(std::uint64_t runs, bool lifeguard) {
  using enum grading::FaultKind;
  grading::expect_marks({"a failed member returns", "a member that has left returns"});
  simulate({.options = limited, .runs = runs}, [=](World& world) {
    Random random(world.seed(), "setup");
    SwimConfig config{.relays = random.below(4), .lifeguard = lifeguard};
    config.protocol_period = grading::one_of<Duration>(random, {400ms, 1s, 11s});
    config.ping_timeout = config.protocol_period / 5;
    config.suspicion_periods = grading::one_of<std::uint32_t>(random, {3, 5, 8});

    // The large values give the first or the second member the highest possible id.
    const auto first = grading::one_of<NodeId>(random, {1, 3, 0xffff'ffff - 37, 0xffff'ffff});
    Group group(world, 2 + random.below(5), config, first);
    if (!lifeguard) group.check_verdicts();

    const auto leave_and_return = [&](NodeId at, Random& draws) {
      if (!grading::one_in(draws, 50)) return;
      world.input(at, SwimInput(Leave{}));
      world.run_for(group.periods(draws.below(4)));
      world.crash(at);
      world.restart(at);
    };

    grading::run_nemesis(world,
                         {.nodes = group.ids(),
                          .timeout = group.periods(2),
                          .turns = 25,
                          .faults = grading::all_faults_except({crash_in_handler, slow_disk}),
                          .workload = {leave_and_return}});

    // After the faults, stale suspicions must run out first, and Lifeguard makes those longer.
    const Duration limit = (lifeguard ? 9 : 3) * group.rejoin_time();
    group.expect_convergence(limit, cite("5b.8"));

    const NodeId victim = grading::one_of(random, group.ids());
    world.crash(victim);
    group.expect_failed(victim, limit);
  });
}

}  // namespace octet::membership::grader
