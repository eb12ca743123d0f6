#include "runtime/trace/stall.h"

#include <gtest/gtest.h>

#include "runtime/sim/world.h"

namespace octet::trace::stall_test {
namespace {

using enum Event::Kind;
using Numbers = std::vector<std::uint64_t>;

/// Builds a trace in which `events` follow the starts of nodes 1 to 3 (events 1 to 3).
Trace run_with(const Events& events, const Mentions& mentions = {}) {
  Trace trace{.violation = {"it takes too long", mentions}, .nodes = {1, 2, 3}};
  for (const NodeId id : trace.nodes) {
    trace.events.push_back({.kind = start, .node = id, .state = R"({"count":0})"});
  }
  trace.events.insert(trace.events.end(), events.begin(), events.end());
  return trace;
}

/// Returns a delivery after which the node's state is `count`. Changing the count is progress.
Event gets(NodeId node, const char* name, int count = 0) {
  return {.kind = deliver,
          .node = node,
          .name = name,
          .state = R"({"count":)" + std::to_string(count) + "}"};
}

Event sends_to_2(std::uint64_t id, const char* name, const char* json) {
  return {.kind = send, .node = 1, .peer = 2, .id = id, .name = name, .json = json};
}

Event loses(std::uint64_t id) {
  return {.kind = lose, .node = 1, .peer = 2, .id = id};
}

Stall stall_after(const Events& events, const Mentions& mentions = {.nodes = {2}}) {
  return find_stall(run_with(events, mentions)).value();
}

TEST(Stall, IsAtTheFirstNamedNodeThatRuns) {
  EXPECT_EQ(stall_after({}, {.nodes = {3, 2}}).node, NodeId(3));
  EXPECT_EQ(stall_after({{.kind = crash, .node = 3}}, {.nodes = {3, 2}}).node, NodeId(2));
  EXPECT_FALSE(find_stall({}).has_value());
}

TEST(Stall, IsAtTheFirstNamedNodeEvenIfAllAreNamed) {
  EXPECT_EQ(stall_after({gets(3, "A", 1)}, {.nodes = {3, 1, 2}}).node, NodeId(3));
}

TEST(Stall, IsOtherwiseAtAnOpenCallAndIsNeverGuessed) {
  Events events = {gets(1, "A", 1), {.kind = call, .node = 7, .peer = 3, .id = 1}};
  EXPECT_EQ(stall_after(events, {}).node, NodeId(3));

  events.push_back({.kind = result, .node = 7, .id = 1});
  EXPECT_FALSE(find_stall(run_with(events)).has_value());
}

TEST(Stall, CountsWhatCameAfterTheLastChangeOrOutput) {
  Events events = {gets(2, "A"), gets(2, "A", 1), gets(2, "B", 1), gets(2, "B", 1),
                   gets(2, "A", 1)};

  const Stall stall = stall_after(events);
  EXPECT_EQ(stall.progress, 5U);
  ASSERT_EQ(stall.received.size(), 2U);
  EXPECT_EQ(stall.received[0].count, 2U);
  EXPECT_EQ(stall.received[0].last, 7U);

  events.push_back({.kind = emit, .node = 2, .cause = 8});
  EXPECT_TRUE(stall_after(events).received.empty());
}

TEST(Stall, KnowsThePendingTimers) {
  const Event set = {.kind = set_timer, .node = 2, .name = "Due"};
  for (const Event::Kind end : {fire, cancel_timer, start}) {
    EXPECT_TRUE(stall_after({set, {.kind = end, .node = 2, .name = "Due"}}).timers.value().empty());
  }
  EXPECT_FALSE(stall_of({.nodes = {1}}, 1).value().timers.has_value())
      << "timers should be unknown without a start event";
}

TEST(Stall, CountsHowOftenATimerWasSetSinceItFired) {
  const Event set = {.kind = set_timer, .node = 2, .name = "Due"};
  const Event fires = {.kind = fire, .node = 2, .name = "Due"};

  const Repetition timer = stall_after({set, fires, set, set}).timers.value().at(0);
  EXPECT_EQ(timer.count, 2U);
  EXPECT_EQ(timer.last, 7U);
}

TEST(Stall, GivingUpIsNoProgress) {
  Events events = {gets(2, "A", 1), {.kind = fire, .node = 2, .state = R"({"count":0})"}};
  EXPECT_EQ(stall_after(events).progress, 4U);
  EXPECT_EQ(stall_after(events).last_timer, 5U);

  events.push_back({.kind = set_timer, .node = 2, .name = "Again"});
  EXPECT_EQ(stall_after(events).progress, 5U);
  EXPECT_EQ(stall_after(events).last_timer, 0U);
}

TEST(Stall, HasOnlyLossesThatTheSenderCouldHaveRepaired) {
  const Event put = sends_to_2(1, "Put", "1");
  EXPECT_EQ(stall_after({put, loses(1)}).lost, Numbers{4});
  EXPECT_EQ(stall_after({put, loses(1), sends_to_2(2, "Put", "1")}).lost, Numbers());
  EXPECT_EQ(stall_after({put, loses(1), {.kind = cut, .node = 1, .peer = 2}}).lost, Numbers());
  EXPECT_EQ(stall_after({put, loses(1)}, {.nodes = {3}}).lost, Numbers());
}

TEST(Stall, HasALossInASeriesOnlyIfItsValueIsMissing) {
  const Events events = {sends_to_2(1, "Put", R"("x")"), loses(1), sends_to_2(2, "Put", R"("y")"),
                         loses(2), gets(2, "Put")};
  EXPECT_EQ(stall_after(events).lost, Numbers());
  EXPECT_EQ(stall_after(events, {.nodes = {2}, .values = {"y"}}).lost, Numbers{6});
}

TEST(Stall, HasNoLossesThatItsProgressHasOvertaken) {
  Events events = {sends_to_2(1, "Ask", "1"), loses(1), sends_to_2(2, "Tell", "1"), loses(2)};
  EXPECT_EQ(stall_after(events).lost, (Numbers{4, 6}));
  events.push_back(gets(2, "Other", 1));
  EXPECT_EQ(stall_after(events).lost, Numbers());
}

TEST(Stall, ATimeoutCountsOnlyIfTheTestThenFails) {
  using namespace std::chrono_literals;
  const auto counts = [](const std::function<void(sim::World&)>& then) {
    sim::World world(1);
    world.at(2s, [] {}).run_until([] { return false; }, 1s);
    then(world);
    world.run_for(2s);
    return world.violation().is_timeout;
  };

  EXPECT_TRUE(counts([](sim::World& world) { world.fail("an answer comes", "none came"); }));
  EXPECT_FALSE(counts([](sim::World& world) { world.always("safe", [] { return "it is not"; }); }));
  EXPECT_FALSE(counts([](sim::World&) {}));
}

}  // namespace
}  // namespace octet::trace::stall_test
