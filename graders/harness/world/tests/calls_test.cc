#include "graders/harness/calls.h"

#include <gtest/gtest.h>

#include <optional>

#include "runtime/sim/world.h"
#include "runtime/tests/toy.h"

/// The toy node ignores Do{0} and responds to any other Do{n} by completing call n.
namespace octet::grading {
namespace {

using namespace std::chrono_literals;
using toy::Protocol;
using ToyCalls = Calls<sim::World, int, int>;

struct Client {
  sim::World world{1};
  ToyCalls calls{world};
  std::optional<std::size_t> ended = {};  // call completed by the latest output

  Client() {
    const auto answer = [](toy::Toy&, int number, toy::Context& ctx) {
      if (number > 0) ctx.emit(toy::Emitted{number});
    };
    world.add(1, [=] { return make_node(toy::Toy{.script = {.on_do = answer}}); });
    world.listen<Protocol::Output>(1, [this](const Protocol::Output& output) {
      const int number = std::get<toy::Emitted>(output).number;
      ended = calls.end(1, static_cast<std::uint64_t>(number), number);
    });
  }

  std::size_t call(int answer) {
    const std::uint64_t number = calls.next_number(1);
    world.input(1, Protocol::Input(toy::Do{answer}));
    return calls.begin(1, number, answer);
  }
};

TEST(Calls, EndOnce) {
  Client client;
  const std::size_t first = client.call(0);
  const std::size_t second = client.call(2);
  EXPECT_FALSE(client.calls[second].end) << "a listener runs after input()";

  client.world.run_for(1ms);
  EXPECT_EQ(client.ended, second);
  EXPECT_EQ(client.calls[second].end, 2);
  EXPECT_EQ(client.calls.open(), std::vector{first});
  EXPECT_EQ(client.calls.ended(), 1U);

  client.world.input(1, Protocol::Input(toy::Do{2})).run_for(1ms);
  EXPECT_FALSE(client.ended) << "call 2 has ended before";
}

TEST(Calls, ACrashLeavesThemOpen) {
  Client client;
  const std::size_t call = client.call(0);
  EXPECT_TRUE(client.calls.is_open(call));

  client.world.crash(1);
  EXPECT_FALSE(client.calls.is_open(call));

  client.world.restart(1);
  client.world.input(1, Protocol::Input(toy::Do{1}));
  client.world.run_for(1ms);
  EXPECT_FALSE(client.ended) << "call 1 belongs to an earlier incarnation";
  EXPECT_EQ(client.calls.next_number(1), 1U);
}

TEST(Calls, TheLastOutputBeforeACrashCounts) {
  Client client;
  client.world.crash_after_effects(1, 1);
  const std::size_t call = client.call(1);
  EXPECT_FALSE(client.world.is_up(1));
  client.world.run_for(1ms);
  EXPECT_EQ(client.ended, call);
}

}  // namespace
}  // namespace octet::grading
