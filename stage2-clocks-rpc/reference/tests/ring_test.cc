#include "elections/ring.h"

#include <gtest/gtest.h>

#include <chrono>
#include <vector>

#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::election::ring {
namespace {

using namespace std::chrono_literals;

constexpr NodeId candidate = 40;
constexpr NodeId neighbor = 3;

/// Fake predecessor that announces leader 88 and then returns node 40's older candidate token,
/// which skipped 88 on the way around.
struct Neighbor {
  using Protocol = ring::Protocol;
  struct View {};

  void start(std::span<const Protocol::Record>, Context&) {}
  void on(const Elect&, Context& ctx) {
    ctx.send(
        candidate,
        Forward{.hop = 1, .token = {.id = 88, .is_elected = true, .passed = {88, 12, neighbor}}});
    ctx.send(candidate,
             Forward{.hop = 2, .token = {.id = candidate, .passed = {candidate, 7, 12, neighbor}}});
  }
  template <class Event>
  void on(const Event&, Context&) {}
  template <class Event>
  void on(const Event&, NodeId, Context&) {}

  View view() const { return {}; }
  bool operator==(const Neighbor&) const = default;
  template <class Archive>
  void serialize(Archive&) {}
};

TEST(Ring, ACandidateThatSkippedTheLeaderDoesNotWin) {
  sim::World world(1, {.network = {.min_latency = 1ms, .max_latency = 1ms}});
  const Config config{.members = {12, neighbor, candidate, 7, 88}, .max_delay = 10ms};
  world.add(candidate, [&] { return make_node(Ring(config)); });
  world.add(neighbor, [] { return make_node(Neighbor()); });

  world.input(neighbor, Input(Elect{}));
  world.run_for(5ms);

  const std::vector<Output> outputs = world.outputs<Output>(candidate);
  ASSERT_EQ(outputs.size(), 1U);
  EXPECT_EQ(std::get<Elected>(outputs.front()).leader, NodeId(88));
}

}  // namespace
}  // namespace octet::election::ring
