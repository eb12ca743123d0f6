#include "runtime/durable/durable.h"

#include <gtest/gtest.h>

#include <chrono>
#include <map>

#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::durable {
namespace {

using namespace std::chrono_literals;

// Test protocol that depends on reliable, ordered delivery and neither persists nor retries. The
// node's state includes random choices and clock readings, which replay must reproduce.

struct Word {
  std::string text;
  std::uint64_t die = 0;
};
struct Say {
  NodeId to;
  std::string text;
};
struct Received {
  NodeId from;
  std::string text;
};
struct Beat {};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<Word>;
  using Input = std::variant<Say>;
  using Output = std::variant<Received>;
  using Timer = std::variant<Beat>;
};

struct Listener {
  using Protocol = durable::Protocol;
  struct View {
    std::map<std::uint32_t, std::string> received;  // by sender
    std::string said;
    std::uint64_t sum = 0;  // of all random choices and clock readings
    int beats = 0;
  };

  void start(std::span<const Protocol::Record>, Context<Protocol>& ctx) {
    ctx.set_timer(Beat(), 50ms, 150ms);
  }
  void on(const Say& say, Context<Protocol>& ctx) {
    shown.said += say.text;
    ctx.send(say.to, Word{say.text, ctx.choose(6)});
  }
  void on(const Word& word, NodeId from, Context<Protocol>& ctx) {
    shown.received[from.value] += word.text;
    shown.sum +=
        word.die + ctx.choose(6) + static_cast<std::uint64_t>(ctx.now().time_since_epoch().count());
    ctx.emit(Received{from, word.text});
  }
  void on(const Beat&, Context<Protocol>& ctx) {
    ++shown.beats;
    ctx.set_timer(Beat(), 50ms, 150ms);
  }

  View view() const { return shown; }
  bool operator==(const Listener& other) const { return shown.sum == other.shown.sum; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(shown.received, shown.said, shown.sum, shown.beats);
  }

  View shown;
};

void add_listeners(sim::World& world) {
  for (const NodeId id : {1, 2, 3}) {
    world.add(id, [] { return make_durable(make_node(Listener())); });
  }
}

TEST(Durable, EveryMessageArrivesOnceAndInOrderDespiteCrashes) {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    sim::World world(
        seed,
        {.network = {.loss = 20_percent, .duplication = 20_percent, .long_delay = 5_percent}});
    // Crash each of the 3 nodes after 0, 1, 2 and 3 effects.
    for (std::uint32_t i = 0; i < 12; ++i) {
      const Duration at = i * 800ms;
      world.apply({{sim::faults::CrashInHandler{1 + i % 3, i % 4}, at, at + 600ms},
                   {sim::faults::Crash{1 + (i + 1) % 3}, at + 300ms, at + 400ms}});
    }

    add_listeners(world);
    // Meanwhile, nodes 1 and 2 take turns sending letters to node 3.
    for (int i = 0; i < 40; ++i) {
      world.at(i * 250ms, [&world, i] {
        const NodeId who = static_cast<std::uint32_t>(1 + i % 2);
        world.input(who,
                    Protocol::Input(Say{/*to=*/3, std::string(1, static_cast<char>('A' + i))}));
      });
    }

    world.run_for(60s);
    for (const NodeId id : {1, 2, 3}) world.restart(id);
    world.run_for(10s);

    const auto received = world.view<Listener::View>(3).received;
    for (const NodeId id : {1, 2}) {
      const std::string said = world.view<Listener::View>(id).said;
      EXPECT_GT(said.size(), 5U) << "the crashes should not have swallowed nearly all inputs";
      EXPECT_EQ(received.at(id.value), said) << "seed " << seed;
    }
  }
}

TEST(Durable, ARestartRestoresStateAndRepeatsOutputs) {
  sim::World world(7);
  add_listeners(world);
  for (int i = 0; i < 5; ++i) world.input(1, Protocol::Input(Say{/*to=*/3, "x"}));
  world.run_for(1s);
  const auto before = world.view<Listener::View>(3);
  ASSERT_EQ(before.received.at(1), "xxxxx");
  ASSERT_GT(before.beats, 3);

  world.crash(3);
  world.run_for(1s);
  world.restart(3);
  const auto after = world.view<Listener::View>(3);
  EXPECT_EQ(after.received, before.received);
  EXPECT_EQ(after.sum, before.sum)
      << "replay should reuse the original clock readings and random choices";
  EXPECT_EQ(after.beats, before.beats);

  world.run_for(1s);
  EXPECT_GT(world.view<Listener::View>(3).beats, before.beats)
      << "the restart should have restored the timer";
  EXPECT_EQ(world.outputs<Protocol::Output>(3).size(), 10U)
      << "the five outputs should appear twice";
}

TEST(Durable, NothingIsSentWhenAllIsAcknowledged) {
  sim::World world(7);
  add_listeners(world);
  world.input(1, Protocol::Input(Say{/*to=*/3, "x"}));
  world.run_for(5s);
  const std::uint64_t delivered = world.delivered();
  EXPECT_EQ(delivered, 2U) << "the message and its acknowledgement";

  world.run_for(60s);
  EXPECT_EQ(world.delivered(), delivered);
}

TEST(Durable, RubbishIsDropped) {
  sim::World world(7);
  world.add(1, [] { return make_node(Listener()); });  // not wrapped by make_durable()
  world.add(2, [] { return make_durable(make_node(Listener())); });
  world.input(1, Protocol::Input(Say{2, "x"}));
  world.run_for(1s);
  EXPECT_EQ(world.delivered(), 1U);
  EXPECT_TRUE(world.view<Listener::View>(2).received.empty());
}

}  // namespace
}  // namespace octet::durable
