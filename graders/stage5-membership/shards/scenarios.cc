#include "graders/stage5-membership/shards/scenarios.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace octet::shards::grader {
namespace {

/// The fate of a message depends on its content and on the groups, not on which server speaks.
void change_network_faults(World& world) {
  const std::uint64_t salt = mix(world.seed() + static_cast<std::uint64_t>(world.now().count()));
  const auto link_of = [salt](const Envelope& message) {
    return mix(salt + group_of(message.from).value * 100 + group_of(message.to).value);
  };
  const auto bucket_of = [link_of](const Envelope& message) {
    return mix(link_of(message) + hash_of(message.bytes)) % 10;
  };
  world.heal();
  world.duplicate(
      [=](const Envelope& message) { return crosses_groups(message) && bucket_of(message) < 5; },
      300ms * (1 + salt % 5));
  world.delay(
      [=](const Envelope& message) { return crosses_groups(message) && bucket_of(message) > 7; },
      250ms);
  world.drop([=](const Envelope& message) {
    if (!crosses_groups(message) || message.from == admin || message.to == admin) return false;
    return link_of(message) % 5 == 0 || bucket_of(message) < 3;
  });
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
        const NodeId client = Nodes{alice, bob, carol}[random.below(3)];
        const Operation operation = generate(random);
        if (store.calls().open().size() < 10) store.call(client, operation);
      });
  for (Duration after{}; after < time; after += interval) {
    world.at(world.now() + after, [next] { (*next)(); });
  }
}

void schedule_map_changes(Store& store, Duration interval, Duration time) {
  World& world = store.world();
  grading::Random random(world.seed(), "changes");
  std::vector<Group> groups;
  for (const auto& group : store.config().groups) groups.push_back(group.first);
  for (Duration after = interval / 2; after < time; after += interval) {
    grading::shuffle(groups, random);
    const auto group_count = static_cast<std::ptrdiff_t>(1 + random.below(groups.size()));
    const Shard shard{static_cast<std::uint32_t>(random.below(store.map().owners.size()))};
    const Change change = random.below(3) == 0
                              ? Change(Move{shard, groups[0]})
                              : Change(SetGroups{{groups.begin(), groups.begin() + group_count}});
    world.at(world.now() + after, [&store, change] { store.call(admin, change); });
  }
}

void with_random_faults(std::uint64_t runs, const std::function<void(Store&)>& run_scenario) {
  const Layout layout = {.owners = {one, three, one, three, one}};
  grading::Trial trial = {.faults = {.nodes = all_servers(config_of(layout)),
                                     .end = random_fault_time,
                                     .longest = 1500ms,
                                     .crashes = 10,
                                     .pauses = 5,
                                     .cuts = 10,
                                     .partitions = 2,
                                     .slow_disks = 3},
                          .runs = runs / 2};
  trial.options.network = {
      .loss = 2_percent, .duplication = 3_percent, .long_delay = 2_percent, .max_delay = 3s};
  // After a crash inside a handler, the views no longer prove who serves a shard.
  for (const int handler_crashes : {0, 10}) {
    trial.faults.handler_crashes = handler_crashes;
    simulate(trial, [&](World& world) {
      Store store(world, layout);
      for (const Duration at : {2500ms, 4500ms}) world.at(at, [&] { store.restart({alice}); });
      run_scenario(store);
    });
  }
}

void with_network_faults(std::uint64_t runs, const Layout& layout,
                         const std::function<void(Store&)>& run_scenario) {
  simulate({.runs = runs}, [&](World& world) {
    Store store(world, layout);
    for (Duration after{}; after < network_fault_time; after += 350ms) {
      world.at(world.now() + after, [&world] { change_network_faults(world); });
    }
    run_scenario(store);
  });
}

}  // namespace octet::shards::grader
