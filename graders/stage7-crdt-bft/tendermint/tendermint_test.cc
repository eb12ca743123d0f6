// Part 7i: replicas agree on one block after the other, in rounds. The first tests have honest
// replicas, then liars and faults. The next ones build rounds in which a careless replica would
// forget its lock. ../chain_cluster.h has the replicas and checks their chains.

#include <algorithm>
#include <cstddef>

#include "graders/dsl/graded_test.h"
#include "graders/stage7-crdt-bft/chain_cluster.h"

namespace octet::tendermint::trial {
namespace {

using namespace chain;

const Part part = {.id = "7i", .make_replica = make_replica};

GRADED_TEST(Tendermint, AllCommitTheSame, 1,
            "all replicas commit each command once, in the same order (7i.1, 7i.4)") {
  for (const std::size_t size : {1U, 4U, 7U}) {
    simulate({.options = limited}, [=](World& world) {
      Cluster cluster(world, part, size);
      cluster.submit(cluster[0]);
      cluster.expect_agreement();
      cluster.expect_steady_progress();
    });
  }
}

GRADED_TEST(Tendermint, LiarsAndFaults, 1,
            "liars do not divide the others, even if messages are damaged and lost, and replicas "
            "pause (7i.1, 7i.2)") {
  const sim::Storm storm{.nodes = {30, 17, 9, 22, 101},
                         .begin = 3s,
                         .end = 8s,
                         .longest = 1s,
                         .pauses = 2,
                         .cuts = 6,
                         .partitions = 4,
                         .drifts = 2};
  const sim::WorldOptions rough{
      .network = {.loss = 5'000, .duplication = 50'000, .long_delay = 10'000, .longest_delay = 2s},
      .max_events = 1'000'000};
  for (const std::size_t size : {4U, 7U}) {
    simulate({.options = rough, .storm = storm, .runs = 3}, [&](World& world) {
      Cluster cluster(world, part, size);
      cluster.divide();
      world.corrupt([&](const sim::Envelope& message) {  // each may bring an invented command
        return message.from == NodeId(101) && world.now() < storm.begin + 200ms;
      });
      while (world.now() < storm.end && world.failure().empty()) {
        for (const NodeId id : world.ids()) cluster.submit(id);
        world.run_for(500ms);
      }
      world.run_for(2s).heal();
      cluster.expect_progress();
    });
  }
}

/// From now on, only `one` of these nodes hears the others.
void let_one_hear(World& world, const std::vector<NodeId>& these, NodeId one) {
  for (const NodeId deaf : these) {
    for (const NodeId other : these) {
      if (deaf != one && deaf != other) world.cut_one_way(other, deaf);
    }
  }
}

/// One replica commits a block, and the others have only helped with that. Meanwhile the liar plays
/// all replicas except this one for itself. What it says there also reaches the others.
void propose_from_elsewhere(World& world, Cluster& cluster, NodeId one, NodeId liar,
                            Duration when) {
  const std::vector<NodeId> others = cluster.without({one, liar});
  const NodeId actor = cluster.add_actor(liar, liar);
  std::vector<NodeId> actors = {actor};
  for (const NodeId id : others) actors.push_back(cluster.add_actor(liar, id));
  world.partition({actors, {actor, others[0], others[1]}, cluster.without({liar})});
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(when);
  let_one_hear(world, cluster.replicas(), one);
  world.run_for(2 * latency).isolate(one);
  world.heal_one_way(others[0], others[1]).heal_one_way(others[1], others[0]);
  world.run_for(1s);
  for (const NodeId id : actors) world.crash(id);
  world.heal();
}

/// One replica commits a block, as above. The liar plays all replicas for itself. There only the
/// liar hears 2f + 1 prevotes for another block, because one actor misses the proposal. In a later
/// round it proposes this block again, and the correct replicas hear that.
void invent_prevotes(World& world, Cluster& cluster, NodeId one, NodeId liar) {
  const NodeId actor = cluster.add_actor(liar, liar);
  const NodeId late = cluster.add_actor(liar, one);
  const std::vector<NodeId> others = cluster.without({one, liar});
  const std::vector<NodeId> actors = {actor, late, cluster.add_actor(liar, others[0]),
                                      cluster.add_actor(liar, others[1])};
  world.crash(liar).partition({actors, cluster.replicas()});
  for (const NodeId id : actors) world.cut_one_way(actor, id).cut_one_way(id, late);
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(5 * latency / 2);
  let_one_hear(world, cluster.replicas(), one);
  world.run_for(2 * latency).isolate(one);
  world.heal_one_way(others[0], others[1]).heal_one_way(others[1], others[0]);
  world.run_for(6 * latency);
  world.heal_one_way(actors[2], late).heal_one_way(actors[3], late);
  world.run_for(15 * latency);
  for (const NodeId id : world.ids()) {
    if (id != one) world.heal_one_way(actor, id);
  }
  world.run_for(1s);
  for (const NodeId id : actors) world.crash(id);
  world.heal();
}

GRADED_TEST(Tendermint, OnlyOneHasCommitted, 1,
            "a replica that has helped to commit a block votes for no other one (7i.3)") {
  for (std::size_t one = 0; one < 4; ++one) {
    for (std::size_t liar = 0; liar < 4; ++liar) {
      if (liar == one) continue;
      for (Duration when = latency / 2; when < 5 * latency; when += latency) {
        simulate({.options = even}, [=](World& world) {
          Cluster cluster(world, part, 4);
          propose_from_elsewhere(world, cluster, cluster[one], cluster[liar], when);
          cluster.expect_progress();
        });
      }
      simulate({.options = even}, [=](World& world) {
        Cluster cluster(world, part, 4);
        invent_prevotes(world, cluster, cluster[one], cluster[liar]);
        cluster.expect_progress();
      });
    }
  }
}

/// Only the first replica sees the votes for a block, and only the second one those for a later
/// block. The last one is a liar, which has voted for the first block, but its twin has not. Then
/// it falls silent, so the others need each other.
void lock_different_blocks(World& world, Cluster& cluster, const std::vector<NodeId>& replicas,
                           Duration when) {
  const NodeId liar = replicas[3];
  const NodeId twin = cluster.add_twin(liar);
  world.isolate(replicas[2]).isolate(twin);
  for (const NodeId id : world.ids()) cluster.submit(id);
  world.run_for(3 * latency / 2);
  let_one_hear(world, world.ids(), replicas[0]);
  world.run_for(latency).heal().isolate(replicas[0]).isolate(liar);
  world.run_for(when);
  let_one_hear(world, world.ids(), replicas[1]);
  world.run_for(latency).crash(liar).crash(twin).heal();
}

void listen(World& world, NodeId listener, const std::vector<NodeId>& speakers) {
  for (const NodeId id : speakers) world.heal_one_way(id, listener);
}

/// Adds an actor of the liar that is rounds ahead. So two replicas that hear it wait for no third
/// one, but they never have 2f + 1 equal votes.
NodeId run_ahead(World& world, Cluster& cluster, NodeId liar) {
  const std::vector<NodeId> others = cluster.without({liar});
  const std::vector<NodeId> actors = {cluster.add_actor(liar, liar),
                                      cluster.add_actor(liar, others[0]),
                                      cluster.add_actor(liar, others[1])};
  world.partition({actors}).delay(any_message, 600ms);
  for (const NodeId id : actors) cluster.submit(id);
  world.run_for(10s - 1ms);  // so it repeats its vote next
  world.crash(actors[1]).crash(actors[2]).heal();
  return actors[0];
}

/// These replicas propose in turn, and the last one is a liar. In each round, two replicas prevote,
/// and only those that listen to both precommit. So the first block has three precommits in rounds
/// 1 and 3 together. The block of round 2 is committed in round 4.
void precommit_in_two_rounds(World& world, Cluster& cluster, const std::vector<NodeId>& replicas) {
  const NodeId first = replicas[0];
  const NodeId second = replicas[1];
  const NodeId third = replicas[2];
  const NodeId liar = replicas[3];
  const NodeId twin = cluster.add_twin(liar);
  const NodeId ahead = run_ahead(world, cluster, liar);
  world.partition({{first, second}});
  for (const NodeId id : {first, second, third}) listen(world, id, {ahead});
  listen(world, third, {first, second});
  listen(world, liar, {first, third});
  cluster.submit(first);
  world.run_for(50ms).isolate(liar).run_for(200ms);  // round 2 has begun
  listen(world, twin, {first, second});
  world.run_for(300ms).heal().partition({{first, third}});  // round 3 begins soon
  for (const NodeId id : {second, twin}) listen(world, id, {first, third});
  world.run_for(200ms);
  listen(world, second, {liar});  // which repeats the precommits of round 1
  for (const NodeId id : {first, third}) listen(world, id, {twin});
  world.run_for(1s).crash(liar).crash(twin).crash(ahead).heal();
}

/// All replicas, beginning with this one.
std::vector<NodeId> rotated(const Cluster& cluster, std::size_t first) {
  std::vector<NodeId> replicas = cluster.replicas();
  std::ranges::rotate(replicas, replicas.begin() + static_cast<std::ptrdiff_t>(first));
  return replicas;
}

GRADED_TEST(Tendermint, DifferentLocks, 1,
            "replicas agree again after each has seen the votes for another block (7i.2, 7i.4)") {
  for (std::size_t first = 0; first < 4; ++first) {
    for (Duration when = 250ms; when < 330ms; when += latency / 2) {
      simulate({.options = even}, [=](World& world) {
        Cluster cluster(world, part, 4);
        lock_different_blocks(world, cluster, rotated(cluster, first), when);
        cluster.expect_progress();
      });
    }
    simulate({.options = even}, [=](World& world) {
      Cluster cluster(world, part, 4);
      precommit_in_two_rounds(world, cluster, rotated(cluster, first));
      cluster.expect_progress();
    });
  }
}

GRADED_TEST(Tendermint, ASlowNetwork, 1,
            "replicas wait longer in later rounds, and join others that are rounds ahead (7i.4)") {
  simulate({.options = even}, [=](World& world) {
    Cluster cluster(world, part, 4);
    world.delay(any_message, 290ms);
    cluster.expect_progress();
  });
  for (std::size_t late = 0; late < 4; ++late) {
    simulate({.options = even}, [=](World& world) {
      Cluster cluster(world, part, 4, 400ms);
      world.isolate(cluster[late]).delay(any_message, 2s);  // longer than every time-out
      cluster.submit_to_all();
      world.run_for(150s).crash(cluster[(late + 1) % 4]).heal();
      cluster.expect_progress();
    });
  }
}

}  // namespace
}  // namespace octet::tendermint::trial
