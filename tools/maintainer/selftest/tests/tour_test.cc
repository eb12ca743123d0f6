#include "tools/maintainer/tours/cut.h"

#include <gtest/gtest.h>

#include <chrono>

#include "tools/shared/console/errors.h"

namespace octet::tour {
namespace {

using namespace std::chrono_literals;
using Kind = trace::Event::Kind;

/// Returns a trace in which node 3 crashes early. Node 1 then sends two heartbeats, of which only
/// the second changes the receiver's state.
trace::Trace two_heartbeats() {
  return {
      .nodes = {1, 2, 3, 4},
      .end = 9s,
      .events = {{.kind = Kind::start, .node = 2, .state = R"({"term":1})"},
                 {.kind = Kind::crash, .at = 1s, .node = 3},
                 {.kind = Kind::send, .at = 2s, .node = 1, .peer = 2, .id = 1, .name = "Beat"},
                 {.kind = Kind::deliver, .at = 2s, .node = 2, .peer = 1, .id = 1, .name = "Beat"},
                 {.kind = Kind::send, .at = 2s, .node = 2, .peer = 1, .id = 2, .cause = 4},
                 {.kind = Kind::send, .at = 3s, .node = 1, .peer = 2, .id = 3, .name = "Beat"},
                 {.kind = Kind::deliver, .at = 3s, .node = 2, .id = 3, .state = R"({"term":2})"},
                 {.kind = Kind::emit, .at = 3s, .node = 2, .cause = 7, .name = "News"},
                 {.kind = Kind::emit, .at = 5s, .node = 4, .name = "Late"}}};
}

TEST(Tour, HidesEventsUnlessTheyLeadToAChange) {
  const lab::MarkedRun tour{
      .from = 1500ms, .to = 4s, .hide = {"Beat"}, .marks = {{"node 2 ... News"}}};
  const trace::Trace part = cut(two_heartbeats(), tour);
  std::vector<Kind> kinds;
  for (const trace::Event& event : part.events) kinds.push_back(event.kind);
  EXPECT_EQ(kinds, (std::vector{Kind::note, Kind::crash, Kind::send, Kind::deliver, Kind::emit}));
  EXPECT_EQ(part.witnesses, std::vector<std::uint64_t>{5});
  EXPECT_EQ(part.nodes, (std::vector<NodeId>{1, 2, 3}));
}

TEST(Tour, KeepsTheStateOfAHiddenEvent) {
  const lab::MarkedRun tour{.hide = {"now 2", "News"}, .marks = {{"Late"}}};
  const trace::Trace part = cut(two_heartbeats(), tour);
  const trace::Event& note = part.events.at(part.events.size() - 2);
  EXPECT_EQ(note.kind, Kind::note);
  EXPECT_EQ(note.state, R"({"term":2})");
  EXPECT_NO_THROW(check_faithful(part, two_heartbeats(), tour));
}

TEST(Tour, AStaleStateIsDetected) {
  const lab::MarkedRun tour{.marks = {{"Late"}}};
  trace::Trace part = cut(two_heartbeats(), tour);
  part.events.at(6).state.clear();
  EXPECT_THROW(check_faithful(part, two_heartbeats(), tour), lab::Failure);
}

TEST(Tour, AHiddenCrashIsDetected) {
  trace::Trace run = two_heartbeats();
  run.events.at(1).node = 1;
  const lab::MarkedRun tour{.hide = {"crashes"}, .marks = {{"Late"}}};
  EXPECT_THROW(check_faithful(cut(run, tour), run, tour), lab::Failure);
}

TEST(Tour, FailsIfTheRunDoesNotFitAMark) {
  EXPECT_NO_THROW(cut(two_heartbeats(), {.marks = {{"term: 1, now 2"}}}));
  EXPECT_THROW(cut(two_heartbeats(), {.marks = {{"term: 1, now 2"}, {"crashes"}}}), lab::Failure);
}

}  // namespace
}  // namespace octet::tour
