#include "graders/harness/nemesis/drawn_workload.h"

#include <algorithm>
#include <array>
#include <bit>

#include "graders/harness/nemesis/swarm.h"
#include "testing/nemesis/active_faults.h"
#include "testing/node_lists.h"

namespace octet::grading {
namespace {

using namespace std::literals;

constexpr Duration round_trip_time = 25ms;  // approximately

/// Tests can afford only a few runs with values this large, so each of them has to reach the limit.
constexpr std::size_t large_value_bytes = 100'000;

/// Strings that careless code confuses with each other, or with a missing value.
constexpr std::array awkward_words = {""sv,     "\0"sv,   "a"sv,  "a\0b"sv, "a\0c"sv,
                                      "\xff"sv, "\x01"sv, "ab"sv, "b"sv,    " \n"sv};

std::string awkward_word(std::uint64_t number) {
  return std::string(awkward_words[number % awkward_words.size()]);
}

/// Picks the limit itself in one run out of eight, so that even a short test reaches it.
std::size_t draw_magnitude(Random& random, std::size_t limit) {
  return one_in(random, 8) ? limit : log_uniform(random, limit);
}

void age_system(sim::World& world, const Nemesis& nemesis, const Swarm& swarm, std::size_t age) {
  Random random(world.seed(), "age");
  ActiveFaults faults(world);

  // Choose a minority that will miss the end of the history.
  Nemesis::Nodes behind;
  if (nemesis.faults.contains(FaultKind::partition) && one_in(random, 2)) {
    const NodeId target = one_of(random, nemesis.nodes);
    behind = draw_minority(nemesis, target, random);
  }
  const Nemesis::Nodes others = without(nemesis.nodes, behind);

  const auto leaders = [&] {
    return nemesis.leaders ? without(nemesis.leaders(), behind) : others;
  };
  world.run_until([&] { return !leaders().empty(); }, 4 * nemesis.timeout);

  const std::size_t cut_at = log_uniform(random, age);
  for (std::size_t step = 1; step <= age && world.failure().empty(); ++step) {
    if (step == cut_at && !behind.empty())
      faults.inject(sim::faults::Partition{behind, others}, behind.front(), /*turns=*/1);

    const NodeId at = one_of(random, leaders().empty() ? others : leaders());
    if (!swarm.workload.empty() && world.is_up(at)) {
      const Nemesis::Operation operation = one_of(random, swarm.workload);
      operation(at, random);
    }
    world.run_for(round_trip_time);
  }

  faults.end_if([](const auto&) { return true; });
}

/// Repeats the operation `burst` times so rarely that the mean load less than doubles.
Nemesis::Operation with_bursts(sim::World& world, Nemesis::Operation operation, std::size_t burst) {
  return [&world, operation = std::move(operation), burst](NodeId at, Random& random) {
    const std::size_t count = one_in(random, burst) ? burst : 1;
    for (std::size_t i = 0; i < count && world.is_up(at); ++i) operation(at, random);
  };
}

/// Restarts all nodes twice, since the second restart reads whatever the first one has written.
void restart_every_node(sim::World& world, const Nemesis& nemesis) {
  ActiveFaults faults(world);
  faults.begin_turn(nemesis.turns + 1);
  for (int round = 0; round < 2 && world.failure().empty(); ++round) {
    for (const NodeId id : nemesis.nodes) faults.inject(sim::faults::Crash{id}, id, /*turns=*/0);
    world.run_for(round_trip_time);
  }

  if (nemesis.expect_progress && world.failure().empty()) nemesis.expect_progress(nemesis.nodes);
}

}  // namespace

std::uint64_t log_uniform(Random& random, std::uint64_t max) {
  const std::uint64_t low = std::uint64_t{1} << random.below(std::bit_width(max));
  return low + random.below(std::min(low, max - low + 1));
}

std::uint64_t draw_counter(Random& random) {
  if (one_in(random, 3)) return 0;
  const int bits = one_of<int>(random, {8, 16, 31, 32, 63});
  return (std::uint64_t{1} << bits) - log_uniform(random, 15);
}

DrawnWorkload::DrawnWorkload(std::uint64_t seed, const Magnitudes& limits) {
  Random random(seed, "magnitudes");
  magnitudes_.age = draw_magnitude(random, limits.age);
  magnitudes_.burst = draw_magnitude(random, limits.burst);
  magnitudes_.keys = draw_magnitude(random, limits.keys);
  magnitudes_.bytes = draw_magnitude(random, limits.bytes);
  if (limits.bytes >= large_value_bytes) magnitudes_.bytes = limits.bytes;

  repeat_percent_ = one_of<std::uint64_t>(random, {0, 25, 50, 90});
  first_word_ = random.below(awkward_words.size());
}

std::string DrawnWorkload::key(Random& random) const {
  const std::uint64_t rank = log_uniform(random, magnitudes_.keys) - 1;
  return rank < awkward_words.size() ? awkward_word(first_word_ + rank)
                                     : "k" + std::to_string(rank);
}

std::string DrawnWorkload::value(Random& random) {
  if (random.below(100) >= repeat_percent_) return last_value_ = unique_value(random);
  if (one_in(random, 3)) return last_value_;
  if (one_in(random, 4)) return last_value_ = "";
  return last_value_ = awkward_word(first_word_ + log_uniform(random, awkward_words.size()));
}

std::string DrawnWorkload::unique_value(Random& random) {
  std::string value = one_in(random, 4) ? awkward_word(random.next()) : "";
  value += "v" + std::to_string(++value_count_) + ",";
  value.resize(std::max(value.size(), draw_magnitude(random, magnitudes_.bytes)), padding);
  return value;
}

void run_nemesis(sim::World& world, Nemesis nemesis, const DrawnWorkload& workload) {
  Random random(world.seed(), "swarm");
  Swarm swarm = draw_swarm(nemesis, random);
  age_system(world, nemesis, swarm, workload.magnitudes().age);

  for (Nemesis::Operation& operation : swarm.workload)
    operation = with_bursts(world, operation, workload.magnitudes().burst);

  // In a short run, the liveness check comes while the minority is still catching up.
  nemesis.turns = static_cast<int>(draw_magnitude(random, nemesis.turns));
  run_nemesis(world, nemesis, swarm);

  if (nemesis.faults.contains(FaultKind::crash) && !nemesis.may_crash && one_in(random, 2))
    restart_every_node(world, nemesis);
}

}  // namespace octet::grading
