// Tests for part 2g, gossip among up to 200 processes. Start with rumor spreading here and continue
// with anti_entropy_test.cc. Because the protocols are randomized, we use bounds that a correct
// solution almost never exceeds.

#include <cstdint>
#include <numeric>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/stage2-clocks-rpc/cases.h"
#include "graders/stage2-clocks-rpc/gossip/rumor_cluster.h"

/// Rumor spreading (Demers et al. 1987).
namespace octet::gossip::rumor::grader {
namespace {

using namespace std::chrono_literals;
using grading::simulate;
using grading::simulate_each;
using sim::World;

using Options = RumorCluster::Options;

/// Lets all rumors die out, then checks that none was delivered twice or invented.
void expect_rules_hold(World& world, RumorCluster& cluster) {
  world.run_for(RumorCluster::rounds_to_silence * RumorCluster::round);
  cluster.expect_delivered_once();
}

void play_one_rumor(World& world, const Options& options) {
  RumorCluster cluster(world, options);
  cluster.broadcast(cluster.id(options.size / 2), "tea at four");
  cluster.expect_delivered_by_all("tea at four");
  expect_rules_hold(world, cluster);
}

/// The reference misses a process in fewer than 3e-9 of runs (see rumor.cc), which puts the chance
/// of a spurious failure below 1e-6.
///
/// The deadline is also generous. With fanout f, the informed processes initially multiply by
/// 1 + 0.8 f per round, and later the uninformed ones shrink by e^(-0.8 f) per round. For f = 2 and
/// n = 200, these phases take 6 and ln(200 * 10^7) / 1.6 = 14 of the 90 rounds allowed. For f = 1
/// and n = 3, the third process is missed for 28 rounds with probability 0.6^56 < 1e-12.
GRADED_TEST(Rumor, ReachesEveryProcess, 3,
            "with 20% of the messages lost, each process hears a rumor once, within 10 (2 + log2 "
            "n) rounds" +
                cite("2g.1")) {
  const sim::WorldOptions lossy{.network = {.loss = 20_percent}, .max_events = 200'000};
  const std::vector<Options> cases = {
      {.size = 1, .fanout = 2},  {.size = 2, .fanout = 1},   {.size = 2, .fanout = 2},
      {.size = 3, .fanout = 1},  {.size = 3, .fanout = 2},   {.size = 5, .fanout = 2},
      {.size = 7, .fanout = 3},  {.size = 7, .fanout = 2},   {.size = 20, .fanout = 2},
      {.size = 20, .fanout = 3}, {.size = 60, .fanout = 2},  {.size = 20, .fanout = 1},
      {.size = 60, .fanout = 1}, {.size = 200, .fanout = 1}, {.size = 200, .fanout = 2},
  };
  simulate_each(lossy, cases, play_one_rumor);

  // With only one peer, a large fanout can't substitute for more rounds. We drop the first two
  // messages, as 20% loss would in one run out of 25.
  simulate({}, [](World& world) {
    int sent = 0;
    world.drop([&sent](const sim::Envelope&) { return ++sent <= 2; });
    play_one_rumor(world, {.size = 2, .fanout = 100});
  });
}

/// Feeds one process four new rumors per round, dropping all traffic so that none of its messages
/// are replies.
void play_stream(World& world) {
  world.drop([](const sim::Envelope&) { return true; });
  RumorCluster cluster(world, {.size = 5, .fanout = 2});
  const NodeId origin = cluster.id(0);
  for (int i = 0; i < 200; ++i) {
    cluster.broadcast(origin, std::to_string(i));
    cluster.expect_a_round_in_time(origin);
    world.run_for(RumorCluster::round / 4);
  }
  world.run_for(2 * RumorCluster::round);
  cluster.expect_fanout();
}

GRADED_TEST(Rumor, TheFanoutIsKept, 1,
            "in each round, a process sends to at most `fanout` members, and never to itself" +
                cite("2g.3")) {
  const std::vector<Options> cases = {
      {.size = 3, .fanout = 1},
      {.size = 12, .fanout = 2},
      {.size = 12, .fanout = 3},
      {.size = 20, .fanout = 1},
  };
  simulate_each({}, cases, [](World& world, const Options& options) {
    RumorCluster cluster(world, options);
    for (const char* rumor : {"one", "two", "three", "four"})
      cluster.broadcast(cluster.id(0), rumor);
    cluster.broadcast(cluster.id(1), "five");

    cluster.expect_delivered_by_all("one");
    cluster.expect_delivered_by_all("five");
    world.run_for(10 * RumorCluster::round);
    cluster.expect_fanout();
  });
}

GRADED_TEST(Rumor, ARoundReachesFanoutMembers, 1,
            "the first round begins within round_interval and reaches `fanout` different members" +
                cite("2g.3")) {
  // With a fanout of at least half the group, sampling with replacement would soon pick a peer
  // twice.
  const std::vector<Options> cases = {
      {.size = 4, .fanout = 3}, {.size = 5, .fanout = 4},   {.size = 6, .fanout = 9},
      {.size = 7, .fanout = 6}, {.size = 20, .fanout = 12},
  };
  simulate_each({}, cases, [](World& world, const Options& options) {
    RumorCluster cluster(world, options);
    for (const char* rumor : {"one", "two", "three"}) {
      cluster.broadcast(cluster.id(options.size - 1), rumor);
      cluster.expect_a_full_round(cluster.id(options.size - 1));
      world.run_for(RumorCluster::rounds_to_silence * RumorCluster::round);
    }
    cluster.expect_fanout();
  });
}

GRADED_TEST(
    Rumor, RoundsKeepTheirInterval, 1,
    "rounds follow each other at the configured round_interval, however often new rumors arrive" +
        cite("2g.3")) {
  simulate({}, play_stream);
  simulate({}, [](World& world) {
    RumorCluster cluster(world, {.size = 12, .fanout = 1, .round_interval = 7s});
    cluster.broadcast(cluster.id(0), "slowly");
    world.run_for(1min);
    cluster.expect_delivered_by_all("slowly");
    cluster.expect_fanout();
  });
}

void play_late_duplicates(World& world, const Options& options) {
  world.duplicate([](const sim::Envelope&) { return true; }, 30 * RumorCluster::round);
  RumorCluster cluster(world, options);
  cluster.broadcast(cluster.id(0), "tea at four");
  cluster.expect_delivered_by_all("tea at four");
  expect_rules_hold(world, cluster);
  cluster.expect_silence();
}

/// Broadcasts new and repeated rumors from random processes under faults. We exclude message loss,
/// since a rumor can legitimately die out during a long partition.
void spread_with_faults(World& world, bool expects_silence) {
  using enum grading::FaultKind;
  Random draws(world.seed(), "configuration");
  const Options options{.size = 2 + draws.below(5),
                        .fanout = 1 + draws.below(4),
                        .round_interval = grading::one_of<Duration>(draws, {37ms, 7s})};
  RumorCluster cluster(world, options);

  std::vector<std::string> told;
  const auto tell = [&](NodeId at, Random& random) {
    cluster.broadcast(at, told.emplace_back(random.below(20), '\0'));
  };
  grading::run_nemesis(world, {.nodes = world.ids(),
                               .timeout = 5 * options.round_interval,
                               .turns = 8,
                               .faults = {pause, delay, duplication},
                               .workload = {tell}});

  for (const std::string& rumor : told) cluster.expect_delivered_by_all(rumor);
  world.run_for(RumorCluster::rounds_to_silence * options.round_interval);
  cluster.expect_delivered_once();
  if (expects_silence && !told.empty()) cluster.expect_silence();
}

GRADED_TEST(Rumor, TrafficStops, 2,
            "traffic stops once every process has heard a rumor, even if late duplicates arrive" +
                cite("2g.2")) {
  const std::vector<Options> cases = {
      {.size = 2, .fanout = 1},
      {.size = 5, .fanout = 2},
      {.size = 20, .fanout = 3},
      {.size = 5, .fanout = 100},
  };
  simulate_each({.max_events = 100'000}, cases, play_late_duplicates);

  // This fanout is so large that a solution that divides by it to get the number of rounds can end
  // up with zero.
  grading::simulate_untraced({.max_events = 1'000'000}, [](World& world) {
    play_late_duplicates(world, {.size = 33, .fanout = 32});
  });

  simulate({.runs = 15}, [](World& world) { spread_with_faults(world, /*expects_silence=*/true); });
}

/// Starts a second rumor `rounds_later` rounds after the first and drops the originator's next two
/// messages.
void play_second_rumor(World& world, std::int64_t rounds_later) {
  RumorCluster cluster(world, {.size = 2, .fanout = 1});
  cluster.broadcast(cluster.id(0), "first");
  world.run_for(rounds_later * RumorCluster::round);

  int sent = 0;
  world.drop([&sent, from = cluster.id(0)](const sim::Envelope& message) {
    return message.from == from && ++sent <= 2;
  });
  cluster.broadcast(cluster.id(0), "second");
  cluster.expect_delivered_by_all("second");
}

void play_300_rumors(World& world) {
  RumorCluster cluster(world, {.size = 3, .fanout = 2});
  for (int i = 0; i < 300; ++i) cluster.broadcast(cluster.id(0), std::to_string(i));
  for (int i = 0; i < 300; ++i) cluster.expect_delivered_by_all(std::to_string(i));
  expect_rules_hold(world, cluster);
}

/// Broadcasts new and repeated rumors from random processes, duplicating each message 300 rounds
/// later, when its rumors have gone quiet.
void play_random_rumors(World& world, const Options& options) {
  world.duplicate([](const sim::Envelope&) { return true; }, 300 * options.round_interval);
  RumorCluster cluster(world, options);
  Random random(world.seed(), "rumors");
  for (int i = 1; i <= 60; ++i) {
    const NodeId origin = cluster.id(random.below(cluster.size()));
    std::vector<std::string> rumors(1 + random.below(3));
    for (std::string& rumor : rumors) {
      rumor = std::to_string(random.below(300));
      cluster.broadcast(origin, rumor);
    }
    for (const std::string& rumor : rumors) cluster.expect_delivered_by_all(rumor);
    if (i % 20 == 0) world.run_for(250 * options.round_interval);
  }
  cluster.expect_delivered_once();
}

GRADED_TEST(Rumor, ManyRumors, 2,
            "many rumors of any size and content spread side by side" + cite("2g.1")) {
  const sim::WorldOptions options{.network = {.loss = 10_percent,
                                              .duplication = 10_percent,
                                              .long_delay = 5_percent,
                                              .max_delay = 3s},
                                  .max_events = 300'000};
  simulate({.options = options, .runs = 3}, [](World& world) {
    RumorCluster cluster(world, {.size = 10, .fanout = 3});
    const std::vector<std::string> rumors = {"", std::string("\0\xff\n", 3), "tea",
                                             std::string(300, 'x'), "tea at four"};

    for (std::size_t i = 0; i < rumors.size(); ++i) cluster.broadcast(cluster.id(2 * i), rumors[i]);
    cluster.broadcast(cluster.id(3), "tea");  // the same rumor from a second process
    for (const std::string& rumor : rumors) cluster.expect_delivered_by_all(rumor);
    expect_rules_hold(world, cluster);

    cluster.broadcast(cluster.id(4), "late");
    world.run_for(150ms);
    cluster.broadcast(cluster.id(4), "later");
    cluster.expect_delivered_by_all("late");
    cluster.expect_delivered_by_all("later");
    expect_rules_hold(world, cluster);
  });

  simulate({}, play_300_rumors);

  simulate({.options = options}, [](World& world) {
    RumorCluster cluster(world, {.size = 3, .fanout = 2});
    const std::string large(50'000, 'x');
    cluster.broadcast(cluster.id(1), large);
    cluster.expect_delivered_by_all(large);
    expect_rules_hold(world, cluster);
  });
}

GRADED_TEST(Rumor, NewRumorsDelayNoRound, 1,
            "a steady stream of new rumors does not hold back the earlier ones" + cite("2g.3")) {
  simulate({}, [](World& world) {
    RumorCluster cluster(world, {.size = 5, .fanout = 2});
    for (int i = 0; i < 80; ++i) {  // for 20 rounds
      cluster.broadcast(cluster.id(0), std::to_string(i));
      world.run_for(RumorCluster::round / 4);
    }
    cluster.expect_spreading("0", /*others=*/1);
    expect_rules_hold(world, cluster);
  });
}

GRADED_TEST(
    Rumor, ALaterRumorGetsAllItsRounds, 1,
    "a rumor that starts while another is spreading survives the loss of its first messages" +
        cite("2g.1")) {
  std::vector<std::int64_t> later(60);
  std::iota(later.begin(), later.end(), 1);
  simulate_each({}, later, play_second_rumor);
}

GRADED_TEST(Rumor, RandomRumors, 1,
            "new and repeated rumors are delivered exactly once, despite pauses, delays and late "
            "duplicates" +
                cite("2g.1")) {
  simulate({.runs = 30},
           [](World& world) { spread_with_faults(world, /*expects_silence=*/false); });

  const std::vector<Options> cases = {
      {.size = 2, .fanout = 1, .round_interval = 1'900us},
      {.size = 3, .fanout = 2, .round_interval = 7s},
      {.size = 4, .fanout = 3},
  };
  simulate_each({.network = {.min_latency = 10us, .max_latency = 100us}}, cases,
                play_random_rumors);
}

}  // namespace
}  // namespace octet::gossip::rumor::grader
