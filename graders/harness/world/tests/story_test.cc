#include "graders/harness/world/story.h"

#include <gtest/gtest.h>

#include <algorithm>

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
    events.push_back({.kind = send, .node = 1, .peer = 2, .id = id, .cause = events.size()});
    events.push_back(
        {.kind = deliver, .node = 2, .peer = 1, .id = id, .name = "Ask", .state = state});
  }

  std::string text;
  for (const StoryLine& line : story_of(run, {}, /*is_timeout=*/true)) text += line.text + '\n';
  EXPECT_EQ(text,
            "node 2 shows no progress after 0.000 s, sends nothing, and has no timer; this cycle "
            "repeats 50 times:\n"
            "node 1's Retry fires\n"
            "node 2 gets Ask from 1 again\n"
            "node 1 ends with n 0\n"
            "node 2 ends with n 0\n");
}

}  // namespace
}  // namespace octet::grading
