#include "graders/harness/world/report/counterexample.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "graders/harness/text.h"
#include "graders/harness/world/links.h"
#include "graders/harness/world/report/stall_story.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/clues.h"
#include "runtime/trace/digests.h"
#include "runtime/trace/stall.h"
#include "runtime/trace/summary.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

constexpr std::size_t max_content = 120;  // bytes of a message or record
constexpr std::size_t max_remark = 200;

/// Shortens `text` while ensuring that `part` remains visible.
std::string shortened_around(std::string_view part, std::string_view text) {
  constexpr std::size_t lead = 40;
  const std::size_t at = text.find(part);
  const bool is_at_begin = at == std::string_view::npos || at + part.size() <= max_content;
  if (text.size() <= max_content || is_at_begin) return shortened(text, max_content);

  std::size_t begin = std::min(at, text.find_first_of("{[,", at - lead));
  if (text[begin] == ',') ++begin;
  return " ... " + shortened(text.substr(begin), max_content);
}

std::string to_string(const trace::SummaryEvent& entry, trace::Event event) {
  event.json = shortened_around(entry.clue, trace::with_short_digests(event.json));
  const std::string at = fmt::format("{:>6}  {}", entry.number, trace::time_text(event.at));
  if (event.kind == trace::Event::Kind::note) return fmt::format("{}  {}", at, event.text);
  const std::string remark = shortened(trace::with_short_digests(entry.remark), max_remark);
  return fmt::format("{}  {}: {}{}", at, actor_of(event), to_sentence(event),
                     remark.empty() ? "" : fmt::format("  ({})", remark));
}

/// Returns the event, or a single note summarizing a group of simultaneous link changes.
trace::Event shown_event(const trace::Trace& trace, std::uint64_t number) {
  const trace::Event& event = trace.events[number - 1];
  if (!trace::continues_link_change(trace, number)) return event;
  const std::string links = describe_links(std::span(trace.events).first(number));
  return {.at = event.at, .text = "network: " + shortened(links, max_remark)};
}

/// Returns the last few lines printed during the summary's events, keyed by event number.
std::map<std::uint64_t, std::vector<std::string>> shown_prints(
    const trace::Trace& trace, const std::vector<trace::SummaryEvent>& summary) {
  constexpr std::size_t max_of_one_event = 8;
  constexpr std::size_t max_in_total = 20;

  std::size_t left = max_in_total;
  std::map<std::uint64_t, std::vector<std::string>> shown;
  for (auto each = summary.rbegin(); each != summary.rend() && left > 0; ++each) {
    const std::vector<std::string> lines = lines_printed_in(trace.events[each->number - 1]);
    const std::size_t count = std::min({lines.size(), max_of_one_event, left});
    left -= count;
    if (count < lines.size()) shown[each->number].emplace_back("...");
    for (const std::string& line : std::span(lines).last(count)) {
      shown[each->number].push_back(shortened(line, max_remark));
    }
  }
  return shown;
}

std::string timers_text(const trace::Trace& trace, const std::vector<trace::Repetition>& timers) {
  if (timers.empty()) return "it has no timer, so only a message or an input can make it act";
  std::vector<std::string> names;
  for (const auto& [count, last] : timers) {
    const trace::Event& timer = trace.events[last - 1];
    const std::string postponed = fmt::format("; set {} times without firing", count);
    names.push_back(fmt::format("{}{} (set in event {}, {}{})", timer.name, timer.json, timer.cause,
                                timer.text, count > 1 ? postponed : ""));
  }
  return shortened(fmt::format("its timers: {}", fmt::join(names, "; ")), max_remark);
}

std::string remark_line(const std::string& text) {
  return "        " + text;
}

std::string event_line(const trace::Trace& trace, std::uint64_t number,
                       const std::string& remark = "") {
  return to_string({.number = number, .remark = remark}, trace.events[number - 1]);
}

/// Builds the lines that describe a stalled node, one section at a time.
class StallReport {
 public:
  StallReport(const trace::Trace& trace, const trace::Stall& stall) : trace_(trace), stall_(stall) {
    lines_.push_back("what node " + mention(stall.node) + " was doing when time ran out:");
  }

  void add_last_progress() {
    if (stall_.progress == 0) {
      const Duration begin = trace_.events.empty() ? Duration() : trace_.events.front().at;
      say(fmt::format("this trace begins only at {:.3f} s, and shows no progress after that",
                      std::chrono::duration<double>(begin).count()));
      return;
    }

    const std::string* const before = trace::states_before(trace_)[stall_.progress - 1];
    const std::string& after = trace_.events[stall_.progress - 1].state;
    say(stall_.has_view ? "its last progress:"
                        : "its last start or output, the only progress that we can see:");
    show(stall_.progress, before != nullptr ? trace::all_changes(*before, after) : "");
  }

  void add_traffic_since() {
    say(stall_.received.empty() ? "it has received nothing since"
                                : "received since, without progress:");
    show_repeated(stall_.received);

    say(stall_.sent.empty() ? "it has sent nothing since" : "sent since:");
    show_repeated(stall_.sent);
  }

  void add_lost_messages() {
    if (stall_.lost.empty()) return;
    say("lost, and never sent again:");
    for (const std::uint64_t number : stall_.lost | std::views::take(max_of_a_kind)) show(number);
  }

  void add_timers() {
    if (stall_.last_timer > 0) {
      say("it gives up here, and has no timer left:");
      show(stall_.last_timer);
    } else if (stall_.timers) {
      say(timers_text(trace_, *stall_.timers));
    }
  }

  const std::vector<std::string>& lines() const { return lines_; }

 private:
  static constexpr std::size_t max_of_a_kind = 2;

  void say(const std::string& text) { lines_.push_back(remark_line(text)); }

  void show(std::uint64_t number, const std::string& remark = "") {
    lines_.push_back(event_line(trace_, number, remark));
  }

  void show_repeated(const std::vector<trace::Repetition>& all) {
    for (const auto& [count, last] : all | std::views::take(max_of_a_kind)) {
      show(last, count > 1 ? fmt::format("the last of {}", count) : "");
    }
    if (all.size() > max_of_a_kind) say("... and rarer ones ...");
  }

  const trace::Trace& trace_;
  const trace::Stall& stall_;
  std::vector<std::string> lines_;
};

std::vector<std::string> stuck_node_of(const trace::Trace& trace) {
  const std::optional<trace::Stall> stall = trace::find_stall(trace);
  if (!stall) return {};

  StallReport report(trace, *stall);
  report.add_last_progress();
  report.add_traffic_since();
  report.add_lost_messages();
  report.add_timers();
  return report.lines();
}

}  // namespace

std::vector<std::string> counterexample_of(const trace::Trace& trace) {
  std::vector<std::string> steps;
  const auto summary = trace::summary_events(trace, trace::LinkChanges::folded);
  auto prints = shown_prints(trace, summary);

  const auto has_printed = [](const trace::Event& event) { return !event.printed.empty(); };
  if (std::ranges::count_if(trace.events, has_printed) > std::ssize(prints)) {
    steps.emplace_back("        (some prints are left out here; --prints lists them separately)");
  }

  for (const trace::SummaryEvent& each : summary) {
    if (each.left_out > 0) {
      steps.push_back(fmt::format("        ... {} events left out ...", each.left_out));
    }
    steps.push_back(to_string(each, shown_event(trace, each.number)));
    for (const std::string& line : prints[each.number]) {
      steps.push_back(fmt::format("{:20}| {}", "", line));
    }
  }
  return steps;
}

std::vector<std::string> missed_deadline_of(const trace::Trace& trace) {
  std::vector<std::string> lines = stuck_node_of(trace);
  const auto add_section = [&](const std::string& heading, const std::vector<Lead>& leads) {
    if (!leads.empty()) lines.push_back(remark_line(heading));
    for (const Lead& lead : leads) lines.push_back(event_line(trace, lead.event));
  };

  std::vector<Lead> history = history_of_value(trace);
  std::ranges::sort(history, {}, &Lead::event);
  add_section("the last events about what the test was waiting for:", history);

  const Routine routine = restless_routine_of(trace);
  add_section(routine.sentence, routine.round);
  return lines;
}

}  // namespace octet::grading
