#include "graders/harness/world/stall_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/trace/idle.h"
#include "runtime/trace/stall.h"

namespace octet::grading {
namespace {

std::string in_seconds(Duration time) {
  return fmt::format("{:.3f} s", std::chrono::duration<double>(time).count());
}

std::vector<Lead> last_events_of(const trace::Stall& stall) {
  std::vector<Lead> leads;
  if (stall.progress > 0) leads.push_back({stall.progress, " (its last progress)"});
  if (!stall.lost.empty()) leads.push_back({stall.lost.front(), " (lost, and never sent again)"});
  if (stall.last_timer > 0) leads.push_back({stall.last_timer, " (its last timer)"});
  return leads;
}

/// Describes a node whose state has stopped changing, although it may well be healthy.
std::string describe_standstill(const trace::Trace& trace, const trace::Stall& stall) {
  const std::string node = "node " + mention(stall.node);
  const std::uint64_t last_change = std::max(stall.progress, stall.last_timer);
  if (last_change == 0) {  // the trace begins late, so the node's silence means little
    const Duration begin = trace.events.empty() ? Duration() : trace.events.front().at;
    return fmt::format("{} shows no progress after {}, where this trace begins", node,
                       in_seconds(begin));
  }

  std::vector<std::string> facts;
  if (stall.received.empty()) facts.emplace_back("receives nothing");
  if (stall.sent.empty()) facts.emplace_back("sends nothing");
  if (stall.timers && stall.timers->empty()) facts.emplace_back("and has no timer");

  // A deadline can pass while the node is in the middle of a task, so we don't call that a stall.
  const Duration last = trace.events[last_change - 1].at;
  const bool is_recent = last > trace::last_quarter_of(trace);
  facts.insert(facts.begin(),
               is_recent
                   ? fmt::format("time runs out at {}; after {}, {} keeps its state",
                                 in_seconds(std::max(trace.end, last)), in_seconds(last), node)
                   : fmt::format("{} shows no progress after {}", node, in_seconds(last)));
  return fmt::to_string(fmt::join(facts, ", "));
}

}  // namespace

std::optional<StallStory> stall_story_of(const trace::Trace& trace) {
  const std::optional<trace::Stall> stall = trace::find_stall(trace);
  if (!stall) return std::nullopt;

  StallStory story{.leads = last_events_of(*stall), .sentence = describe_standstill(trace, *stall)};
  if (const trace::Cycle cycle = trace::find_cycle(trace, *stall); cycle.count > 0) {
    story.sentence += fmt::format("; this kind of cycle occurs {} times:", cycle.count);
    story.round = cycle.steps;
    return story;
  }

  const bool is_changing =
      stall->progress > 0 && trace.events[stall->progress - 1].at > trace::last_quarter_of(trace);
  const trace::Cycle attempt = is_changing ? trace::find_repeated_attempt(trace) : trace::Cycle();
  if (attempt.steps.empty()) return story;

  const trace::Event& timer = trace.events[attempt.steps.front() - 1];
  return StallStory{
      .sentence = fmt::format("node {}'s {} fires {} times, up to the end; one of these rounds:",
                              std::string(mention(timer.node)), timer.name, attempt.count),
      .round = attempt.steps};
}

}  // namespace octet::grading
