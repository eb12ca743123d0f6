#include "tools/shared/replay/steps.h"

#include <gtest/gtest.h>

#include <sstream>

#include "runtime/tests/error_of.h"
#include "tools/shared/console/errors.h"

namespace octet::replay {
namespace {

using Kind = trace::Event::Kind;

/// Returns a trace in which node 1 increments a counter, node 2 receives a message and crashes, and
/// client 2 (not to be confused with node 2) makes a call.
trace::Trace run() {
  return {
      .title = "Counter.Counts",
      .world = "simulator",
      .seed = 7,
      .violation = "2 heard nothing",
      .witnesses = {4},
      .replay = "./lab replay 9 Counter.Counts --seed 7",
      .nodes = {1, 2},
      .events = {
          {.kind = Kind::start, .node = 1, .state = R"({"count":0,"log":[]})"},
          {.kind = Kind::start, .node = 2, .state = R"({"count":0})"},
          {.kind = Kind::input, .node = 1, .name = "Add", .state = R"({"count":1,"log":["a"]})"},
          {.kind = Kind::crash, .node = 2},
          {.kind = Kind::call, .node = 2, .peer = 1, .id = 1, .name = "Get"}}};
}

std::string steps(const Selection& selection) {
  std::ostringstream out;
  write_steps(out, run(), selection);
  return out.str();
}

TEST(Steps, EachEventShowsWhatItChanged) {
  const std::string text = steps({});
  EXPECT_TRUE(text.contains("VIOLATED: 2 heard nothing")) << text;
  EXPECT_TRUE(text.contains("node 1 gets input Add\n")) << text;
  EXPECT_TRUE(text.contains("  count 0 -> 1, log[1] = \"a\"\n")) << text;
  EXPECT_TRUE(text.contains("   4*")) << text;
  EXPECT_FALSE(text.contains("after event")) << text;
}

TEST(Steps, UntilAnEventShowsWhatNodesKnowThen) {
  const std::string text = steps({.until = 3});
  EXPECT_FALSE(text.contains("crashes")) << text;
  EXPECT_TRUE(text.contains("after event 3:\nnode 1: {\"count\":1,\"log\":[\"a\"]}\n")) << text;
  EXPECT_TRUE(text.contains("node 2: {\"count\":0}\n")) << text;
  EXPECT_TRUE(steps({.until = 1}).contains("node 2: has not run yet\n"));
  EXPECT_TRUE(steps({.until = 4}).contains("node 2: is down\n"));
}

TEST(Steps, OneNodeAlone) {
  const std::string text = steps({.node = 2});
  EXPECT_TRUE(text.contains("node 2 crashes")) << text;
  EXPECT_FALSE(text.contains("node 1 ")) << text;
  EXPECT_FALSE(text.contains("client 2")) << text;
}

TEST(Steps, FoldsStepsThatChangeNothing) {
  trace::Trace trace = run();
  trace.events.resize(
      105, {.kind = Kind::fire, .node = 1, .name = "Tick", .state = trace.events[2].state});
  std::ostringstream out;
  write_steps(out, trace, {});
  EXPECT_TRUE(out.str().contains("node 1's Tick fires\n")) << out.str();
  EXPECT_TRUE(out.str().ends_with("... 99 similar events without a change ...\n")) << out.str();
}

/// A leader whose view stays the same, while two of three rejections lower a private variable.
trace::Trace run_with_members() {
  const auto rejection = [](std::string members) {
    return trace::Event{.kind = Kind::deliver,
                        .node = 1,
                        .peer = 4,
                        .name = "Reject",
                        .json = R"({"hint":0})",
                        .state = R"({"term":1})",
                        .members = std::move(members)};
  };
  trace::Trace trace = run();
  trace.witnesses.clear();
  trace.events = {{.kind = Kind::start,
                   .node = 1,
                   .state = R"({"term":1})",
                   .members = R"({"followers_":{"[4]":{"next":3,"match":0}}})"},
                  rejection(R"({"followers_":{"[4]":{"next":2,"match":0}}})"),
                  rejection(R"({"followers_":{"[4]":{"next":1,"match":0}}})"),
                  rejection("")};
  return trace;
}

std::string steps_with_members(const Selection& selection) {
  std::ostringstream out;
  write_steps(out, run_with_members(), selection, {.handlers = {{{"Reject", "raft.cc:7"}}}});
  return out.str();
}

TEST(Steps, AChangeThatTheViewHidesIsNotFolded) {
  const std::string text = steps_with_members({});
  EXPECT_TRUE(text.contains("followers_[4].next 3 -> 2\n")) << text;
  EXPECT_TRUE(text.contains("followers_[4].next 2 -> 1\n")) << text;
}

TEST(Steps, WhyListsTheHistoryOfOneVariable) {
  const std::string text = steps_with_members({.why = "followers_[4].next"});
  EXPECT_TRUE(text.contains("followers_[4].next is 3\n")) << text;
  EXPECT_TRUE(text.contains("step 3: node 1 gets Reject from 4\n")) << text;
  EXPECT_TRUE(text.contains("  handler   raft.cc:7\n")) << text;
  EXPECT_TRUE(text.ends_with("./lab replay 9 Counter.Counts --seed 7 --gdb --until 3\n")) << text;

  EXPECT_FALSE(steps_with_members({.why = "followers_[4].match"}).contains("Reject"));
  EXPECT_TRUE(steps_with_members({.until = 2, .why = "followers_[4]"}).contains("step 2: "));
}

TEST(Steps, WhyShowsWhatHasChangedInsideAMap) {
  const std::string text = steps_with_members({.why = "followers_"});
  EXPECT_TRUE(text.contains("  followers_[4].next 2 -> 1\n")) << text;
}

TEST(Steps, WhyChoosesTheVariableOfTheFailure) {
  trace::Trace trace = run_with_members();
  trace.witnesses = {3};
  std::ostringstream out;
  write_steps(out, trace, {.why = variable_of_failure});
  EXPECT_TRUE(out.str().contains("  followers_[4].next 3 -> 2\n")) << out.str();
}

TEST(Steps, WhyKeepsTheLatestChangesThatFitOnTheScreen) {
  trace::Trace trace = run_with_members();
  for (int round = 0; round < 50; ++round) {
    trace.events.insert(trace.events.end(), {trace.events[1], trace.events[2]});
  }
  std::ostringstream out;
  write_steps(out, trace, {.why = "followers_"}, {.rows = 20});

  EXPECT_LE(std::ranges::count(out.str(), '\n'), 20) << out.str();
  EXPECT_TRUE(out.str().contains("earlier changes, which --full shows")) << out.str();
  EXPECT_TRUE(out.str().contains(" 104 ")) << out.str();
}

TEST(Steps, EachNodeGetsTheHandlerOfItsOwnClass) {
  const lab::SolutionFiles files = {{"a.h", R"(struct Client {
    void on(const Ping& ping) {}
    void on(const Call& call) {}
  };
  struct Log {
    void on(const Ping& ping) {}
    int entries_;
  };
  struct Server {
    void on(const Ping& ping);
    Log log_;
  };
  void Server::on(const Ping& ping) {})"}};
  const trace::Trace trace{.nodes = {1, 2, 3},
                           .events = {{.kind = Kind::deliver,
                                       .node = 1,
                                       .name = "Ping",
                                       .members = R"({"log_":{"entries_":0}})"},
                                      {.kind = Kind::input, .node = 2, .name = "Call"},
                                      {.kind = Kind::deliver, .node = 2, .name = "Ping"},
                                      {.kind = Kind::deliver, .node = 3, .name = "Ping"}}};
  const Handlers handlers = locate_handlers(trace, files, "starter");

  EXPECT_EQ(location_of(trace.events[0], trace, handlers), "starter/a.h:13");
  EXPECT_EQ(location_of(trace.events[2], trace, handlers), "starter/a.h:2");
  EXPECT_EQ(location_of(trace.events[3], trace, handlers), std::nullopt);
}

TEST(Steps, WhyNamesTheVariablesThatExist) {
  EXPECT_EQ(error_of<lab::UsageError>([] { check(run_with_members(), {.why = "next"}); }),
            "there is no variable next: this run has followers_");
}

TEST(Steps, FitInEightyColumns) {
  trace::Trace trace = run();
  trace.events[2].json = R"({"text":")" + std::string(500, 'x') + R"(","last":7})";
  std::stringstream out;
  write_steps(out, trace, {});
  EXPECT_TRUE(out.str().contains("last 7")) << out.str();
  for (std::string line; std::getline(out, line);) EXPECT_LE(line.size(), 80U) << line;
}

TEST(Steps, RejectsUnknownEventsAndNodes) {
  const auto error_message = [](const Selection& selection) {
    return error_of<lab::UsageError>([&] { check(run(), selection); });
  };
  EXPECT_EQ(error_message({.until = 6}), "there is no event 6: this run has events 1 to 5");
  EXPECT_EQ(error_message({.until = 0}), "there is no event 0: this run has events 1 to 5");
  EXPECT_EQ(error_message({.node = 3}), "there is no node 3: this run has nodes 1, 2");
  EXPECT_EQ(error_message({.until = 4, .node = 2}), "");
}

}  // namespace
}  // namespace octet::replay
