#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/hotstuff/hotstuff_cluster.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

/// Tests in which Byzantine replicas try to stall the cluster or censor a command.
namespace octet::hotstuff::grader {
namespace {

GRADED_TEST(HotStuff, ImpatientReplicas, 1,
            "f replicas that time out far too early cannot depose a correct leader" +
                cite("7g.4")) {
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = fixed_latency}, [=](World& world) {
      Cluster cluster(world, size);
      for (std::size_t i = size - cluster.max_faulty(); i < size; ++i) {
        Config short_timeouts = cluster.config(cluster[i]);
        short_timeouts.view_timeout = short_timeouts.max_view_timeout = latency / 2;
        cluster.add_twin(cluster[i], short_timeouts);
        world.crash(cluster[i]);
      }

      cluster.expect_progress();
    });
  }
}

GRADED_TEST(HotStuff, AStallingReplica, 1,
            "a Byzantine replica cannot prevent progress by repeating old messages" +
                cite("7g.4")) {
  run_stalling_scenarios(part);
}

GRADED_TEST(HotStuff, AFastCensor, 1,
            "a Byzantine leader cannot censor a command by keeping the timeouts short" +
                cite("7g.4")) {
  // Rule 7g.4 promises progress if messages take less than a fifth of max_view_timeout.
  run_censorship_scenarios(part, /*max_delay=*/Config().max_view_timeout / 5);
}

/// Tries to censor a command that only the Byzantine leader's successor knows, by sabotaging that
/// replica's turns. `views_per_turn` is our guess at the solution's turn length.
void cancel_turns(World& world, std::uint64_t views_per_turn) {
  Cluster cluster(world, /*size=*/4);
  const NodeId faulty = cluster.leader();
  const NodeId victim = successor_of(world, cluster, faulty);
  const std::vector<NodeId> others = cluster.without({faulty, victim});
  const std::string command = "censored command";
  const Duration start = world.now();

  // 1. Submit the command at the victim and drop the initial broadcast.
  cluster.add_censor(faulty, command, Slow::messages_with_the_command, /*delay=*/Duration(),
                     /*neglected=*/{});
  world.drop([&world, victim, start](const sim::Envelope& sent) {
    return sent.from == victim && world.now() < start + latency;
  });
  cluster.submit(victim, command);

  // 2. Send the last block of each Byzantine turn to the victim alone, which will then enter its
  //    own turn without a certificate.
  bool is_withholding = false;
  while (!cluster.has_committed(command) && world.failure().empty()) {
    if (world.now() > start + cluster.liveness_timeout()) {
      grading::fail(
          describe("replica {} must commit {} within {}, although Byzantine replica {} makes its "
                   "turns fail; does it resend a command whose first broadcast was lost?",
                   victim, quote(command), codec::duration_text(cluster.liveness_timeout()),
                   faulty) +
          cite("7g.4").as_timeout());
    }

    const View seen = world.view<View>(victim);
    world.run_for(latency / 2);  // let the previous block reach all replicas
    if (!is_withholding && seen.leader == faulty && (seen.view + 1) % views_per_turn == 0) {
      for (const NodeId id : others) world.cut_one_way(faulty, id);
      is_withholding = true;
    } else if (seen.leader != faulty && seen.leader != victim) {
      for (const NodeId id : others) world.heal_one_way(faulty, id);
      is_withholding = false;
    }
  }
}

GRADED_TEST(HotStuff, CanceledTurns, 1,
            "a Byzantine leader cannot censor a command by canceling its successor's turns" +
                cite("7g.4")) {
  for (const std::uint64_t views : {8U, 4U}) {
    simulate({.options = fixed_latency}, [=](World& world) { cancel_turns(world, views); });
  }
}

}  // namespace
}  // namespace octet::hotstuff::grader
