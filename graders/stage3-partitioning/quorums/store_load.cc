#include "graders/stage3-partitioning/quorums/store_load.h"

#include <fmt/format.h>

#include "graders/harness/nemesis/swarm.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/steps.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

#include <algorithm>

namespace octet::store::grader {
namespace {

/// Number of recent reads from which a random write picks its context.
constexpr std::size_t max_contexts = 4;

}  // namespace

SlotMap next_map(const SlotMap& map, const std::vector<NodeId>& members) {
  SlotMap next = changed(map, {});
  for (std::size_t slot = 0; slot < next.owners.size(); ++slot) {
    next.owners[slot] = members[(slot / map.replicas + slot) % members.size()];
  }
  return next;
}

void answer_late(World& world, Level level, bool moved) {
  constexpr Duration timeout = 3130ms;
  StoreCluster store(
      world, {.nodes = 7, .members = 3, .request_timeout = timeout, .retry_interval = 300ms});
  const NodeId node = store.nodes().back();

  SlotMap map = store.map();
  if (moved) map = next_map(map, first_of(store.others("k"), 3));
  store.announce(map, without(store.nodes(), {node}));

  // Let any moves finish. Responses then take over half of the timeout, so that a second round trip
  // can't complete in time.
  world.run_for(12s);
  world.delay(sent_to(node), timeout * 6 / 10);
  const std::size_t put = store.put(node, "k", "a", {}, level);
  world.run_for(130ms);
  const std::size_t get = store.get(node, "k", level);

  // After the first responses have arrived, the coordinator is cut off and gets yet another map.
  world.run_for(timeout * 7 / 10);
  world.isolate(node);
  store.announce(changed(map, {}), {node});

  for (const std::size_t request : {put, get}) {
    store.wait(request);
    const Duration took = store.call_record(request).ended_at - store.call_record(request).at;
    if (took <= timeout + StoreCluster::disk_allowance) continue;
    fail(fmt::format("a request must end within its request_timeout of {}, but takes {}",
                     codec::duration_text(timeout), codec::duration_text(took)) +
         cite("3e.6") + store.about_response(request));
  }
}

Setup random_setup(const World& world, bool sloppy, Duration repair_interval) {
  grading::Random random(world.seed(), "setup");
  const auto replicas = static_cast<std::uint32_t>(random.below(3) == 0 ? 3 : 1 + random.below(5));
  return {.nodes = replicas + 2U,
          .members = replicas + random.below(3),
          .partitions = 3,
          .replicas = replicas,
          .reads = 1 + random.below(replicas),
          .writes = 1 + random.below(replicas),
          .sloppy = sloppy,
          .request_timeout = 1430ms,
          .retry_interval = 70ms,
          .repair_interval = repair_interval,
          .max_batch_bytes = one_of<std::size_t>(random, {1, 1'000'000})};
}

RandomStore::RandomStore(World& world, const Setup& setup)
    : StoreCluster(world, setup), random_(world.seed(), "islands"), latest_(map()) {
  check_on_completion("", [this](std::size_t request) {
    if (const auto* got = std::get_if<GetResult>(&*call_record(request).end)) {
      contexts_[std::get<Get>(call_record(request).what).key].push_back(got->context);
      if (got->values.size() > 1) mark("a read shows siblings");
    }
    return std::string();
  });
}

Nemesis RandomStore::nemesis(bool moves) {
  const auto request = [=, this](NodeId at, Random& random) {
    if (moves && one_in(random, 12)) {
      move_slots(random);
      return;
    }
    const std::string key = one_of(random, workload_keys);
    if (one_in(random, 2)) {
      get(at, key);
    } else {
      random_write(at, key);
    }
  };

  const auto is_quorum = [=, this](const std::vector<NodeId>& healthy) {
    const std::size_t replicas = map().replicas - without(owners("x"), healthy).size();
    return moves ? healthy == nodes() : replicas >= std::max(config().reads, config().writes);
  };

  const auto expect_progress = [this](const std::vector<NodeId>& healthy) {
    if (healthy == nodes()) settle();
    if (!without(owners("x"), healthy).empty()) mark("a bare quorum must serve requests");
    replace(healthy.back(), "x", fmt::format("value {}", requests()));
  };

  return {.nodes = nodes(),
          .timeout = config().request_timeout / 6,
          .turns = one_of<int>(random_, {10, 28}),
          .workload = {request},
          .is_quorum = is_quorum,
          .outsiders = grading::Outsiders::partly_connected,
          .expect_progress = expect_progress};
}

void RandomStore::move_slots(Random& random) {
  std::vector<NodeId> members = nodes();
  grading::shuffle(members, random);
  latest_ = next_map(latest_, first_of(members, latest_.replicas + random.below(3)));

  for (const NodeId node : nodes()) {
    if (!world().is_up(node)) mark("a node is down when slots move");
    if (!one_in(random, 4)) announce(latest_, {node});
  }
}

void RandomStore::settle() {
  // A node that already has the map must act on it without a reminder, even after a restart.
  for (const NodeId node : nodes()) {
    if (world().is_up(node) && view(node).epoch != latest_.epoch) announce(latest_, {node});
  }

  const auto has_its_slots = [&](NodeId node) {
    const View now = view(node);
    const auto owns = [&](const auto& slot) { return owner_of(latest_, slot.first) == node; };
    return std::ranges::count_if(now.slots, owns) == std::ranges::count(latest_.owners, node);
  };

  const auto have_moved = [&] { return std::ranges::all_of(nodes(), has_its_slots); };
  if (!grading::run_in_steps(world(), have_moved, move_bound(), 100ms))
    fail("100 retry intervals after the last map, " + describe_unserved_slot() + cite("3e.8"));
  wait_for_all();
}

Description RandomStore::describe_unserved_slot() const {
  for (std::uint32_t slot = 0; slot < latest_.owners.size(); ++slot) {
    const auto serves = [&](NodeId node) {
      return world().is_up(node) && view(node).slots.contains(Slot{slot});
    };
    const NodeId owner = latest_.owners[slot];
    if (serves(owner)) continue;

    const Description unserved =
        describe("node {} does not serve its slot {}", owner, slot) + about_slots(owner, latest_);
    const auto other = std::ranges::find_if(nodes(), serves);
    if (other == nodes().end()) return unserved + ", and neither does any other node";

    // The owner can only wait, so the report follows the node that has the slot.
    return grading::about({*other}) + about_slots(*other, latest_) + unserved +
           describe("; node {} still serves it", *other);
  }
  return {};
}

void RandomStore::play_rounds(int rounds, const std::function<void(int round)>& play) {
  int round = 0;
  const auto next_round = [&](NodeId, Random& random) {
    for (const NodeId node : nodes()) world().restart(node);
    if (one_in(random, 16)) {
      move_slots(random);
      announce(latest_, nodes());
      world().heal();
      world().run_for(move_bound());
    }
    play(round++);
  };

  const Nemesis nemesis{.nodes = nodes(),
                        .timeout = config().retry_interval,
                        .turns = rounds,
                        .faults = {FaultKind::crash, FaultKind::duplication, FaultKind::clock_jump},
                        .has_silences = true,
                        .workload = {next_round}};

  grading::Swarm swarm = draw_swarm(nemesis, random_);
  swarm.triggers = {grading::Trigger::round_trip};  // about one round per turn
  swarm.relapses.clear();
  run_nemesis(world(), nemesis, swarm);
}

NodeId RandomStore::next_component(const std::string& key, std::size_t replicas, bool sloppy) {
  world().run_for(50ms);
  world().heal();

  std::vector<NodeId> shuffled = nodes();
  grading::shuffle(shuffled, random_);
  const std::vector<NodeId> counted = sloppy ? latest_.owners : owners_of(latest_, key);
  component_ = without(shuffled, counted);
  shuffled = without(shuffled, component_);
  if (sloppy) component_.clear();
  for (const NodeId node : first_of(shuffled, replicas)) component_.push_back(node);

  world().partition({component_});
  return component_[below(component_.size())];
}

std::vector<NodeId> RandomStore::reachable_owners(const std::string& key) const {
  return without(owners_of(latest_, key), without(nodes(), component_));
}

void RandomStore::interrupt(NodeId node, std::uint64_t intervals) {
  const Duration until = world().now() + config().retry_interval * intervals;
  const sim::Filter is_lost = one_in(random_, 2) ? sent_to(node) : sent_by(node);
  world().drop([=, this](const Envelope& sent) { return world().now() < until && is_lost(sent); });
}

std::size_t RandomStore::random_write(NodeId node, const std::string& key, Level level) {
  const Values& known = contexts_[key];
  const std::size_t age = below(max_contexts + 1);
  const std::string context =
      age < max_contexts && age < known.size() ? known[known.size() - 1 - age] : "";
  if (below(4) == 0) return del(node, key, context, level);
  return put(node, key, fmt::format("value {}", requests()), context, level);
}

void RandomStore::expect_success(std::size_t request) {
  if (std::holds_alternative<Get>(call_record(request).what)) {
    expect_got(request);
  } else {
    expect_stored(request);
  }
}

void request_with_faults(World& world, bool sloppy, bool moves) {
  Setup setup = random_setup(world, sloppy, world.seed() % 4 == 0 ? 1s : 1h);
  if (!sloppy) setup.reads = setup.replicas + 1 - setup.writes;
  RandomStore store(world, setup);

  // Large values force a chunked transfer to use several messages per slot.
  const int large_keys = moves && world.seed() % 10 == 0 ? 24 : 0;
  for (int i = 0; i < large_keys; ++i)
    store.write(store.nodes().front(), std::to_string(i), std::string(20'000, '.'));

  run_nemesis(world, store.nemesis(moves));
  for (int i = 0; i < large_keys; ++i) store.read(store.nodes().back(), std::to_string(i));

  for (const NodeId node : store.nodes()) {
    for (const std::string& key : workload_keys) store.read(node, key);
    const bool has_left = !std::ranges::contains(store.latest_map().owners, node);
    if (has_left && !store.view(node).slots.empty())
      fail(describe("node {} has left the map, but it still serves a slot", node) +
           store.about_slots(node, store.latest_map()) + cite("3e.8"));
  }
}

}  // namespace octet::store::grader
