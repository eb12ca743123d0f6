#include <algorithm>

#include "graders/stage3-partitioning/multi-leader/leaders_group.h"

/// Reorders messages to tempt a leader into exposing a write before its dependencies (3d.4), which
/// leaders_checker.h checks after every event.
namespace octet::multi_leader::grader {
namespace {

/// Issues a Set or an Add to `name`, which should be unique.
void write(Group& group, NodeId at, const std::string& name, bool is_set) {
  if (is_set) {
    group.set(at, name);
  } else {
    group.add(at, name);
  }
}

/// Drops messages to leader `id` unless they come from `these`.
void receive_only(World& world, Group& group, NodeId id, const std::vector<NodeId>& these) {
  group.heal();
  world.drop([=](const Envelope& message) {
    return message.to == id && !std::ranges::contains(these, message.from);
  });
}

/// Builds a chain of dependent writes that the last leader misses, and then opens a link for 15 ms
/// so that this leader receives the final write first. Optionally, it then restarts (`crash`) or
/// receives no messages for the duration `alone`.
void write_causal_chain(World& world, Group& group, int round, bool crash, Duration alone = {}) {
  const NodeId last = group.leaders().back();
  const NodeId writer = group[group.size() - 2];
  const std::size_t causes = round % 2 == 0 ? 1 : group.size() - 1;

  // The bits of `round` decide which writes are Sets, so that the rounds mix Sets and Adds.
  receive_only(world, group, last, {});
  for (std::size_t place = 0; place < causes; ++place) {
    const std::string name = "cause " + std::to_string(place) + " of " + std::to_string(round);
    write(group, group[place], name, (round >> (place + 1)) % 2 == 0);
    for (const NodeId id : group.leaders()) {
      if (id != last) group.wait_until_converged(id, group[place]);
    }
  }
  world.run_for(20ms);  // let messages to the last leader be dropped

  receive_only(world, group, last, {writer});
  write(group, writer, "effect of " + std::to_string(round), (round >> 2) % 2 == 0);
  world.run_for(15ms);

  if (crash) {
    world.crash(last);
    world.restart(last);
    world.run_for(15ms);
  }
  if (alone > Duration()) receive_only(world, group, last, {});
  world.run_for(alone);

  group.heal();
  group.expect_agreement();
}

GRADED_TEST(MultiLeader, NoEffectWithoutItsCause, 3,
            "with Config::causal, no leader shows a write before the writes that it depends on" +
                cite("3d.4")) {
  for (const Topology& topology : {line(2), mesh(3), ring(4), mesh(4), line(4)}) {
    simulate(once, [&](World& world) {
      Group group(world, topology, {.causal = true});
      for (int round = 0; round < 8; ++round) {
        write_causal_chain(world, group, round, /*crash=*/round % 3 == 0);
      }
    });
  }
}

GRADED_TEST(MultiLeader, AnEffectWaitsIndefinitely, 1,
            "a write stays hidden until its causes arrive, even if that takes hours" +
                cite("3d.4")) {
  simulate(once, [](World& world) {
    Group group(world, mesh(3), {.causal = true, .sync_interval = 1min});
    for (int round = 0; round < 4; ++round)
      write_causal_chain(world, group, round, /*crash=*/false, /*alone=*/2h);
  });
}

}  // namespace
}  // namespace octet::multi_leader::grader
