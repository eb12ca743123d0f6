#include <chrono>

#include "graders/harness/graded_test.h"
#include "graders/stage6-mapreduce/windows/windows_stream.h"

namespace octet::streams::grader {
namespace {

using namespace std::chrono_literals;

// A line reads receive(input, item, outputs). An event(time, value) is numbered by its value, so
// on_time(begin, end, values) and late() list the events in a window.

GRADED_TEST(Windows, LateEvents, 2,
            "a complete window accepts late events for `allowed_lateness`, and no longer" +
                cite("6e.5")) {
  for (const auto lateness : {1ms, 5'000ms, 60'000ms}) {
    WindowsStream stream({.windows = Sliding{10s, 10s}, .allowed_lateness = lateness});
    stream.receive(0, event(5s, 1));
    stream.receive(0, watermark(9s));
    stream.receive(0, event(1s, 2));  // behind the watermark, but the window is still open
    stream.receive(0, watermark(10s), {on_time(0s, 10s, {1, 2})});
    stream.receive(0, event(0s, 3), {late(0s, 10s, {1, 2, 3})});
    stream.receive(0, event(9s, 4, "b"), {late(0s, 10s, {4}, "b")});
    stream.receive(0, watermark(10s + lateness - 1ms));
    stream.receive(0, event(10s - 1ms, 5), {late(0s, 10s, {1, 2, 3, 5})});
    stream.receive(0, watermark(10s + lateness));
    stream.expect_too_late(event(10s - 1ms, 6));
    stream.expect_too_late(event(0s, 7, "c"));
  }

  WindowsStream stream({.windows = Sliding{10s, 10s}});
  stream.receive(0, event(5s, 1));
  stream.receive(0, watermark(10s), {on_time(0s, 10s, {1})});
  stream.expect_too_late(event(10s - 1ms, 2));
  stream.receive(0, event(10s, 3));
  stream.receive(0, watermark(10min), {on_time(10s, 20s, {3})});
}

GRADED_TEST(Windows, AnExpiredSessionStaysClosed, 1,
            "an event never joins a session that is over, but starts a new one" + cite("6e.5")) {
  WindowsStream stream({.windows = Sessions{10s}});
  stream.receive(0, event(0s, 1));
  stream.receive(0, watermark(10s), {on_time(0s, 10s, {1})});
  stream.receive(0, event(5s, 2));
  stream.receive(0, watermark(15s), {on_time(5s, 15s, {2})});
}

GRADED_TEST(Windows, SessionsMerge, 1,
            "events less than `gap` apart belong to one session, in whatever order they arrive" +
                cite("6e.2")) {
  WindowsStream stream({.windows = Sessions{10s}});
  stream.receive(0, event(0s, 1));
  stream.receive(0, event(10s, 2));
  stream.receive(0, event(29s, 3));
  stream.receive(0, event(40s, 4));
  stream.receive(0, event(60s, 5));
  stream.receive(0, event(-30s, 6));

  stream.receive(0, event(10s - 1ms, 7));  // merges the sessions at 0s and 10s
  stream.receive(0, event(20s, 8));        // joins the session at 29s, but not [0s, 20s)
  stream.receive(0, event(39s, 9));        // joins the session at 40s
  stream.receive(0, event(50s, 10));       // touches two sessions without joining either
  stream.receive(0, event(55s, 11));       // merges the sessions at 50s and 60s

  stream.receive(0, watermark(20s - 1ms), {on_time(-30s, -20s, {6})});
  stream.receive(0, event(20s - 1ms, 12));  // keeps the session open
  stream.receive(0, watermark(20s));
  stream.receive(0, watermark(2min),
                 {on_time(0s, 39s, {1, 2, 3, 7, 8, 12}), on_time(39s, 50s, {4, 9}),
                  on_time(50s, 70s, {5, 10, 11})});
}

GRADED_TEST(Windows, LateEventsMergeSessions, 1,
            "a late event can merge sessions that have already produced a result" + cite("6e.6")) {
  WindowsStream stream({.windows = Sessions{10s}, .allowed_lateness = 30s});
  stream.receive(0, event(0s, 1));
  stream.receive(0, event(12s, 2));
  stream.receive(0, event(30s, 3));

  stream.receive(0, watermark(15s), {on_time(0s, 10s, {1})});
  stream.receive(0, event(5s, 4));  // joins a complete session with an open one
  stream.receive(0, watermark(22s), {on_time(0s, 22s, {1, 2, 4})});
  stream.receive(0, event(21s, 5));  // merges [0s, 22s) with the session at 30s
  stream.receive(0, watermark(45s), {on_time(0s, 40s, {1, 2, 3, 4, 5})});

  stream.receive(0, event(-8s, 6), {late(-8s, 40s, {1, 2, 3, 4, 5, 6})});
  stream.receive(0, event(50s, 7));
  stream.expect_too_late(event(-30s, 8));
  stream.receive(0, watermark(70s - 1ms), {on_time(50s, 60s, {7})});

  // Alone, this event would be too late, but it falls within an unexpired session.
  stream.receive(0, event(20s, 9), {late(-8s, 40s, {1, 2, 3, 4, 5, 6, 9})});
  stream.receive(0, watermark(3min));
  stream.expect_too_late(event(50s, 10));
}

GRADED_TEST(Windows, LateEventsExtendSessions, 1,
            "when late events extend a complete session, its new end decides when it is reported "
            "and when it is over" +
                cite("6e.6")) {
  WindowsStream stream({.windows = Sessions{10s}, .allowed_lateness = 30s});
  stream.receive(0, event(0s, 1));
  stream.receive(0, event(15s, 2));
  stream.receive(0, watermark(35s), {on_time(0s, 10s, {1}), on_time(15s, 25s, {2})});

  stream.receive(0, event(8s, 3), {late(0s, 25s, {1, 2, 3})});      // joins two complete sessions
  stream.receive(0, event(20s, 4), {late(0s, 30s, {1, 2, 3, 4})});  // longer, but still complete
  stream.receive(0, watermark(60s - 1ms));  // expiry is based on the new end
  stream.receive(0, event(1s, 5), {late(0s, 30s, {1, 2, 3, 4, 5})});

  stream.receive(0, watermark(60s));
  stream.expect_too_late(event(20s, 6));
  stream.receive(0, event(48s, 7), {late(48s, 58s, {7})});

  stream.receive(0, event(55s, 8));                         // reopens the session at 48s
  stream.receive(0, event(25s, 9), {late(25s, 35s, {9})});  // creates a separate, older session
  stream.receive(0, watermark(65s), {on_time(48s, 65s, {7, 8})});
  stream.receive(0, event(30s, 10), {late(30s, 40s, {10})});  // [25s, 35s) has expired
}

}  // namespace
}  // namespace octet::streams::grader
