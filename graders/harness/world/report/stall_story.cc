#include "graders/harness/world/report/stall_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string_view>

#include "runtime/text/count_of.h"
#include "runtime/trace/idle.h"
#include "runtime/trace/stall.h"

namespace octet::grading {
namespace {

using StepKind = trace::Event::Kind;

std::string in_seconds(Duration time) {
  return fmt::format("{:.3f} s", std::chrono::duration<double>(time).count());
}

std::string node_name(NodeId node) {
  return "node " + mention(node);
}

Duration end_of_run(const trace::Trace& trace) {
  return trace.events.empty() ? trace.end : std::max(trace.end, trace.events.back().at);
}

std::vector<Lead> round_of(const trace::Cycle& cycle) {
  std::vector<Lead> round;
  for (const std::uint64_t step : cycle.steps) round.push_back({step});
  return round;
}

bool is_pending(const trace::Trace& trace, const trace::Stall& stall, const std::string& timer) {
  return stall.timers && std::ranges::any_of(*stall.timers, [&](const trace::Repetition& each) {
           return trace.events[each.last - 1].name == timer;
         });
}

/// Returns the stuck node's last timer or message of a type that has occurred only once or twice
/// since its last progress, or 0. Unlike a heartbeat, such an event should have made a difference.
std::uint64_t ignored_step(const trace::Trace& trace, const trace::Stall& stall) {
  constexpr std::size_t max_occurrences = 2;
  if (!stall.has_view) return 0;

  std::map<std::string_view, trace::Repetition> types;
  for (std::uint64_t number = stall.progress + 1; number <= trace.events.size(); ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.node != stall.node || event.kind > StepKind::input) continue;
    types[event.name] = {.count = types[event.name].count + 1, .last = number};
  }

  // Amid regular traffic, a rare message is most likely just a leftover.
  const bool is_busy = !stall.received.empty() && stall.received.front().count > max_occurrences;

  std::uint64_t last = 0;
  for (const auto& [name, type] : types) {
    const trace::Event& event = trace.events[type.last - 1];
    const bool is_telling = event.kind == StepKind::fire
                                ? !is_pending(trace, stall, event.name)
                                : !is_busy && event.at < trace::last_quarter_of(trace);
    if (type.count <= max_occurrences && is_telling) last = std::max(last, type.last);
  }
  return last;
}

/// Returns the step in which a peer got its last message from the stuck node, if that peer has sent
/// nothing back although it had plenty of time, or 0. The fault then often lies with the peer.
std::uint64_t unanswered_step(const trace::Trace& trace, const trace::Stall& stall) {
  std::map<NodeId, std::uint64_t> unanswered;
  std::uint64_t last_input = 0;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    const trace::Event& event = trace.events[number - 1];
    if (event.kind == StepKind::input && event.node == stall.node) last_input = number;
    if (event.kind == StepKind::deliver && event.peer == stall.node)
      unanswered[event.node] = number;

    const bool is_answer = event.kind == StepKind::send && event.peer == stall.node;
    const bool is_excused = event.kind == StepKind::crash || event.kind == StepKind::pause;
    if (is_answer || is_excused) unanswered.erase(event.node);
  }

  // Without an input, the node isn't waiting for anything, and its last message needs no answer.
  if (last_input == 0) return 0;
  const Duration halfway = (trace.events[last_input - 1].at + end_of_run(trace)) / 2;

  std::uint64_t last = 0;
  for (const auto& [peer, step] : unanswered) {
    if (step > last_input && trace.events[step - 1].at < halfway) last = std::max(last, step);
  }
  return last;
}

std::vector<Lead> last_events_of(const trace::Trace& trace, const trace::Stall& stall) {
  std::vector<Lead> leads = {
      {stall.progress, stall.has_view ? " (its last progress)" : ""},
      {ignored_step(trace, stall), " (its view stays the same)"},
      {unanswered_step(trace, stall), " (sends " + mention(stall.node) + " nothing afterward)"},
      {stall.lost.empty() ? 0 : stall.lost.front(), " (lost, and never sent again)"},
      {stall.last_timer, " (its last timer)"}};

  std::erase_if(leads, [](const Lead& lead) { return lead.event == 0; });
  return leads;
}

/// Describes a node whose state has stopped changing, although it may well be healthy.
std::string describe_standstill(const trace::Trace& trace, const trace::Stall& stall) {
  const std::string node = node_name(stall.node);
  const char* const stands_still = stall.has_view ? "shows no progress" : "outputs nothing";
  const std::uint64_t last_change = std::max(stall.progress, stall.last_timer);
  if (last_change == 0) {  // the trace begins late, so the node's silence means little
    const Duration begin = trace.events.empty() ? Duration() : trace.events.front().at;
    return fmt::format("{} {} after {}, where this trace begins", node, stands_still,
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
               is_recent ? fmt::format("time runs out at {}; after {}, {} {}",
                                       in_seconds(end_of_run(trace)), in_seconds(last), node,
                                       stall.has_view ? "keeps its state" : stands_still)
                         : fmt::format("{} {} after {}", node, stands_still, in_seconds(last)));
  return fmt::to_string(fmt::join(facts, ", "));
}

Routine standstill_of(const trace::Trace& trace, const trace::Stall& stall) {
  const trace::Cycle cycle = trace::find_cycle(trace, stall);
  Routine routine{.sentence = describe_standstill(trace, stall), .round = round_of(cycle)};
  if (cycle.count > 0)
    routine.sentence += "; this kind of cycle occurs " + count_of(cycle.count, "time") + ':';
  return routine;
}

Routine describe_storm(const trace::Trace& trace, const trace::Cycle& storm) {
  const trace::Event& first = trace.events[storm.first - 1];
  const std::string what =
      first.kind == StepKind::deliver
          ? fmt::format("{} gets {} {} messages from {}", node_name(first.node), storm.count,
                        first.name, node_name(first.peer))
          : fmt::format("{} handles {} {} times", node_name(first.node), first.name, storm.count);
  return {.sentence = fmt::format("in the last {}, {}; one of these rounds:",
                                  in_seconds(end_of_run(trace) - first.at), what),
          .round = round_of(storm)};
}

Routine describe_attempt(const trace::Trace& trace, const trace::Cycle& attempt) {
  const trace::Event& timer = trace.events[attempt.first - 1];
  Routine routine{
      .sentence = fmt::format("{}'s {} fires {} times, up to the end; one of these rounds:",
                              node_name(timer.node), timer.name, attempt.count),
      .round = history_of_timer(trace, attempt.steps.front())};

  // A timer that simply sets itself again would show the previous round as well.
  std::erase_if(routine.round, [&](const Lead& lead) {
    return trace.events[lead.event - 1].kind == StepKind::fire;
  });
  for (const std::uint64_t step : attempt.steps) routine.round.push_back({step});
  return routine;
}

/// Adds one pending timer of each type, namely the one that has been postponed most often.
void add_timers(const trace::Trace& trace, const trace::Stall& stall, StallStory& story) {
  if (!stall.timers) return;

  std::vector<trace::Repetition> timers = *stall.timers;
  std::ranges::stable_sort(timers, std::greater(), &trace::Repetition::count);

  std::set<std::string_view> types;
  for (const auto& [count, last] : timers) {
    if (!types.insert(trace.events[last - 1].name).second) continue;
    if (count > 1) {
      story.postponed_timers.push_back({last, fmt::format(" ({} times without firing)", count)});
    } else {
      story.other_timers.push_back({last, " (still pending)"});
    }
  }
}

}  // namespace

Routine restless_routine_of(const trace::Trace& trace) {
  if (const trace::Cycle storm = trace::find_storm(trace); storm.count > 0)
    return describe_storm(trace, storm);

  const trace::Cycle attempt = trace::find_repeated_attempt(trace);
  if (attempt.count == 0) return {};

  // Another node's attempts matter only if they affect the one that we are waiting for.
  const std::optional<trace::Stall> stall = trace::find_stall(trace);
  if (stall && stall->progress < attempt.steps.front()) return {};
  return describe_attempt(trace, attempt);
}

StallStory stall_story_of(const trace::Trace& trace) {
  constexpr std::size_t max_mentioned = 3;

  StallStory story{.routine = restless_routine_of(trace)};
  const std::optional<trace::Stall> stall = trace::find_stall(trace);
  if (!stall) return story;

  if (story.routine.sentence.empty()) {
    story.leads = last_events_of(trace, *stall);
    story.routine = standstill_of(trace, *stall);
    add_timers(trace, *stall, story);
  }

  for (const NodeId id : trace.violation.mentions.nodes | std::views::take(max_mentioned)) {
    const std::optional<trace::Stall> other = trace::stall_of(trace, id);
    if (id == stall->node || !other || !other->timers) continue;
    if (other->timers->empty()) story.without_timers.push_back(id);
  }
  return story;
}

}  // namespace octet::grading
