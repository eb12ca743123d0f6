#include "viewer/timers.h"

#include <gtest/gtest.h>

namespace octet::view {
namespace {

using namespace std::chrono_literals;

/// Returns the span of a timer that is set after one second, with `next` following 400 ms later.
TimerSpan span_ended_by(trace::Event::Kind next) {
  const trace::Event set{.kind = trace::Event::Kind::set_timer,
                         .at = 1s,
                         .node = 1,
                         .name = "Retry",
                         .text = "due in 300ms to 1.5s"};
  return timer_spans({.events = {set, {.kind = next, .at = 1400ms, .node = 1, .name = "Retry"}}})
      .at(0);
}

TEST(Timers, ATimerIsDueWhenItFires) {
  EXPECT_EQ(span_ended_by(trace::Event::Kind::fire), (TimerSpan{1, "Retry", 1s, 1400ms, 1400ms}));
}

TEST(Timers, AStoppedTimerKeepsItsLatestDeadline) {
  using enum trace::Event::Kind;
  for (const trace::Event::Kind kind : {set_timer, cancel_timer, crash}) {
    EXPECT_EQ(span_ended_by(kind), (TimerSpan{1, "Retry", 1s, 1400ms, 2500ms}));
  }
}

}  // namespace
}  // namespace octet::view
