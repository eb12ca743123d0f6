#include "graders/stage5-membership/shards/scenarios.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "testing/node_lists.h"

namespace octet::shards::grader {
namespace {

using grading::one_in;
using grading::one_of;

void call_unless_busy(Store& store, const Operation& operation, Random& random) {
  const auto client = one_of<NodeId>(random, {alice, bob, carol});
  constexpr std::size_t max_open_calls = 10;  // as 5i.4 promises
  if (store.calls().open().size() < max_open_calls) store.call(client, operation);
}

Change random_change(const Store& store, Random& random) {
  std::vector<Group> groups;
  for (const auto& group : store.config().groups) groups.push_back(group.first);
  grading::shuffle(groups, random);
  groups.resize(1 + random.below(groups.size()));
  const Shard shard{static_cast<std::uint32_t>(random.below(store.map().owners.size()))};
  return one_in(random, 3) ? Change(Move{shard, groups[0]})
                           : SetGroups{{groups.begin(), groups.end()}};
}

}  // namespace

void at_each_step(int steps, const Layout& layout,
                  const std::function<void(Store&, const std::function<void()>&)>& run_scenario) {
  for (int step = 0; step < steps; ++step) {
    simulate({}, [&](World& world) {
      Store store(world, layout);
      run_scenario(store, [&] {
        const std::uint64_t last = store.ownership().steps() + static_cast<std::uint64_t>(step);
        world.run_until([&] { return store.ownership().steps() >= last; }, 1s);
      });
    });
  }
}

void drop_replies_to(World& world, NodeId client) {
  world.drop([client](const Envelope& message) { return message.to == client; });
}

void replay_after(World& world, Duration delay) {
  world.duplicate(crosses_groups, delay);
}

void schedule_calls(Store& store, Duration interval, Duration time,
                    std::function<Operation(grading::Random&)> generate) {
  World& world = store.world();
  const auto next = std::make_shared<std::function<void()>>(
      [&store, generate = std::move(generate),
       random = grading::Random(world.seed(), "calls")]() mutable {
        call_unless_busy(store, generate(random), random);
      });
  for (Duration after{}; after < time; after += interval) {
    world.at(world.now() + after, [next] { (*next)(); });
  }
}

void schedule_map_changes(Store& store, Duration interval, Duration time) {
  World& world = store.world();
  grading::Random random(world.seed(), "changes");
  for (Duration after = interval / 2; after < time; after += interval) {
    const Change change = random_change(store, random);
    world.at(world.now() + after, [&store, change] { store.call(admin, change); });
  }
}

void with_random_layouts(std::uint64_t runs, const std::function<void(Store&)>& run_scenario) {
  grading::expect_marks({"a shard returns to a group", "a shard arrives during a call"});
  simulate({.runs = runs}, [&](World& world) {
    Random random(world.seed(), "layout");
    // This request timeout outlasts even the longest silence that the nemesis injects.
    Layout layout{.owners = {three, one}, .request_timeout = 2'000h};
    for (auto left = random.below(4); left > 0; --left)
      layout.owners.push_back(one_of<Group>(random, {one, three, four}));
    layout.snapshot_interval = one_of<std::uint64_t>(random, {2, 4, 20, 10'000});
    Store store(world, layout);
    run_scenario(store);
  });
}

grading::Nemesis nemesis_of(Store& store) {
  grading::Nemesis nemesis{.nodes = all_servers(store.config()),
                           .timeout = store.config().raft.election_timeout,
                           .turns = 10,
                           .clients = {admin, alice, bob, carol},
                           .groups = {controllers}};

  for (const auto& [group, servers] : store.config().groups) nemesis.groups.push_back(servers);
  nemesis.leaders = [&store, groups = nemesis.groups] {
    Nodes leaders;
    for (const Nodes& group : groups) leaders.push_back(store.leader_of(group));
    return leaders;
  };

  nemesis.is_quorum = [groups = nemesis.groups](const Nodes& healthy) {
    return std::ranges::all_of(
        groups, [&](const Nodes& group) { return grading::without(group, healthy).size() <= 1; });
  };

  nemesis.expect_progress = [&](const Nodes& healthy) {
    for (const std::size_t call : store.calls().open())
      store.wait_for(call, "most servers of each group reach each other");
    store.wait_for_moves(grading::without(all_servers(store.config()), healthy));
  };
  return nemesis;
}

void run_nemesis(Store& store, const std::function<Operation(Random&)>& generate,
                 const grading::DrawnWorkload* drawn) {
  grading::Nemesis nemesis = nemesis_of(store);
  constexpr int max_changes = 10;
  int changes = 0;
  std::size_t calls = 0;

  nemesis.workload = {[&](NodeId, Random& random) {
    // The first calls only age the store.
    if (drawn != nullptr && ++calls < drawn->magnitudes().age) {
      call_unless_busy(store, generate(random), random);
      return;
    }

    if (one_in(random, 40)) store.restart({alice});
    if (one_in(random, 4) && ++changes <= max_changes)
      store.call(admin, random_change(store, random));
    call_unless_busy(store, generate(random), random);
  }};

  if (drawn != nullptr) {
    grading::run_nemesis(store.world(), nemesis, *drawn);
  } else {
    grading::run_nemesis(store.world(), nemesis);
  }
}

}  // namespace octet::shards::grader
