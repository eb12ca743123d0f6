#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/byzantine/votes.h"
#include "graders/stage7-crdt-bft/pbft/pbft_twins.h"

/// Tests with random faults and Byzantine nodes that forge messages.
namespace octet::pbft::grader {
namespace {

/// Hint that we append to liveness failures. If we can't parse a solution's proofs, stalled
/// replicas are the only symptom of an invalid proof.
const Violation bad_proof_hint =
    ". A Byzantine node has sent false checkpoints and votes. Check that a stable checkpoint or a "
    "certificate counts only valid signatures for the same digest, since peers reject any other "
    "proof" +
    cite("7f.6", "7f.3");

/// Initial situation of a run, chosen so that even short runs exercise many message types.
enum class Opening : std::uint8_t { normal_case, view_change, state_transfer, stale_view_change };

/// Brings the cluster into the situation that `opening` names, and launches the first attacks.
void open_run(World& world, Cluster& cluster, Opening opening, Random& random) {
  using enum Opening;
  const Config config = cluster.config(cluster[0]);
  const auto pay_for = [&](Duration time) {
    for (const NodeId client : cluster.clients()) cluster.pay_if_idle(client);
    world.run_for(time);
  };

  // 1. Run a few rounds of requests, which a lagging replica misses.
  const sim::Filter is_periodic = cluster.types_sent_within(config.request_timeout / 2);
  const bool lags = opening == state_transfer || opening == stale_view_change;
  if (lags) world.isolate(cluster[one_in(random, 4) ? 2 : 3]);
  for (auto left = random.below(2) + (opening == state_transfer ? 2 : 1); left > 0; --left) {
    pay_for(80ms);
  }

  if (opening == view_change) {  // interrupt a request partway through one of its phases
    cluster.pay_if_idle(cluster.clients()[0]);
    world.run_for(one_of<Duration>(random, {15ms, 25ms, 35ms, 35ms}));
    world.partition({});
    world.run_for(10ms);
  }

  // 2. Reconnect the replicas, except for the primary if the opening calls for a view change.
  world.heal();
  cluster.let_forgers_rush();
  if (opening == view_change || opening == stale_view_change) {
    world.drop(is_periodic);  // prevents catching up beforehand
    world.isolate(cluster.primary());
    pay_for(config.request_timeout / 2);
  }

  // 3. Attack for long enough that the replicas can time out twice.
  cluster.begin_attacks(random);
  pay_for(2 * config.request_timeout + 50ms);
  world.heal();
  cluster.let_forgers_rush();
}

void run_with_nemesis(World& world, Adversary adversary, const std::vector<Opening>& openings) {
  Random random(world.seed(), "setup");
  Cluster::Setup setup{.replicas = one_in(random, 30) ? 7U : 4U,
                       .clients = one_in(random, 3) ? 3U : 5U};
  setup.common.request_timeout = one_of<Duration>(random, {150ms, 500ms});
  setup.common.checkpoint_interval = one_of<std::uint64_t>(random, {2, 2, 2, 3, 3, 10});
  setup.common.max_batch = one_of<std::size_t>(random, {1, 2, 10, 10});
  setup.liveness_timeouts = 500;  // slow links can make the timeouts back off a long way (7f.7)
  if (adversary != Adversary::twins) setup.stall_hint = bad_proof_hint;
  Cluster cluster(world, setup);

  // Watermarks merely bound memory, so we check them in Pbft.ForgedMessages alone.
  cluster.watch_votes(/*checks_watermarks=*/adversary == Adversary::forgers &&
                      openings.front() == Opening::normal_case);
  cluster.watch_checkpoints();
  cluster.watch_view_changes(/*checks_timers=*/adversary == Adversary::twins);

  const Opening opening = one_of(random, openings);
  grading::Nemesis nemesis =
      cluster.add_adversary(adversary, /*leader=*/opening == Opening::normal_case ? 0 : 1, random);
  nemesis.workload.emplace_back([&](NodeId, Random& draws) {
    if (one_in(draws, 12)) cluster.begin_attacks(draws);
    cluster.pay_if_idle(one_of(draws, cluster.clients()));
  });
  nemesis.phase = [&](NodeId id) { return world.view<ReplicaView>(id).view; };
  nemesis.leaders = [&] { return std::vector{cluster.primary()}; };
  nemesis.expect_progress = [&](const auto&) { cluster.expect_progress(); };

  open_run(world, cluster, opening, random);

  // With forgers, the opening is the main attack, and two thirds of the runs end here.
  if (adversary != Adversary::twins && !one_in(random, 3)) {
    cluster.expect_results();
    return;
  }

  run_nemesis(world, nemesis);
  // Force a view change without the Byzantine nodes, in which the correct replicas rely on their
  // proofs.
  cluster.crash_byzantine_nodes();
  interrupt_primary(world, cluster, 3 * setup.common.request_timeout);
  cluster.expect_results();
  cluster.expect_same_state();
}

GRADED_TEST(Pbft, RandomFaults, 3,
            "replicas execute the same requests despite twins, partitions and message loss, and "
            "any 2f + 1 correct replicas make progress" +
                cite("7f.1", "7f.2", "7f.3", "7f.4", "7f.5", "7f.6", "7f.7")) {
  grading::expect_marks({"a state transfer"});
  simulate({.options = limited, .runs = 100}, run_with_nemesis, Adversary::twins,
           std::vector{Opening::normal_case, Opening::stale_view_change});
}

/// Configures two Byzantine replicas out of seven for a cluster of four, so that one starts a view
/// with just three view changes, none of which reports the executed requests.
void begin_view_without_quorum(World& world, Cluster& cluster) {
  const NodeId lagging = cluster[3];
  const std::vector<NodeId> victims = {cluster[0], cluster[4]};
  std::vector<NodeId> twins;
  for (const NodeId faulty : {cluster[1], cluster[2]}) {
    for (const NodeId fourth : victims) {
      Config own = cluster.config(faulty);
      own.replicas = {fourth, cluster[1], cluster[2], lagging};
      twins.push_back(cluster.add_twin(faulty, own));
    }
  }

  world.cut_off(joined(twins, {lagging, cluster.clients()[0]}));
  cluster.pay_all();
  world.run_until([&] { return world.view<ReplicaView>(lagging).view > 0; }, 2s);

  world.crash(cluster[1]);
  world.crash(cluster[2]);
  world.reconnect(joined(joined(twins, victims), {lagging}));
  world.run_for(200ms);

  for (const NodeId twin : twins) world.crash(twin);
  world.heal();
}

GRADED_TEST(Pbft, ANewViewNeedsAQuorum, 1,
            "a replica enters a view only if 2f + 1 replicas have sent a view change for it" +
                cite("7f.5")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.replicas = 7});
    begin_view_without_quorum(world, cluster);
    cluster.expect_agreement();
  });
}

GRADED_TEST(
    Pbft, ForgedMessages, 3,
    "f replicas cannot do harm by changing any field of their messages and signing them again" +
        cite("7f.1", "7f.2", "7f.3", "7f.4", "7f.5", "7f.6", "7f.7")) {
  grading::expect_marks(
      {"a vote under a Byzantine primary", "two proposals for one sequence number"});
  simulate({.options = fixed_latency, .runs = 200}, run_with_nemesis, Adversary::forgers,
           std::vector{Opening::normal_case, Opening::view_change, Opening::view_change});
}

/// Has `faulty` fabricate a history using sybils and present it to the correct replicas.
void forge_history(World& world, Cluster& cluster, NodeId faulty, int rounds) {
  const std::vector<NodeId> hidden = without_first(cluster.clients(), 3);
  const std::vector<NodeId> sybils = cluster.add_sybils(faulty, cluster.without({faulty}));

  // 1. The sybils execute requests that the correct replicas never see.
  world.crash(faulty);
  world.cut_off(sybils);
  grading::cut(world, hidden, cluster.replicas());
  for (const NodeId client : cluster.clients()) {
    for (const NodeId sybil : sybils) world.heal_one_way(client, sybil);
  }
  for (const NodeId client : hidden) {  // one at a time, to prevent batching
    cluster.pay(client);
    cluster.crash_client(client);
    world.run_for(100ms);
  }

  // 2. Expose the forged checkpoints and proofs while three clients pay `rounds` times.
  world.reconnect(joined(cluster.replicas(), {sybils[0]}));
  world.run_for(1s);
  for (int i = 0; i < rounds; ++i) cluster.expect_progress();

  // 3. Isolate the real and the fake primary to provoke a forged view change.
  world.isolate(cluster[0]);
  world.isolate(sybils[1]);
  cluster.pay_all();
  world.run_for(1500ms);
  for (const NodeId sybil : sybils) world.crash(sybil);
  world.heal();
}

GRADED_TEST(Pbft, ForgedState, 2,
            "a checkpoint counts only if 2f + 1 replicas have signed the same state" +
                cite("7f.5", "7f.6")) {
  for (const std::size_t ahead : {1U, 10U, 22U}) {
    simulate({.options = fixed_latency}, [=](World& world) {
      Cluster cluster(world, {.clients = 3 + ahead, .stall_hint = bad_proof_hint});
      cluster.watch_checkpoints();
      forge_history(world, cluster, cluster[3], /*rounds=*/ahead == 1 ? 4 : 0);
      cluster.expect_agreement();
    });
  }
}

GRADED_TEST(Pbft, ForgedStateOfAKnownCheckpoint, 1,
            "a lagging replica verifies a state even if it already knows that a checkpoint with "
            "this number is stable" +
                cite("7f.6")) {
  simulate({.options = fixed_latency}, [](World& world) {
    constexpr std::size_t hidden_requests = 23;
    Cluster cluster(world, {.clients = 3 + hidden_requests, .stall_hint = bad_proof_hint});
    cluster.watch_checkpoints();
    world.isolate(cluster[2]);

    // The correct replicas execute about as many requests as the sybils will.
    cluster.keep_paying(cluster.clients()[0], 1150ms);

    // From now on, the lagging replica's messages reach only Byzantine nodes.
    world.run_for(2s);
    world.heal();
    world.drop([&](const sim::Envelope& sent) {
      return sent.from == cluster[2] && !cluster.is_byzantine(sent.to);
    });
    cluster.expect_results();

    forge_history(world, cluster, cluster[3], /*rounds=*/0);
    cluster.expect_agreement();
  });
}

GRADED_TEST(
    Pbft, ForgedMessagesWhileLagging, 1,
    "forged messages cannot make a lagging replica contradict the requests that it has missed" +
        cite("7f.5", "7f.6")) {
  grading::expect_marks({"a state transfer"});
  simulate(
      {.options = fixed_latency, .runs = 200}, run_with_nemesis, Adversary::forgers,
      std::vector{Opening::state_transfer, Opening::stale_view_change, Opening::stale_view_change});
}

GRADED_TEST(Pbft, ByzantineClients, 2,
            "a client cannot do harm by altering its requests or by sending replica messages" +
                cite("7f.3", "7f.4", "7f.7")) {
  grading::expect_marks({"a request of a Byzantine node is executed"});
  simulate({.options = fixed_latency, .runs = 130}, run_with_nemesis, Adversary::forgers_and_client,
           std::vector{Opening::normal_case, Opening::view_change});
}

GRADED_TEST(
    Pbft, ThePrimaryChecksRequests, 1,
    "the primary verifies the signature of a request itself, even if there is no backup to do so" +
        cite("7f.2")) {
  simulate({.options = fixed_latency, .runs = 20}, [](World& world) {
    Cluster cluster(world, {.replicas = 1});
    cluster.add_forger(cluster.clients()[0]).begin({.is_thorough = true});
    cluster.pay(cluster.clients()[0]);
    cluster.expect_agreement();
  });
}

/// The primary damages the client's signature differently for each backup, so no copy is prepared.
void corrupt_signatures(World& world, Cluster& cluster, NodeId primary, NodeId client) {
  cluster.watch(
      "the primary corrupts requests", [=, fields = Votes<Signature, Config>(world, cluster),
                                        signature = Bytes()](const Handled& handled) mutable {
        if (handled.at != primary) return Violation();

        if (handled.from == client) {
          const std::vector<Signature> found = fields.find<Signature>(handled.message);
          if (!found.empty()) signature = found.front().bytes;
        }

        for (AnyEffect& effect : handled.effects) {
          const std::size_t at = effect.bytes.find(signature);
          if (effect.kind != AnyEffect::Kind::send || signature.empty() || at == Bytes::npos) {
            continue;
          }
          effect.bytes[at] ^= static_cast<char>(effect.to.value);
        }
        return Violation();
      });
}

GRADED_TEST(Pbft, ACorruptCopyHidesNoRequest, 1,
            "a signed request stays pending even if the primary has proposed a corrupted copy" +
                cite("7f.7")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.clients = 1});
    const NodeId primary = cluster.primary();
    const NodeId client = cluster.clients()[0];
    cluster.add_twin(primary);
    corrupt_signatures(world, cluster, primary, client);

    std::set<NodeId> asked = {primary};
    world.crash(primary);
    const auto observation = world.observe([&](const sim::SentMessage& sent) {
      if (sent.from == client && !cluster.is_byzantine(sent.to)) asked.insert(sent.to);
    });

    cluster.pay(client);
    world.run_for(100ms);
    cluster.crash_byzantine_nodes();
    world.run_until([&] { return asked.size() == 4; }, cluster.liveness_timeout());

    cluster.crash_client(client);
    EXPECT_TRUE(world.run_until([&] { return cluster.executed() > 0; }, cluster.liveness_timeout()))
        << "the backups must execute a signed request that they have all received, but none does; "
           "the old primary had proposed copies with bad signatures"
        << cite("7f.7");
  });
}

GRADED_TEST(Pbft, ARequestWithTheNumberZero, 1,
            "a client cannot cause endless view changes by giving its request the number 0" +
                cite("7f.7")) {
  simulate({.options = fixed_latency}, [](World& world) {
    Cluster cluster(world, {.clients = 2});
    cluster.add_forger(cluster.clients()[0]);
    const Invoke request = {.number = 0, .payment = {.from = "", .to = "all", .amount = 1}};
    world.input(cluster.clients()[0], ClientInput(request));
    world.run_for(75s);

    world.crash(cluster.primary());
    cluster.expect_progress();
  });
}

}  // namespace
}  // namespace octet::pbft::grader
