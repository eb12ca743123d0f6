#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>

#include "runtime/operators.h"

/// Part 6e: sums and counts for windows of time (Akidau et al. 2015). The numbers in parentheses
/// refer to the rules of lesson 6e.
///
/// You write the class Windows, an operator that never sees the end of its input:
///
///     explicit Windows(const WindowConfig& config);
///
///     // The next item of an input, from 0 to config.inputs - 1. Returns the resulting outputs.
///     std::vector<Output> receive(std::size_t input, const Item& item);
///
///     // Lists the members that can change, like a node's serialize() (6e.8).
///     template <class Archive> void serialize(Archive& archive);
namespace octet::streams {

using operators::operator==, operators::operator<<;

/// A point in event time, which can be before 1970.
using Instant = std::chrono::sys_time<std::chrono::milliseconds>;

struct Event {
  std::string key;
  std::int64_t value = 0;
  Instant time{};
  bool operator==(const Event&) const = default;
};
/// The input expects no more events from before this time. One that arrives anyway might be late
/// (6e.5). An input's watermarks never decrease.
struct Watermark {
  Instant time{};
};
/// The input has no data for now. Until its next watermark, it does not hold back the operator's
/// watermark (6e.3).
struct Idle {};
using Item = std::variant<Event, Watermark, Idle>;

/// Windows of a fixed `size` that start at every multiple of `slide`, which is at most `size`. They
/// are called tumbling if the two are equal, and sliding otherwise.
struct Sliding {
  std::chrono::milliseconds size{};
  std::chrono::milliseconds slide{};
};
/// One window for each burst of activity on a key, ending after `gap` without an event (6e.2).
struct Sessions {
  std::chrono::milliseconds gap{};
};

struct WindowConfig {
  std::variant<Sliding, Sessions> windows = {};
  std::chrono::milliseconds allowed_lateness{};  // how long late events are accepted (6e.5)
  std::size_t inputs = 1;
};

/// When a result was computed, relative to the watermark.
enum class Pane : std::uint8_t {
  early,    // before the watermark has reached the end of the window; optional
  on_time,  // when the watermark reached the end of the window (6e.4)
  late,     // after a late event (6e.5)
};

/// Aggregate of a key's events so far in the window [begin, end).
struct Result {
  std::string key;
  Instant begin{};
  Instant end{};
  std::int64_t sum = 0;
  std::uint64_t count = 0;
  Pane pane = Pane::on_time;
  bool operator==(const Result&) const = default;
};
/// The event arrived too late for all its windows and is not counted.
struct TooLate {
  Event event;
  bool operator==(const TooLate&) const = default;
};
using Output = std::variant<Result, TooLate>;

}  // namespace octet::streams
