#include "graders/harness/world/report/counterexample.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <vector>
#include "runtime/describe.h"

namespace octet::grading {
namespace {

using Kind = trace::Event::Kind;

bool has(const std::string& line, std::string_view text) {
  return line.find(text) != std::string::npos;
}

/// Builds a fault-free trace with one message per millisecond.
trace::Trace messages(int count) {
  trace::Trace trace;
  for (int i = 0; i < count; ++i) {
    trace.events.push_back({.kind = Kind::deliver,
                            .at = std::chrono::milliseconds(i),
                            .node = 1,
                            .peer = 2,
                            .name = "Beat",
                            .json = "{}"});
  }
  return trace;
}

TEST(Counterexample, OfAShortRunIsTheRun) {
  EXPECT_EQ(counterexample_of(messages(2)),
            (std::vector<std::string>{"     1  0.000000 s  node 1: gets Beat{} from node 2",
                                      "     2  0.001000 s  node 1: gets Beat{} from node 2"}));
}

TEST(Counterexample, LeavesOutTheMiddle) {
  const std::vector<std::string> steps = counterexample_of(messages(100));
  ASSERT_EQ(steps.size(), 13u);
  EXPECT_EQ(steps.front(), "        ... 88 events left out ...");
  EXPECT_TRUE(steps[1].starts_with("    89  ")) << steps[1];
}

TEST(Counterexample, OfTheModelCheckerHasEveryStep) {
  trace::Trace trace = messages(40);
  trace.world = "search";
  EXPECT_EQ(counterexample_of(trace).size(), 40u);
}

TEST(Counterexample, FoldsLinksThatChangeTogether) {
  trace::Trace trace;
  const auto change = [&](Kind kind, int second,
                          const std::vector<std::pair<NodeId, NodeId>>& links) {
    for (const auto& [from, to] : links) {
      trace.events.push_back(
          {.kind = kind, .at = std::chrono::seconds(second), .node = from, .peer = to});
    }
  };

  change(Kind::cut, 1, {{1, 2}, {2, 1}, {1, 3}, {3, 1}});
  change(Kind::heal, 2, {{2, 1}, {3, 1}});
  change(Kind::heal, 3, {{1, 2}, {1, 3}});
  EXPECT_EQ(
      counterexample_of(trace),
      (std::vector<std::string>{"     4  1.000000 s  network: links are cut between {2, 3} and {1}",
                                "     6  2.000000 s  network: links are cut from {1} to {2, 3}",
                                "     8  3.000000 s  network: all links work again"}));
}

TEST(Counterexample, DoesNotElideShortGaps) {
  EXPECT_EQ(counterexample_of(messages(25)).size(), 25u);
  trace::Trace trace = messages(100);
  trace.events[0].kind = Kind::input;
  trace.events[3].kind = Kind::input;
  EXPECT_TRUE(has(counterexample_of(trace)[4], "84 events")) << counterexample_of(trace)[4];
}

TEST(Counterexample, KeepsFaultsWithWhatCameBefore) {
  trace::Trace trace = messages(100);
  trace.events[50].kind = Kind::crash;

  const std::vector<std::string> steps = counterexample_of(trace);
  ASSERT_EQ(steps.size(), 19u);
  EXPECT_TRUE(has(steps[0], "46 events")) << steps[0];
  EXPECT_TRUE(has(steps[1], "0.046000 s")) << steps[1];
  EXPECT_TRUE(steps[5].ends_with("node 1: crashes")) << steps[5];
  EXPECT_TRUE(has(steps[6], "37 events")) << steps[6];
}

TEST(Counterexample, KeepsWhatApplicationsSentAndReceived) {
  trace::Trace trace = messages(100);
  trace.events[20].kind = Kind::input;
  trace.events[30].kind = Kind::emit;

  const std::vector<std::string> steps = counterexample_of(trace);
  ASSERT_EQ(steps.size(), 17u);
  EXPECT_TRUE(has(steps[1], "is asked Beat{} by its application")) << steps[1];
  EXPECT_TRUE(has(steps[3], "tells its application Beat{}")) << steps[3];
}

TEST(Counterexample, KeepsWitnesses) {
  trace::Trace trace = messages(100);
  trace.events[39].name = "Fatal";
  trace.events[50] = {.kind = Kind::set_timer, .node = 1, .cause = 40, .name = "Due"};
  trace.witnesses = {51, 0, 1000};

  const std::vector<std::string> steps = counterexample_of(trace);
  ASSERT_EQ(steps.size(), 15u);
  EXPECT_TRUE(has(steps[0], "39 events")) << steps[0];
  EXPECT_TRUE(has(steps[1], "gets Fatal{} from node 2")) << steps[1];
  EXPECT_TRUE(has(steps[2], "47 events")) << steps[2];
}

TEST(Counterexample, ShowsTheArrivalOfAMissingValue) {
  trace::Trace trace = messages(100);
  trace.violation = describe("leader {} lacks {} = {} of leader {} (it shows {})", NodeId(1),
                             quote("x"), quote("7"), NodeId(2), quote("9"));
  trace.events[20].json = "{\"key\":\"x\",\"value\":\"8\"}";
  trace.events[30].json = "{\"key\":\"x\",\"value\":\"7\"}";
  trace.events[29].state = trace.events[30].state = "{\"x\":\"8\"}";

  const std::vector<std::string> steps = counterexample_of(trace);
  ASSERT_EQ(steps.size(), 15u);
  EXPECT_TRUE(has(steps[1], "\"value\":\"7\"} from node 2  (it shows the same state as before)"))
      << steps[1];
}

TEST(Counterexample, ShowsThePartOfAMessageThatMatters) {
  trace::Trace trace = messages(1);
  trace.violation = describe("leader {} lacks {}", NodeId(1), quote("lost"));
  trace.events[0].json = "[" + std::string(1000, '1') + ",\"lost\"," + std::string(1000, '2') + "]";
  EXPECT_TRUE(has(counterexample_of(trace)[0], "Beat ... \"lost\",222"))
      << counterexample_of(trace)[0];
}

TEST(Counterexample, ShowsTheLastChangesIfTheEndIsIdle) {
  trace::Trace trace = messages(100);
  for (int i = 0; i < 100; ++i) {
    trace.events[static_cast<std::size_t>(i)].state = "{\"term\":" + std::to_string(i / 10) + "}";
  }
  for (std::size_t i = 50; i < 100; ++i) trace.events[i].state = "{\"term\":4}";

  const std::vector<std::string> steps = counterexample_of(trace);
  EXPECT_TRUE(
      std::ranges::any_of(steps, [](const std::string& line) { return has(line, "0.040000 s"); }));
  EXPECT_TRUE(has(steps[steps.size() - 5], "events left out")) << steps[steps.size() - 5];
}

TEST(Counterexample, ShowsALogThatGetsShorterAndANewRole) {
  trace::Trace trace = messages(100);
  trace.violation = "an entry is lost";
  trace.events[9].state = R"({"role":"leader","first":3,"log":["a","b","c"]})";
  trace.events[10].state = R"({"role":"follower","first":3,"log":["a"]})";

  const std::vector<std::string> steps = counterexample_of(trace);
  EXPECT_TRUE(has(steps[1], "(role: \"leader\", now \"follower\"; log loses entries 4 to 5)"))
      << steps[1];
}

TEST(Counterexample, ShowsAllThatChangesWithARole) {
  trace::Trace trace = messages(2);
  trace.events[0].state = R"({"term":1,"role":"candidate","voted_for":1})";
  trace.events[1].state = R"({"term":2,"role":"leader","voted_for":null})";
  const std::string line = counterexample_of(trace).back();
  EXPECT_TRUE(has(line, R"(now "leader"; term: 1, now 2; voted_for: 1, now null)")) << line;
}

TEST(Counterexample, ShowsTheLastChangeOfANamedNode) {
  trace::Trace trace = messages(100);
  trace.violation = describe("participant {} must count 8, but shows 7", NodeId(1));
  for (std::size_t i = 0; i < 100; ++i) {
    trace.events[i].state = i < 50 ? R"({"count":5})" : R"({"count":7})";
    if (i >= 80) trace.events[i].node = 2;
  }
  trace.events[90].state = R"({"count":8})";  // the end is not idle

  const std::vector<std::string> steps = counterexample_of(trace);
  EXPECT_TRUE(steps[1].starts_with("    51  ")) << steps[1];
  EXPECT_TRUE(steps[1].ends_with("  (count: 5, now 7)")) << steps[1];
}

TEST(Counterexample, SaysWhoseTwinANodeIs) {
  trace::Trace trace = messages(100);
  trace.events[2] = {.kind = Kind::start, .node = 9, .text = "a twin of node 1"};
  EXPECT_TRUE(counterexample_of(trace)[2].ends_with("node 9: starts: a twin of node 1"));
}

TEST(Counterexample, ShortensLongContents) {
  trace::Trace trace = messages(1);
  trace.events[0].json = "{\"text\":\"" + std::string(1000, 'x') + "\"}";
  const std::string line = counterexample_of(trace).front();
  EXPECT_LT(line.size(), 200u);
  EXPECT_TRUE(has(line, "xxx... (891 bytes more) from node 2")) << line;
}

}  // namespace
}  // namespace octet::grading
