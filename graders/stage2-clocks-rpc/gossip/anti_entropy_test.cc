#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/drawn_workload.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/gossip/replicas.h"
#include "runtime/describe.h"

/// Anti-entropy (Demers et al. 1987).
namespace octet::gossip::anti_entropy::grader {
namespace {

using namespace std::chrono_literals;
using grading::log_step;
using grading::simulate;
using grading::simulate_each;
using sim::World;

const sim::WorldOptions unreliable{.network = {.loss = 20_percent,
                                               .duplication = 10_percent,
                                               .long_delay = 5_percent,
                                               .max_delay = 1s},
                                   .max_events = 300'000};

/// Spurious failures are negligible. At 20% loss, a three-message exchange succeeds with
/// probability 0.8^3, and two members fail for 40 intervals in a row with probability 0.49^40 <
/// 1e-12. Larger groups need about 2 log2(n) intervals, which leaves even more slack.
GRADED_TEST(AntiEntropy, KeysAreIndependent, 2,
            "values written under different keys at different processes reach all processes" +
                cite("2g.4")) {
  simulate_each<std::size_t>(unreliable, {2, 3, 5, 7, 20}, [](World& world, std::size_t size) {
    Replicas replicas(world, size);
    for (std::size_t i = 0; i < size; ++i) {
      for (std::size_t n = 0; n <= i; ++n)
        replicas.put(replicas.id(i), "key " + std::to_string(i), "new");
    }
    replicas.put(replicas.id(0), "", "");
    replicas.put(replicas.id(1), std::string("\0\xff", 2), std::string(40'000, 'x'));

    replicas.expect_convergence("the last Put");
    for (std::size_t i = 0; i < size; ++i) replicas.expect_value("key " + std::to_string(i), "new");
    replicas.expect_value("", "");
    replicas.expect_value(std::string("\0\xff", 2), std::string(40'000, 'x'));
  });

  simulate({}, [](World& world) {
    Replicas alone(world, /*size=*/1);
    alone.put(alone.id(0), "key", "value");
    world.run_for(10s);
    alone.expect_value("key", "value");
  });
}

GRADED_TEST(AntiEntropy, HundredsOfKeys, 1,
            "replicas converge on hundreds of keys" + cite("2g.5")) {
  simulate({}, [](World& world) {
    Replicas replicas(world, /*size=*/3);
    for (std::size_t i = 0; i < 300; ++i)
      replicas.put(replicas.id(i % 3), std::to_string(i), "one of many");
    replicas.expect_convergence("the Puts of 300 keys");
  });
}

/// Uses one writer per key in each round, drawing from so few values that equal values occur with
/// different versions.
void play_random_puts(World& world, std::size_t size) {
  constexpr Duration interval = 3'700us;
  Replicas replicas(world, size, interval);
  Random random(world.seed(), "puts");
  const std::vector<std::string> words = {"", "a", "ab"};
  for (int round = 0; round < 25; ++round) {
    std::map<std::string, std::string> newest;
    for (const std::string& key : words) {
      const NodeId writer = replicas.id(random.below(size));
      for (std::uint64_t left = random.below(2) == 0 ? 1 : random.below(6); left > 0; --left) {
        newest[key] = words[random.below(words.size())];
        replicas.put(writer, key, newest[key]);
      }
    }

    world.run_for(replicas.intervals() * interval);
    for (const auto& [key, value] : newest) replicas.expect_value(key, value);
  }
}

GRADED_TEST(AntiEntropy, TheNewestWins, 2,
            "a Put replaces every value that its process has seen, even if clocks are wrong" +
                cite("2g.4")) {
  simulate_each<std::size_t>(unreliable, {2, 3, 5}, [](World& world, std::size_t size) {
    Replicas replicas(world, size);
    world.jump_clock(replicas.id(0), 1h);
    world.jump_clock(replicas.id(1), -1h);

    for (int i = 0; i < 5; ++i) replicas.put(replicas.id(0), "key", "first " + std::to_string(i));
    replicas.expect_convergence("the first Puts");

    for (int i = 0; i < 6; ++i) {
      const NodeId writer = replicas.id(size - 1 - static_cast<std::size_t>(i) % size);
      const std::string value = "round " + std::to_string(i);
      replicas.put(writer, "key", value);
      replicas.put(writer, "other " + std::to_string(i), "");
      replicas.expect_convergence("the next Put");
      replicas.expect_value("key", value);
    }
  });
}

GRADED_TEST(
    AntiEntropy, RepeatedValuesAndAShortInterval, 1,
    "the latest Put wins within the configured intervals, even if it repeats an earlier value" +
        cite("2g.4", "2g.5")) {
  simulate_each<std::size_t>({.network = {.min_latency = 10us, .max_latency = 300us}}, {2, 3, 4},
                             play_random_puts);
}

/// Writes distinct values to one key under random faults, checking that no process reverts to a
/// superseded value.
void put_with_faults(World& world) {
  using enum grading::FaultKind;
  using Values = std::set<std::string>;
  Random draws(world.seed(), "configuration");
  const auto interval = grading::one_of<Duration>(draws, {40ms, 1s});
  Replicas replicas(world, 2 + draws.below(4), interval);

  std::map<std::string, Values> replaces;
  std::map<NodeId, std::vector<std::string>> shown;

  // A process must never return to a value that one of its earlier values had replaced.
  const auto check = [&]() -> Violation {
    for (const NodeId id : world.ids()) {
      const auto values = replicas.values(id);
      const auto now = values.find("key");
      if (now == values.end() || (!shown[id].empty() && shown[id].back() == now->second)) continue;
      for (const std::string& before : shown[id]) {
        if (!replaces[before].contains(now->second)) continue;
        return describe("process {} must not go back from {} to the older value {}", id,
                        quote(before), quote(now->second)) +
               cite("2g.4");
      }
      if (!shown[id].empty() && !replaces[now->second].contains(shown[id].back()))
        grading::mark("a concurrent value wins");
      shown[id].push_back(now->second);
    }
    return "";
  };
  world.always("a process never shows an older value again", check);

  const auto put = [&](NodeId at, Random&) {
    // Every value is distinct, and the sixth one is empty.
    const std::string value = replaces.size() == 5 ? "" : std::to_string(replaces.size());
    replaces[value] = Values(shown[at].begin(), shown[at].end());
    replicas.put(at, "key", value);
    if (const Violation wrong = check(); !wrong.empty()) grading::fail(wrong);
  };

  grading::run_nemesis(world, {.nodes = world.ids(),
                               .timeout = 2 * interval,
                               .turns = 10,
                               .faults = grading::all_faults_except({crash, crash_in_handler}),
                               .workload = {put}});
  replicas.expect_convergence("the last fault");
}

GRADED_TEST(AntiEntropy, OneOfConcurrentPutsWins, 1,
            "of several concurrent Puts, the same one wins at every process" + cite("2g.4")) {
  simulate({.options = unreliable, .runs = 10}, [](World& world) {
    Replicas replicas(world, /*size=*/5);
    for (int round = 0; round < 4; ++round) {
      std::set<std::string> values;
      for (std::size_t i = 0; i < replicas.size(); ++i) {
        const std::string value =
            std::to_string(round) + " of " + std::to_string(replicas.id(i).value);
        replicas.put(replicas.id(i), "key", value);
        values.insert(value);
      }
      replicas.expect_convergence("concurrent Puts");
      const std::string winner = replicas.values(replicas.id(0)).at("key");
      EXPECT_TRUE(values.contains(winner))
          << quote(winner) << " won, but the winner must be a value from the latest concurrent Puts"
          << cite("2g.4");
    }
  });
}

/// Gives each key a single writer, whose last value must win.
void put_drawn_values(World& world) {
  using enum grading::FaultKind;
  grading::DrawnWorkload drawn(world.seed(),
                               {.age = 511, .burst = 31, .keys = 255, .bytes = 2'000});
  constexpr Duration interval = 200ms;
  Replicas replicas(world, /*size=*/2 + world.seed() % 3, interval);

  std::map<std::string, NodeId> writers;
  std::map<std::string, std::string> newest;
  const auto put = [&](NodeId at, Random& random) {
    const std::string key = drawn.key(random);
    newest[key] = drawn.value(random);
    replicas.put(writers.try_emplace(key, at).first->second, key, newest[key]);
  };

  run_nemesis(world,
              {.nodes = world.ids(),
               .timeout = 2 * interval,
               .turns = 10,
               .faults = grading::all_faults_except({crash, crash_in_handler, pause}),
               .workload = {put},
               .is_quorum = grading::at_least(replicas.size() - 1)},
              drawn);

  world.run_for(replicas.intervals() * interval);
  for (const auto& [key, value] : newest) replicas.expect_value(key, value);
}

GRADED_TEST(AntiEntropy, RandomFaults, 1,
            "despite random faults, replicas converge and never go back to an older value" +
                cite("2g.4")) {
  grading::expect_marks({"a concurrent value wins"});
  simulate({.runs = 200}, put_with_faults);
  simulate({.runs = 20}, put_drawn_values);
}

GRADED_TEST(AntiEntropy, IsolatedProcessesCatchUp, 1,
            "after a partition heals, both sides receive the values that they missed" +
                cite("2g.5")) {
  simulate_each<std::size_t>(unreliable, {2, 3, 7, 12}, [](World& world, std::size_t size) {
    Replicas replicas(world, size);
    const NodeId alone = replicas.id(size / 2);

    world.isolate(alone);
    log_step("process " + std::to_string(alone.value) + " is isolated for 20 s");
    replicas.put(replicas.id(0), "old", "yes");
    replicas.put(alone, "mine", "yes");
    for (int i = 0; i < 5; ++i) replicas.put(replicas.id(0), "key", "value " + std::to_string(i));
    world.run_for(20s);

    world.heal();
    replicas.expect_convergence("the network has healed");
    replicas.expect_value("old", "yes");
    replicas.expect_value("mine", "yes");
    replicas.expect_value("key", "value 4");
  });

  simulate({}, [](World& world) {
    Replicas replicas(world, /*size=*/2);

    world.isolate(replicas.id(0));
    log_step("two processes are partitioned for half an hour");
    replicas.put(replicas.id(0), "mine", "yes");
    replicas.put(replicas.id(1), "yours", "yes");
    world.run_for(30min);

    world.heal();
    replicas.expect_convergence("the network has healed");
    replicas.expect_value("mine", "yes");
    replicas.expect_value("yours", "yes");
  });
}

GRADED_TEST(AntiEntropy, ValuesSpreadThroughOneHub, 1,
            "values reach all processes, even if they are connected only through a single one" +
                cite("2g.5")) {
  simulate_each<std::size_t>({}, {2, 0, 1, 3, 4}, [](World& world, std::size_t place) {
    Replicas replicas(world, /*size=*/5);
    const NodeId hub = replicas.id(place);
    log_step("all links are cut except those to and from process " + std::to_string(hub.value));
    for (std::size_t i = 0; i < replicas.size(); ++i) {
      for (std::size_t j = 0; j < replicas.size(); ++j) {
        if (i != j && replicas.id(i) != hub && replicas.id(j) != hub)
          world.cut_one_way(replicas.id(i), replicas.id(j));
      }
    }

    for (std::size_t i = 0; i < replicas.size(); ++i)
      replicas.put(replicas.id(i), std::to_string(i), "yes");

    // Each of the 4 spokes picks the hub with probability 1/4 per interval. The chance that any of
    // the 8 transfers to and from the hub doesn't happen is at most 8 * 0.75^130 < 1e-15.
    constexpr int extra_intervals = 200;  // what 2g.5 allows for broken links
    world.run_for(extra_intervals * Replicas::interval);
    replicas.expect_convergence("200 intervals");
    for (std::size_t i = 0; i < replicas.size(); ++i)
      replicas.expect_value(std::to_string(i), "yes");
  });
}

}  // namespace
}  // namespace octet::gossip::anti_entropy::grader
