#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <set>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/simulate.h"
#include "graders/stage2-clocks-rpc/gossip/replicas.h"
#include "graders/stage2-clocks-rpc/gossip/rumor_cluster.h"

/// Tests of how many peers a process contacts and how it chooses them.
namespace octet::gossip::grader {
namespace {

using namespace std::chrono_literals;
using anti_entropy::grader::Replicas;
using grading::simulate;
using sim::World;

constexpr std::size_t group_size = 20;

/// True if the processes' first `count` recipients differ between two seeds. We drop all messages
/// so that replies don't affect the result.
bool do_recipients_vary(std::size_t count, const std::function<void(World&)>& play) {
  using Recipients = std::map<NodeId, std::vector<NodeId>>;
  std::set<Recipients> runs;
  simulate({.runs = 2}, [&](World& world) {
    Recipients recipients;
    world.drop([&](const sim::Envelope& sent) {
      if (recipients[sent.from].size() < count) recipients[sent.from].push_back(sent.to);
      return true;
    });
    play(world);
    runs.insert(recipients);
  });
  return runs.size() > 1;
}

GRADED_TEST(Rumor, RecipientsAreRandom, 1,
            "a round goes to randomly chosen members" + cite("2g.3")) {
  const auto spread = [](World& world) {
    rumor::grader::RumorCluster cluster(world, {.size = group_size, .fanout = 2});
    for (const NodeId id : world.ids()) cluster.broadcast(id, "tea at four");
    world.run_for(1s);
  };
  EXPECT_TRUE(do_recipients_vary(/*count=*/4, spread))
      << "a process must pick its recipients with ctx.choose(), but they are the same for every "
         "seed"
      << cite("2g.3");
}

void exchange_for(World& world, Duration interval, int intervals) {
  Replicas replicas(world, group_size, interval);
  for (const NodeId id : world.ids()) replicas.put(id, "key", std::to_string(id.value));
  world.run_for(intervals * interval);
}

GRADED_TEST(AntiEntropy, OneRandomPartnerPerInterval, 1,
            "in each interval, a process starts an exchange with one random partner" +
                cite("2g.5")) {
  simulate({}, [](World& world) {
    constexpr Duration interval = 10s;
    constexpr int intervals = 20;
    std::set<std::pair<std::int64_t, std::set<NodeId>>> exchanges;
    const auto observation = world.observe([&](const sim::Envelope& sent) {
      exchanges.insert({world.now() / interval, {sent.from, sent.to}});
    });
    exchange_for(world, interval, intervals);

    const std::size_t max_pairs = 2 * group_size;  // per interval, as 2g.5 states
    EXPECT_LE(exchanges.size() / intervals, max_pairs)
        << "too many pairs of processes communicate per interval; each of " << group_size
        << " processes should pick one partner" << cite("2g.5");
  });

  EXPECT_TRUE(do_recipients_vary(
      2 * group_size,
      [](World& world) { exchange_for(world, /*interval=*/100ms, /*intervals=*/100); }))
      << "a process must pick its partners with ctx.choose(), but they are the same for every seed"
      << cite("2g.5");
}

}  // namespace
}  // namespace octet::gossip::grader
