#pragma once

#include "graders/dsl/world/cut.h"
#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"

/// A Rogue takes the place of a replica. Each scene has several variations.
namespace octet::pbft::trial {

struct RogueScene {
  NodeId liar;
  NodeId rogue;  // its address
  unsigned variation;
};

/// Each replica is the liar in turn. The primaries of the first two views get more variations.
inline void meet_rogues(void (*play)(World&, Cluster&, RogueScene), unsigned variations) {
  Scenes scenes;
  for (unsigned place = 0; place < 4; ++place) {
    for (unsigned variation = 0; variation < (place < 2 ? 2U : 1U) * variations; ++variation) {
      scenes.emplace_back([=](World& world) {
        Cluster cluster(world, {});
        const NodeId liar = cluster[place];
        const NodeId rogue = cluster.add_rogue(liar, variation, Config().request_timeout / 3);
        play(world.crash(liar), cluster, {liar, rogue, variation});
        cluster.expect_agreement();
      });
    }
  }
  simulate_each(even, scenes);
}

/// The liar hears of requests only from other replicas, which know the true ones.
inline void damage_proposals(World& world, Cluster& cluster, RogueScene scene) {
  grading::cut(world, cluster.clients(), {scene.rogue});
  cluster.pay_all();
  world.run_for(Config().request_timeout + 15ms).heal();
  world.input_bytes(scene.rogue, Rogue::damage);
  cluster.expect_results();
}

/// The replicas prepare requests, and hear each other again just before they leave the view.
inline void damage_next_view(World& world, Cluster& cluster, RogueScene scene) {
  cluster.pay_all();
  world.run_for(35ms).partition({}).run_for(Config().request_timeout - 20ms).heal();
  world.input_bytes(scene.rogue, Rogue::damage);
  cluster.expect_results();
}

/// The replicas leave a view in which nothing is prepared. The liar names other views than the
/// next.
inline void name_other_views(World& world, Cluster& cluster, RogueScene scene) {
  world.isolate(cluster.primary() == scene.liar ? scene.rogue : cluster.primary());
  cluster.pay_all();
  world.run_for(2 * Config().request_timeout + 5ms).heal();
  world.input_bytes(scene.rogue, Rogue::damage_heads);
  cluster.expect_results();
}

/// A replica misses checkpoints, and then hears only the liar.
inline void damage_state(World& world, Cluster& cluster, RogueScene scene) {
  const NodeId late = cluster.without({scene.liar}).back();
  world.isolate(late);
  for (int i = 0; i < 8; ++i) cluster.expect_progress();
  world.heal_one_way(late, scene.rogue).heal_one_way(scene.rogue, late);
  world.input_bytes(scene.rogue, Rogue::damage).run_for(2 * Config().request_timeout).heal();
}

/// The liar stops working in the first view, or at some step on the way to the second one.
inline void repeat_old_messages(World& world, Cluster& cluster, RogueScene scene) {
  cluster.expect_progress();
  if (scene.variation > 0) {
    world.isolate(cluster.primary() == scene.liar ? scene.rogue : cluster.primary());
    cluster.pay_all();
    world.run_for(2 * Config().request_timeout + scene.variation * 10ms + 5ms).heal();
  }
  world.input_bytes(scene.rogue, Rogue::repeat);
}

}  // namespace octet::pbft::trial
