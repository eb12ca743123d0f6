// Part 6e: aggregating out-of-order events in windows of event time. This file covers windows and
// watermarks, windows_late_test.cc covers late events, and windows_random_test.cc generates whole
// streams.

#include <chrono>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/memory/solution_memory.h"
#include "graders/stage6-mapreduce/windows/windows_stream.h"

/// These tests list a stream's items with their expected outputs, using values to number the
/// events. A line reads receive(input, item, outputs), and windows are Sliding{size, slide}.
namespace octet::streams::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(
    Windows, BeginAndEnd, 1,
    "an event is counted in the window [begin, end) that contains its timestamp, even before 1970" +
        cite("6e.1")) {
  WindowsStream stream({.windows = Sliding{10s, 10s}});
  stream.receive(0, event(-10s - 1ms, 1));
  stream.receive(0, event(-10s, 2));
  stream.receive(0, event(-1ms, 3));
  stream.receive(0, event(0s, 4));
  stream.receive(0, event(1ms, 5));
  stream.receive(0, event(10s - 1ms, 6));
  stream.receive(0, event(10s, 7));
  stream.receive(0, event(0s, 8, ""));

  stream.receive(0, watermark(2min),
                 {on_time(-20s, -10s, {1}), on_time(-10s, 0s, {2, 3}), on_time(0s, 10s, {4, 5, 6}),
                  on_time(0s, 10s, {8}, ""), on_time(10s, 20s, {7})});
}

GRADED_TEST(Windows, LargeTimesAndSums, 1,
            "present-day timestamps and 64-bit sums do not overflow" + cite("6e.1")) {
  WindowsStream stream({.windows = Sliding{10s, 10s}});
  constexpr std::chrono::seconds today = 1'800'000'000s;
  constexpr std::int64_t large = 1'000'000'000'000'000'001;
  stream.receive(0, event(today, large));
  stream.receive(0, event(today + 10s - 1ms, large));
  stream.receive(0, watermark(today + 10s), {on_time(today, today + 10s, {large, large})});
}

GRADED_TEST(Windows, SlidingWindowsOverlap, 1,
            "an event is counted in every sliding window that contains its timestamp" +
                cite("6e.1")) {
  WindowsStream halves({.windows = Sliding{10s, 5s}});
  halves.receive(0, event(-1ms, 1));
  halves.receive(0, event(0s, 2));
  halves.receive(0, event(5s - 1ms, 3));
  halves.receive(0, event(5s, 4));
  halves.receive(0, event(5s - 1ms, 5, "b"));
  halves.receive(0, watermark(1min),
                 {on_time(-10s, 0s, {1}), on_time(-5s, 5s, {1, 2, 3}), on_time(0s, 10s, {2, 3, 4}),
                  on_time(5s, 15s, {4}), on_time(-5s, 5s, {5}, "b"), on_time(0s, 10s, {5}, "b")});

  WindowsStream thirds({.windows = Sliding{10s, 3s}});
  thirds.receive(0, event(0s, 1));
  thirds.receive(0, event(1s - 1ms, 2));
  thirds.receive(0, event(1s, 3));
  thirds.receive(0, event(3s, 4));
  thirds.receive(
      0, watermark(1min),
      {on_time(-9s, 1s, {1, 2}), on_time(-6s, 4s, {1, 2, 3, 4}), on_time(-3s, 7s, {1, 2, 3, 4}),
       on_time(0s, 10s, {1, 2, 3, 4}), on_time(3s, 13s, {4})});
}

GRADED_TEST(Windows, OneResultOnTime, 3,
            "a window produces one on-time result as soon as the watermark reaches its end" +
                cite("6e.4")) {
  WindowsStream stream({.windows = Sliding{10s, 10s}, .allowed_lateness = 1min});
  stream.receive(0, event(15s, 1));
  stream.receive(0, event(3s, 2));
  stream.receive(0, event(3s, 3, "b"));

  stream.receive(0, watermark(10s - 1ms));
  stream.receive(0, event(10s - 1ms, 4));  // the last millisecond of the window
  stream.receive(0, watermark(10s), {on_time(0s, 10s, {2, 4}), on_time(0s, 10s, {3}, "b")});
  stream.receive(0, watermark(10s));
  stream.receive(0, watermark(10s + 1ms));

  stream.receive(0, event(20s - 1ms, 5));
  stream.receive(0, event(61s, 6));
  stream.receive(0, watermark(20s - 1ms));
  stream.receive(0, watermark(65s), {on_time(10s, 20s, {1, 5})});
  stream.receive(0, watermark(5min), {on_time(60s, 70s, {6})});
}

GRADED_TEST(
    Windows, TheSlowestInputDecides, 1,
    "a window is not complete until the watermark of every active input has reached its end" +
        cite("6e.3")) {
  WindowsStream stream({.windows = Sliding{10s, 10s}, .inputs = 3});
  stream.receive(0, event(5s, 1));
  stream.receive(0, watermark(30s));
  stream.receive(2, watermark(20s));
  stream.receive(1, event(6s, 2));  // input 1 has had no watermark yet

  stream.receive(1, watermark(9s));
  stream.receive(1, event(9s, 3));
  stream.receive(1, event(12s, 4));
  stream.receive(1, watermark(11s), {on_time(0s, 10s, {1, 2, 3})});

  stream.receive(2, event(25s, 5));
  stream.receive(1, watermark(1min), {on_time(10s, 20s, {4})});
  stream.receive(2, watermark(1min), {on_time(20s, 30s, {5})});
  stream.receive(0, watermark(40s));
}

GRADED_TEST(Windows, IdleInputs, 1,
            "an idle input does not hold back the watermark, or move it backward when it returns" +
                cite("6e.3")) {
  WindowsStream stream({.windows = Sliding{10s, 10s}, .allowed_lateness = 15s, .inputs = 3});
  stream.receive(2, Idle{});
  stream.receive(0, event(5s, 1));
  stream.receive(1, watermark(8s));
  stream.receive(0, watermark(20s));

  stream.receive(1, Idle{}, {on_time(0s, 10s, {1})});
  stream.receive(1, event(16s, 2), {late(10s, 20s, {2})});  // input 1 stays idle
  stream.receive(0, event(25s, 3));
  stream.receive(0, watermark(30s), {on_time(20s, 30s, {3})});

  stream.receive(1, watermark(9s));  // resumes with an old watermark
  stream.receive(1, event(16s, 4), {late(10s, 20s, {2, 4})});
  stream.receive(1, event(35s, 5));
  stream.receive(0, watermark(50s));
  stream.receive(1, watermark(39s));
  stream.receive(1, watermark(41s), {on_time(30s, 40s, {5})});

  stream.receive(0, event(45s, 6));
  for (const std::size_t input : {0U, 1U, 2U}) stream.receive(input, Idle{});
  stream.receive(2, event(55s, 7));
  stream.receive(2, watermark(2min), {on_time(40s, 50s, {6}), on_time(50s, 60s, {7})});
  stream.receive(1, watermark(1min));
  stream.receive(2, watermark(3min));
}

/// Sends 20 new long keys per second, some too late, and checks the operator's size. Windows expire
/// within two minutes, which bounds the state that is needed.
void expect_bounded_state(const WindowConfig& config) {
  constexpr std::size_t key_size = 350;
  constexpr int keys_per_second = 20;
  constexpr int timely_per_second = 15;
  constexpr int window_lifetime = 120;  // in seconds, including the allowed lateness

  // An operator may store each key several times, for example in an index of deadlines (6e.7).
  constexpr std::size_t max_copies = 4;
  constexpr std::size_t max_state_bytes = max_copies * keys_per_second * window_lifetime * key_size;

  const grading::SolutionMemory memory;
  const auto windows = make_windows(config);
  std::int64_t counted = 0;
  constexpr int seconds = 3'600;
  for (int second = 0; second < seconds; ++second) {
    const Instant now(second * 1s);
    for (int i = 0; i < keys_per_second; ++i) {
      std::string key =
          std::to_string(second * keys_per_second + i) + " was here, and never returns";
      key.resize(key_size, '.');
      windows->receive(0, Event{key, 1, i < timely_per_second ? now : now - 1h});
    }
    if (second % 10 != 0) continue;
    for (const Output& output : windows->receive(0, Watermark{now})) {
      const auto* const result = std::get_if<Result>(&output);
      if (result != nullptr && result->pane == Pane::on_time) counted += result->sum;
    }
  }

  EXPECT_GE(counted, timely_per_second * (seconds - window_lifetime))
      << "the windows must count all events" << cite("6e.4");
  EXPECT_LE(windows->save().size(), max_state_bytes)
      << "the saved state must not keep old windows, because they are over" << cite("6e.7");
  EXPECT_LE(memory.taken(), max_state_bytes + grading::SolutionMemory::tolerance)
      << "the operator uses too much memory; it must discard windows that are over" << cite("6e.7");
}

GRADED_TEST(Windows, StateIsReleased, 1,
            "the operator keeps no state for windows that can no longer change" + cite("6e.7")) {
  expect_bounded_state({.windows = Sliding{60s, 60s}, .allowed_lateness = 60s});
  expect_bounded_state({.windows = Sessions{60s}, .allowed_lateness = 60s});
}

}  // namespace
}  // namespace octet::streams::grader
