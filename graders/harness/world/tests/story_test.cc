#include "graders/harness/world/report/story.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "graders/harness/world/about.h"

namespace octet::grading {
namespace {

using enum trace::Event::Kind;

/// Returns the three best-ranked lines of a run in which unrelated steps precede the violation.
std::string best_lines(trace::Events events, const trace::Event& violation) {
  for (int i = 0; i < 30; ++i)
    events.push_back({.kind = fire, .node = 2, .name = "Tick", .state = std::to_string(i)});
  events.push_back(violation);
  std::vector<StoryLine> story = story_of({.world = "playback",
                                           .violation = mention(1),
                                           .witnesses = {events.size()},
                                           .events = events},
                                          {}, /*is_timeout=*/false);
  std::ranges::stable_sort(story, {}, &StoryLine::rank);
  return story.at(0).text + '\n' + story.at(1).text + '\n' + story.at(2).text;
}

std::string story_of_timeout(const trace::Trace& run) {
  std::string text;
  for (const StoryLine& line : story_of(run, {}, /*is_timeout=*/true)) text += line.text + '\n';
  return text;
}

TEST(Story, OfABadRecoveryShowsWhatSetTheStateAndWhatWasWritten) {
  EXPECT_EQ(best_lines(
                {{.kind = start, .node = 1, .state = R"({"term":0})"},
                 {.kind = fire, .node = 1, .name = "Timeout", .state = R"({"term":1})"},
                 {.kind = persist, .node = 1, .cause = 2, .name = "Term", .json = R"({"term":0})"}},
                {.kind = start, .node = 1, .state = R"({"term":0})"}),
            "node 1 starts (the violation)\n  term 1 -> 0\n"
            "node 1's Timeout fires\n  term 0 -> 1; writes Term\n"
            "node 1 writes Term to its disk: term 0");
}

TEST(Story, PointsOutADuplicateAndAMissingWrite) {
  const trace::Event put{
      .kind = deliver, .node = 3, .peer = 1, .name = "Put", .json = "7", .state = "{}"};
  EXPECT_PRED_FORMAT2(
      testing::IsSubstring, "node 3 gets Put from 1 again: 7\n  writes nothing",
      best_lines({put, {.kind = persist, .node = 3, .cause = 1}, put}, {.kind = start, .node = 1}));
}

TEST(Story, OfATimeoutShowsOneRoundOfTheCycle) {
  const std::string state = R"({"n":0})";
  trace::Trace run{.violation = mention(2), .nodes = {1, 2}};
  trace::Events& events = run.events;
  for (const NodeId id : run.nodes) events.push_back({.kind = start, .node = id, .state = state});
  for (std::uint64_t id = 1; id <= 50; ++id) {
    events.push_back({.kind = fire, .node = 1, .name = "Retry", .state = state});
    events.push_back(
        {.kind = send, .node = 1, .peer = 2, .id = id, .cause = events.size(), .name = "Ask"});
    events.push_back(
        {.kind = deliver, .node = 2, .peer = 1, .id = id, .name = "Ask", .state = state});
  }

  EXPECT_EQ(story_of_timeout(run),
            "node 2 shows no progress after 0.000 s, sends nothing, and has no timer; this kind of "
            "cycle occurs 50 times:\n"
            "node 1's Retry fires\n  sends Ask to 2\n"
            "node 2 gets Ask from 1 again\n"
            "node 1 ends with n 0\n"
            "node 2 ends with n 0\n");
}

TEST(Story, OfATimeoutDoesNotCountDuplicatesAsRounds) {
  const std::string state = R"({"n":0})";
  trace::Trace run{.violation = mention(2), .nodes = {1, 2}};
  trace::Events& events = run.events;
  for (const NodeId id : run.nodes) events.push_back({.kind = start, .node = id, .state = state});

  for (std::uint64_t id = 1; id <= 50; ++id) {
    events.push_back({.kind = fire, .node = 1, .name = "Retry", .state = state});
    events.push_back(
        {.kind = send, .node = 1, .peer = 2, .id = id, .cause = events.size(), .name = "Ask"});

    const trace::Event copy{
        .kind = deliver, .node = 2, .peer = 1, .id = id, .name = "Ask", .state = state};
    events.insert(events.end(), 2, copy);
  }

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "occurs 50 times", story_of_timeout(run));
}

TEST(Story, OfATimeoutShowsTheLostMessageWithTheAwaitedValue) {
  const Description task("a task is late", {.values = {R"({"task":7})"}});
  const trace::Trace run{
      .violation = task,
      .nodes = {1, 2},
      .events = {
          {.kind = start, .node = 1},
          {.kind = send, .node = 1, .peer = 2, .id = 1, .name = "Assign", .json = R"({"task":7})"},
          {.kind = lose, .node = 1, .peer = 2, .id = 1}}};

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "node 1 sends Assign to 2 (lost): task 7",
                      story_of_timeout(run));
}

TEST(Story, DoesNotDateAFaultThatIsOlderThanTheTrace) {
  constexpr std::chrono::seconds begin{100};
  const trace::Trace run{.violation = mention(1),
                         .nodes = {1, 2},
                         .events = {{.kind = note, .at = begin, .text = "the end of a long run"},
                                    {.kind = crash, .at = begin, .node = 2},
                                    {.kind = crash, .at = 2 * begin, .node = 1}}};

  std::string text;
  for (const StoryLine& line : story_of(run, {}, /*is_timeout=*/true))
    text += line.when + ": " + line.text + '\n';
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "earlier: node 2 crashes\n200.000 s: node 1 crashes",
                      text);
}

TEST(Story, OfATimeoutShowsACycleThatGoesOnRatherThanOneThatHasStopped) {
  const NodeId crashed = 3;
  const std::string state = R"({"n":0})";
  trace::Trace run{.violation = mention(1) + " waits for " + mention(crashed), .nodes = {1, 2, 3}};
  for (const NodeId id : run.nodes)
    run.events.push_back({.kind = start, .node = id, .state = state});

  for (int second = 1; second <= 50; ++second) {
    run.events.push_back({.kind = deliver,
                          .at = std::chrono::seconds(second),
                          .node = 1,
                          .peer = second <= 10 ? crashed : NodeId(2),
                          .name = "Heartbeat",
                          .state = state});
  }

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "occurs 40 times:\nnode 1 gets Heartbeat from 2",
                      story_of_timeout(run));
}

TEST(Story, DoesNotCallTheStateBeforeAnExceptionFinal) {
  const trace::Trace run{.violation = mention(1),
                         .nodes = {1},
                         .events = {{.kind = start, .node = 1, .state = R"({"n":0})"},
                                    {.kind = fire, .node = 1, .name = "Tick"},
                                    {.kind = fail, .node = 1, .cause = 2, .text = "out of range"}}};

  EXPECT_EQ(story_of(run, {}, /*is_timeout=*/false).back().text,
            "before its last step, node 1 had n 0");
}

/// Returns the lines that a report includes even on a small screen.
std::string essential_lines(const trace::Trace& run, bool is_timeout) {
  constexpr int max_rank = 2;
  std::string text;
  for (const StoryLine& line : story_of(run, {}, is_timeout)) {
    if (line.rank <= max_rank) text += line.text + '\n';
  }
  return text;
}

TEST(Story, OfATimeoutShowsWhatNoLongerHappens) {
  trace::Trace run{.violation = mention(2), .nodes = {1, 2}};
  trace::Events& events = run.events;
  events.push_back({.kind = send, .node = 1, .peer = 2, .name = "Assign"});
  events.push_back({.kind = fire, .node = 1, .name = "Silence", .state = "{}"});
  events.push_back({.kind = fire, .node = 1, .name = "Silence", .state = "{}"});
  for (int second = 1; second <= 50; ++second) {
    const Duration at = std::chrono::seconds(second);
    events.push_back({.kind = set_timer, .at = at, .node = 2, .name = "Tick"});
    events.push_back({.kind = fire, .at = at, .node = 2, .name = "Tick", .state = "{}"});
    events.push_back({.kind = send, .at = at, .node = 2, .peer = 1, .name = "Heartbeat"});
    events.push_back({.kind = set_timer, .at = at, .node = 1, .name = "Silence"});
  }

  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "node 1 sends Assign to 2 (no node sends another)\n"
                      "node 1's Silence fires (the last of 2)\n",
                      essential_lines(run, /*is_timeout=*/true));
}

TEST(Story, OfATimeoutShowsAnAttemptThatKeepsFailing) {
  trace::Trace run{.nodes = {1, 2}};
  trace::Events& events = run.events;
  for (std::uint64_t term = 1; term <= 9; ++term) {
    const Duration at = std::chrono::seconds(term);
    const std::string state = R"({"term":)" + std::to_string(term) + "}";
    events.push_back({.kind = fire, .at = at, .node = 1, .name = "Timeout", .state = state});

    events.push_back({.kind = send,
                      .at = at,
                      .node = 1,
                      .peer = 2,
                      .id = term,
                      .cause = events.size(),
                      .name = "Ask"});

    events.push_back({.kind = deliver,
                      .at = at,
                      .node = 2,
                      .peer = 1,
                      .id = term,
                      .name = "Ask",
                      .state = state});
  }

  const std::string lines = essential_lines(run, /*is_timeout=*/true);
  EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "no progress", lines);
  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "node 1's Timeout fires 8 times, up to the end; one of these rounds:\n"
                      "node 1's Timeout fires\n  term 7 -> 8; sends Ask to 2\n"
                      "node 2 gets Ask from 1",
                      lines);
}

/// Appends a delivery that the run's latest step has caused, and returns it.
trace::Event& reply(trace::Events& events, NodeId from, NodeId to, const char* name) {
  const std::uint64_t id = events.size();
  const Duration at = events.back().at + std::chrono::milliseconds(1);
  events.push_back(
      {.kind = send, .at = at, .node = from, .peer = to, .id = id, .cause = id, .name = name});
  return events.emplace_back(trace::Event{
      .kind = deliver, .at = at, .node = to, .peer = from, .id = id, .name = name, .state = "0"});
}

TEST(Story, OfATimeoutShowsAMessageStormAwayFromTheStuckNode) {
  trace::Trace run{.violation = mention(3), .nodes = {1, 2, 3}};
  run.events.push_back({.kind = start, .node = 1, .state = "0"});
  for (int i = 0; i < 1'000; ++i) {
    reply(run.events, 1, 2, "Append");
    reply(run.events, 2, 1, "Reject");
  }

  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "in the last 0.500 s, node 1 gets 251 Reject messages from node 2",
                      essential_lines(run, /*is_timeout=*/true));
}

TEST(Story, OfATimeoutShowsATimerThatIsAlwaysPostponed) {
  trace::Trace run{.violation = mention(1), .nodes = {1}};
  run.events.push_back({.kind = start, .node = 1, .state = "0"});
  run.events.resize(10, {.kind = set_timer, .node = 1, .name = "Suspicion", .text = "due in 5s"});

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "(9 times without firing)",
                      essential_lines(run, /*is_timeout=*/true));
}

TEST(Story, OfATimeoutShowsThePeerThatNeverAnswers) {
  trace::Trace run{.violation = mention(1), .nodes = {1, 2}, .end = std::chrono::seconds(9)};
  run.events.push_back({.kind = input, .node = 1, .name = "Acquire", .state = "0"});
  reply(run.events, 1, 2, "Request");

  EXPECT_PRED_FORMAT2(testing::IsSubstring,
                      "node 2 gets Request from 1 (sends 1 nothing afterward)",
                      essential_lines(run, /*is_timeout=*/true));
}

struct Job {
  int number = 0;
};

TEST(Story, OfATimeoutFollowsTheValueThatItIsAbout) {
  trace::Trace run{.violation = about_value(Job{7}), .nodes = {1, 2}};
  run.events.push_back({.kind = fire, .node = 1, .name = "Tick", .state = "0"});
  reply(run.events, 1, 2, "Assign").json = R"({"attempt":1,"number":7})";
  reply(run.events, 2, 1, "Done").json = R"({"attempt":1,"number":70})";

  EXPECT_EQ(essential_lines(run, /*is_timeout=*/true),
            "node 1's Tick fires\n  sends Assign to 2\n"
            "node 2 gets Assign from 1: attempt 1, number 7\n  sends Done to 1\n");
}

TEST(Story, OfACrashShowsARefusalThatChangedNoView) {
  trace::Trace run{.violation = mention(1), .kind = FailureKind::crash};
  const auto reply = [](const char* json) -> trace::Event {
    return {.kind = deliver, .node = 1, .peer = 2, .name = "Reply", .json = json, .state = "{}"};
  };
  run.events.assign(2, reply(R"({"success":false})"));
  run.events.resize(50, reply(R"({"success":true})"));
  run.events.push_back({.kind = fire, .node = 1, .name = "Tick"});
  run.witnesses = {run.events.size()};

  EXPECT_PRED_FORMAT2(testing::IsSubstring, "(the last of 2 like it): success false",
                      essential_lines(run, /*is_timeout=*/false));
}

TEST(Story, OfAShrunkRunShowsARequestThatTimedOut) {
  const trace::Trace run{.world = "playback",
                         .violation = mention(1),
                         .witnesses = {4},
                         .events = {{.kind = fire, .node = 1, .name = "Deadline", .state = "{}"},
                                    {.kind = emit, .node = 1, .cause = 1, .name = "Unknown"},
                                    {.kind = input, .node = 1, .name = "Get", .state = "{}"},
                                    {.kind = emit, .node = 1, .cause = 3, .name = "Got"}}};

  EXPECT_EQ(essential_lines(run, /*is_timeout=*/false),
            "node 1's Deadline fires (outputs Unknown)\n"
            "node 1 gets input Get\n"
            "node 1 outputs Got (the violation)\n");
}

TEST(Story, OfALongRunFollowsTheNumberOfTheWrongOutput) {
  const std::string ours = R"({"number":7})";
  trace::Trace run{.world = "simulator", .violation = mention(2) + " aborts transaction 7 (5e.1)"};
  trace::Events& events = run.events;
  events.push_back({.kind = start, .node = 1, .state = R"({"open":1})"});
  events.push_back({.kind = emit, .node = 1, .cause = 1, .name = "Committed", .json = ours});
  events.push_back(
      {.kind = fire, .node = 1, .name = "Retry", .json = ours, .state = R"({"open":0})"});
  for (int i = 0; i < 30; ++i) {
    events.push_back({.kind = emit, .node = 1, .name = "Committed", .json = R"({"number":70})"});
  }
  events.push_back({.kind = input, .node = 2, .name = "Abort", .state = "{}"});
  events.push_back(
      {.kind = emit, .node = 2, .cause = events.size(), .name = "Aborted", .json = ours});
  run.witnesses = {events.size()};

  EXPECT_EQ(essential_lines(run, /*is_timeout=*/false),
            "node 1 outputs Committed: number 7\n"
            "node 1's Retry fires: number 7\n  open 1 -> 0\n"
            "node 2 gets input Abort\n"
            "node 2 outputs Aborted (the violation): number 7\n");
}

}  // namespace
}  // namespace octet::grading
