#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "runtime/node.h"

/// Generates executions of several processes and computes their happened-before relation without
/// using logical clocks.
namespace octet::clocks::grader {

struct Event {
  enum class Kind { local, send, receive };
  NodeId process;
  Kind kind = Kind::local;
  int message = 0;            // ID of the message sent or received
  std::int64_t clock_us = 0;  // the physical clock of the process
};

/// Sequence of events in which every message is sent before it is received, although messages can
/// be lost, delayed and duplicated.
using Execution = std::vector<Event>;

/// Within one execution, the physical clocks of any two processes differ by less than this.
inline constexpr std::int64_t max_skew_us = 500;

/// Describes an event, for example "process 7 receives m3".
std::string text(const Event& event);

/// Names an event by its line in the counterexample, since a duplicate has the same text.
std::string name_of(const Execution& execution, std::size_t index);

/// Returns, for each event, the events that happened before it.
std::vector<std::set<std::size_t>> causal_pasts(const Execution& execution);

/// The timestamps that the solution assigned to an execution, along with the verdict.
struct CheckResult {
  std::vector<std::string> timestamps;  // one per event, formatted for the counterexample
  std::string violation;                // empty if the timestamps are valid
};
using Checker = std::function<CheckResult(const Execution&)>;

/// Runs `checker` on random executions of increasing length. If one fails, we shrink it by removing
/// events for as long as it keeps failing, and report the result as the counterexample.
void expect_sound_in_random_executions(const Checker& checker);

/// Timestamps every event using the solution's clocks. make(process) creates a clock, and
/// timestamp(clock, event, message) advances it, where `message` is null unless the event is a
/// receive.
template <class Timestamp, class Make, class StampEvent>
std::vector<Timestamp> timestamps_of(const Execution& execution, Make make, StampEvent timestamp) {
  std::map<NodeId, decltype(make(NodeId()))> clocks;
  std::map<int, Timestamp> sent;
  std::vector<Timestamp> timestamps;
  for (const Event& event : execution) {
    auto& clock = clocks[event.process];
    if (!clock) clock = make(event.process);
    const bool receives = event.kind == Event::Kind::receive;
    timestamps.push_back(timestamp(*clock, event, receives ? &sent.at(event.message) : nullptr));
    if (event.kind == Event::Kind::send) sent.emplace(event.message, timestamps.back());
  }
  return timestamps;
}

}  // namespace octet::clocks::grader
