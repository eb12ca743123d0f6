#include <algorithm>
#include <functional>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/cut.h"
#include "graders/harness/world/guard.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"

/// Tests in which one replica executes a request and the rest have to preserve it through a view
/// change. With `fixed_latency`, a phase takes 10 ms, which puts the COMMITs in flight 5 ms before
/// an execution and the PREPAREs 15 ms before.
namespace octet::pbft::grader {
namespace {

/// How long before an execution the votes of each phase are in flight.
constexpr Duration commits_in_flight = 5ms;
constexpr Duration prepares_in_flight = 15ms;

/// Delivers messages to `one` alone for 50 ms, and then isolates it.
void deliver_only_to(World& world, NodeId one) {
  for (const NodeId from : world.ids()) {
    for (const NodeId to : world.ids()) {
      if (to != one) world.cut_one_way(from, to);
    }
  }
  world.run_for(50ms);
  world.heal();
  world.isolate(one);
}

using Prefix = std::function<void(World&, Cluster&)>;

/// Runs `prefix` and stops `lead_time` before the next request would execute, using a dry run to
/// find that moment.
void run_until_before_commit(World& world, const sim::WorldOptions& options, Cluster& cluster,
                             Duration lead_time, const Prefix& prefix) {
  World dry_run(world.seed(), grading::lenient(options));
  Cluster dry_cluster(dry_run,
                      {.replicas = cluster.replicas().size(), .clients = cluster.clients().size()});
  prefix(dry_run, dry_cluster);
  const std::uint64_t before = dry_cluster.executed();
  dry_run.run_until([&] { return dry_cluster.executed() > before; },
                    dry_cluster.liveness_timeout());

  prefix(world, cluster);
  world.run_for(std::max(Duration(), dry_run.now() - world.now() - lead_time));
}

/// Cuts all links between replicas until they time out, then reconnects all but `one`.
void separate_replicas(World& world, const Cluster& cluster, NodeId one) {
  for (const NodeId id : cluster.replicas()) grading::cut(world, {id}, cluster.without({id}));
  world.run_for(3s);
  world.heal();
  world.isolate(one);
}

/// Lets `one` execute a request that `isolated` never saw. The remaining replicas leave the view
/// before they can resend their votes, which makes their certificates the only record of the
/// decision.
void change_view_after_commit(World& world, Cluster& cluster, NodeId one, NodeId isolated) {
  const NodeId client = cluster.clients()[0];
  run_until_before_commit(world, fixed_latency, cluster, commits_in_flight,
                          [=](World& target_world, Cluster& target_cluster) {
                            target_world.isolate(isolated);
                            target_cluster.pay(client);
                          });
  deliver_only_to(world, one);

  cluster.crash_client(client);
  cluster.pay_all();
  separate_replicas(world, cluster, one);
}

/// Like change_view_after_commit(), but also interrupts the next view, so that certificates have to
/// survive two view changes.
void change_view_twice(World& world, Cluster& cluster, NodeId one, NodeId isolated) {
  run_until_before_commit(world, fixed_latency, cluster, prepares_in_flight,
                          [=](World& target_world, Cluster& target_cluster) {
                            change_view_after_commit(target_world, target_cluster, one, isolated);
                          });
  separate_replicas(world, cluster, one);
}

/// Delays votes beyond the 500 ms timeout, so that replicas leave the view before preparing and
/// must not commit in it. Replica `isolated` knows only a competing request.
void change_view_before_commit(World& world, Cluster& cluster, NodeId one, NodeId isolated) {
  run_until_before_commit(world, fixed_latency, cluster, commits_in_flight,
                          [=](World& target_world, Cluster& target_cluster) {
                            const NodeId other = target_cluster.clients()[1];
                            target_world.isolate(isolated);
                            target_world.isolate(other);
                            target_world.heal_one_way(other, isolated);
                            target_world.delay(every_message, 700ms);
                            target_cluster.pay_all(first_of(target_cluster.clients(), 2));
                          });
  deliver_only_to(world, one);
}

/// Returns a scenario that isolates a replica just after it alone has executed a request. With f =
/// 2 we also isolate the primary, or the rest could finish by resending their votes without
/// changing views.
auto commit_at_one_replica(const Cluster::Setup& setup, Duration lead_time, const Prefix& prefix) {
  return [=](World& world) {
    Cluster cluster(world, setup);
    run_until_before_commit(world, limited, cluster, lead_time, prefix);
    deliver_only_to(world, cluster[2]);

    const NodeId primary = world.view<ReplicaView>(cluster[3]).primary;
    if (cluster.max_faulty() > 1) world.isolate(primary);
    cluster.expect_progress();
    world.heal();
    cluster.expect_agreement();
  };
}

/// Delivers the primary's proposals to four backups but their votes to `one` alone, and then
/// isolates both `one` and the primary.
void propose_to_some(World& world, Cluster& cluster, NodeId one) {
  cluster.expect_progress();
  const NodeId primary = cluster.primary();
  const std::vector<NodeId> isolated = {cluster[3], cluster[4]};

  for (const NodeId from : cluster.replicas()) {
    for (const NodeId to : cluster.replicas()) {
      const bool is_isolated = std::ranges::contains(isolated, to);
      if (to != one && (from != primary || is_isolated)) world.cut_one_way(from, to);
    }
  }

  cluster.pay_all(first_of(cluster.clients(), 4));
  world.run_for(60ms);
  world.heal();
  world.isolate(one);
  world.isolate(primary);
  cluster.pay_all(without_first(cluster.clients(), 4));
}

/// Runs the scenario with each replica isolated in turn, since any could be the next primary.
void isolate_each_replica(void (*change_view)(World&, Cluster&, NodeId, NodeId)) {
  Scenarios scenarios;
  for (std::size_t isolated = 0; isolated < 4; ++isolated) {
    scenarios.emplace_back([=](World& world) {
      Cluster cluster(world, {});
      change_view(world, cluster, cluster[(isolated + 1) % 4], cluster[isolated]);
      cluster.expect_results();
      world.heal();
      cluster.expect_agreement();
    });
  }
  simulate_each(fixed_latency, scenarios);
}

GRADED_TEST(Pbft, CommitsSurviveViewChanges, 3,
            "once any replica has executed a request, the next view orders it at the same index" +
                cite("7f.5")) {
  isolate_each_replica(change_view_after_commit);

  Scenarios scenarios;
  for (const std::size_t size : {4U, 7U}) {
    for (const Duration lead_time : {1ms, 3ms, 5ms}) {
      scenarios.emplace_back(commit_at_one_replica({.replicas = size, .clients = 8}, lead_time,
                                                   [](World&, Cluster& cluster) {
                                                     cluster.expect_progress();
                                                     cluster.pay_all();
                                                   }));
    }
  }
  simulate_each(limited, scenarios);
}

GRADED_TEST(Pbft, CommitsSurviveAFailedView, 1,
            "an executed request keeps its index even if the next view ends without a decision" +
                cite("7f.5")) {
  isolate_each_replica(change_view_twice);
}

GRADED_TEST(Pbft, NoCommitAfterLeavingAView, 1,
            "late votes do not make a replica commit in a view that it has left" + cite("7f.5")) {
  isolate_each_replica(change_view_before_commit);
}

/// Prepares different requests at the same sequence number in two views.
void prepare_in_two_views(World& world, Cluster& cluster, NodeId witness, NodeId isolated) {
  const std::vector<NodeId>& clients = cluster.clients();

  // 1. In the first view, no replica but the witness collects enough votes to prepare.
  world.partition({{cluster[0], clients[0]}, {cluster[1], clients[1]}, {cluster[2]}, {cluster[3]}});
  for (const NodeId id : cluster.without({cluster[1]})) {
    world.heal_one_way(cluster[0], id);
    world.heal_one_way(id, witness);
  }
  cluster.pay_all(first_of(clients, 2));

  // 2. Just after the timeout, delay the witness so that the next view starts without its
  //    certificate and orders the other request, unseen by `isolated`.
  world.run_for(Config().request_timeout + 5ms);
  world.heal();
  world.delay(sent_by(witness), 30ms);
  for (const NodeId id : cluster.without({isolated})) world.cut_one_way(id, isolated);
}

/// Isolates the second primary once it executes the second request and erases a Byzantine replica's
/// state, leaving a single replica that can prove the decision.
void keep_one_certificate(World& world, Cluster& cluster, NodeId witness, NodeId isolated) {
  const NodeId faulty = cluster.without({cluster[1], witness, isolated}).front();
  run_until_before_commit(world, fixed_latency, cluster, commits_in_flight,
                          [=](World& target_world, Cluster& target_cluster) {
                            prepare_in_two_views(target_world, target_cluster, witness, isolated);
                          });
  deliver_only_to(world, cluster[1]);

  cluster.add_twin(faulty);
  world.crash(faulty);
  world.isolate(cluster[1]);
  world.run_for(5s);
  world.heal();
}

/// In each scenario, a replica rejoins with a conflicting certificate from an earlier view.
GRADED_TEST(Pbft, TheLatestCertificateWins, 2,
            "a request keeps its index even if an earlier view prepared a different request there" +
                cite("7f.5")) {
  Scenarios scenarios;
  for (const std::size_t witness : {0U, 2U, 3U}) {
    const std::size_t other = witness == 2 ? 3 : 2;
    for (const std::size_t isolated : {other, witness}) {
      scenarios.emplace_back([=](World& world) {
        Cluster cluster(world, {});
        keep_one_certificate(world, cluster, cluster[witness], cluster[isolated]);
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(fixed_latency, std::exchange(scenarios, {}));

  // With seven replicas, the old certificate is at one of the last two backups.
  for (const std::size_t index : {5U, 6U}) {
    const auto prefix = [=](World& target_world, Cluster& target_cluster) {
      propose_to_some(target_world, target_cluster, target_cluster[index]);
    };
    for (const Duration lead_time : {2ms, 4ms}) {
      scenarios.emplace_back(
          commit_at_one_replica({.replicas = 7, .clients = 8}, lead_time, prefix));
    }
  }
  simulate_each(limited, scenarios);
}

}  // namespace
}  // namespace octet::pbft::grader
