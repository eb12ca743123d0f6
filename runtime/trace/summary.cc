#include "runtime/trace/summary.h"

#include <algorithm>
#include <map>
#include <set>

#include "runtime/trace/changes.h"
#include "runtime/trace/clues.h"

namespace octet::trace {
namespace {

using Kind = Event::Kind;
using Numbers = std::vector<std::uint64_t>;

constexpr std::size_t short_run_length = 25;  // a run with at most this many events is shown whole
constexpr std::size_t fault_context = 4;
constexpr std::size_t tail_length = 12;
constexpr std::size_t idle_tail_length = 4;
constexpr std::size_t detailed_length = 4;  // final events shown with all state changes
constexpr std::size_t max_faults = 6;
// When link changes are folded, only this many faults are shown with the events before them. Such
// faults tend to be far apart, so each one adds several lines.
constexpr std::size_t max_folded_contexts = 3;
constexpr std::size_t max_application_events = 8;
constexpr std::size_t max_twins = 4;
constexpr std::size_t small_gap = 2;  // events in a gap this small are shown

/// Excludes events that are internal to a node or implied by another event.
bool is_candidate(const Event& event) {
  switch (event.kind) {
    case Kind::send:
    case Kind::set_timer:
    case Kind::cancel_timer:
    case Kind::persist:
    case Kind::durable:
    case Kind::duplicate:
    case Kind::call:
    case Kind::result:
      return false;
    default:
      return true;
  }
}

bool is_fault(const Event& event) {
  switch (event.kind) {
    case Kind::crash:
    case Kind::pause:
    case Kind::cut:
    case Kind::clock:
    case Kind::disk:
    case Kind::fail:
      return true;
    default:
      return false;
  }
}

/// Every step is relevant in the model checker's traces and in shrunk schedules.
bool is_shortest(const Trace& trace) {
  return trace.world == "search" || trace.world == "playback";
}

bool changes_link(const Event& event) {
  return event.kind == Kind::cut || event.kind == Kind::heal;
}

/// A twin's start event has text identifying the original, which readers need to follow the run.
bool is_twin_start(const Event& event) {
  return event.kind == Kind::start && !event.text.empty();
}

bool is_application_event(const Event& event) {
  return event.kind == Kind::input || event.kind == Kind::emit;
}

/// Whether a send or persist immediately preceded the node's crash, which often reveals the bug.
bool is_cut_short(const Event& effect, const std::map<NodeId, Duration>& next_crash) {
  if (effect.kind != Kind::send && effect.kind != Kind::persist) return false;
  const auto crash = next_crash.find(effect.node);
  return crash != next_crash.end() && crash->second == effect.at;
}

Numbers candidates(const Trace& trace) {
  Numbers numbers;
  std::map<NodeId, Duration> next_crash;
  for (std::uint64_t number = trace.events.size(); number > 0; --number) {
    const Event& event = trace.events[number - 1];
    if (event.kind == Kind::crash) next_crash[event.node] = event.at;
    if (is_candidate(event) || is_cut_short(event, next_crash)) numbers.push_back(number);
  }
  std::ranges::reverse(numbers);
  return numbers;
}

/// Returns the witnesses, substituting the cause for any that isn't a candidate event.
std::set<std::uint64_t> shown_witnesses(const Trace& trace, const Numbers& lines) {
  std::set<std::uint64_t> witnesses;
  for (std::uint64_t number : trace.witnesses) {
    while (number > 0 && number <= trace.events.size() &&
           !std::ranges::binary_search(lines, number)) {
      const std::uint64_t cause = trace.events[number - 1].cause;
      number = cause < number ? cause : 0;  // guard against cycles in a corrupt file
    }
    if (number > 0 && number <= trace.events.size()) witnesses.insert(number);
  }
  return witnesses;
}

/// For each candidate, whether it was a lost message or left the node's view unchanged.
std::vector<bool> idle(const Trace& trace, const Numbers& lines) {
  const std::vector<const std::string*> before = states_before(trace);
  std::vector<bool> idle;
  for (const std::uint64_t number : lines) {
    const Event& event = trace.events[number - 1];
    idle.push_back(event.kind == Kind::lose || changes_nothing(event, before[number - 1]));
  }
  return idle;
}

/// Selects the tail of the run or, if the tail is idle, a shorter one plus the last state changes.
void keep_end(const std::vector<bool>& idle, std::vector<bool>& keep) {
  const std::size_t whole = idle.size() - std::min(idle.size(), tail_length);
  const bool is_idle =
      std::find(idle.begin() + static_cast<std::ptrdiff_t>(whole), idle.end(), false) == idle.end();
  std::size_t changes = is_idle ? tail_length - idle_tail_length : 0;

  for (std::size_t i = idle.size(); i-- > 0;) {
    const bool is_change = !idle[i] && changes > 0;
    if (is_change) --changes;
    keep[i] = keep[i] || is_change || i + (is_idle ? idle_tail_length : tail_length) >= idle.size();
  }
}

/// Chooses the events to keep: the end of the run, the last faults with the events just before
/// each, and the last inputs and outputs.
std::vector<bool> chosen(const Trace& trace, const Numbers& lines, LinkChanges links) {
  std::vector<bool> keep(lines.size(), is_shortest(trace) || lines.size() <= short_run_length);

  const auto keep_upto = [&](std::size_t last, std::size_t count) {
    for (std::size_t i = last + 1 - std::min(last + 1, count); i <= last; ++i) keep[i] = true;
  };
  keep_end(idle(trace, lines), keep);

  const auto keep_last = [&](bool (*is_one)(const Event&), std::size_t max, std::size_t lead) {
    for (std::size_t i = lines.size(); i-- > 0 && max > 0;) {
      if (!is_one(trace.events[lines[i] - 1])) continue;
      keep_upto(i, lead + 1);
      --max;
    }
  };

  keep_last(is_fault, links == LinkChanges::folded ? max_folded_contexts : max_faults,
            fault_context);
  if (links == LinkChanges::folded) {
    keep_last(is_fault, max_faults, /*lead=*/0);
    keep_last(changes_link, max_faults, /*lead=*/0);
  }
  keep_last(is_application_event, max_application_events, /*lead=*/0);
  keep_last(is_twin_start, max_twins, /*lead=*/0);
  return keep;
}

/// Returns the number of consecutive unselected events starting at `begin`.
std::size_t gap_at(std::size_t begin, const std::vector<bool>& keep) {
  const auto first = keep.begin() + static_cast<std::ptrdiff_t>(begin);
  return static_cast<std::size_t>(std::find(first, keep.end(), true) - first);
}

void fill_small_gaps(std::vector<bool>& keep) {
  for (std::size_t i = 0; i < keep.size(); ++i) {
    const std::size_t gap = gap_at(i, keep);
    if (gap <= small_gap) std::fill_n(keep.begin() + static_cast<std::ptrdiff_t>(i), gap, true);
    i += gap;
  }
}

std::string remark_on(const Event& event, const std::string* before, bool is_clue) {
  if (before == nullptr || event.state.empty()) return {};
  if (is_clue && changes_nothing(event, before)) return "it shows the same state as before";
  if (!is_clue && notable_change(*before, event.state).empty()) return {};
  return all_changes(*before, event.state);
}

}  // namespace

bool continues_link_change(const Trace& trace, std::uint64_t number) {
  if (number < 2 || number > trace.events.size()) return false;
  const Event& before = trace.events[number - 2];
  const Event& event = trace.events[number - 1];
  return changes_link(before) && changes_link(event) && before.at == event.at;
}

std::vector<SummaryEvent> summary_events(const Trace& trace, LinkChanges links) {
  Numbers lines = candidates(trace);
  if (links == LinkChanges::folded) {
    std::erase_if(lines,
                  [&](std::uint64_t each) { return continues_link_change(trace, each + 1); });
  }

  const std::set<std::uint64_t> witnesses = shown_witnesses(trace, lines);
  std::vector<bool> keep = chosen(trace, lines, links);
  const std::map<std::uint64_t, std::string> found = clues(trace);
  const std::vector<const std::string*> before = states_before(trace);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    keep[i] = keep[i] || witnesses.contains(lines[i]) || found.contains(lines[i]);
  }
  fill_small_gaps(keep);

  std::vector<SummaryEvent> summary;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t gap = gap_at(i, keep);  // stays in bounds: the last event is always kept
    i += gap;
    const std::uint64_t number = lines[i];
    const auto clue = found.find(number);
    const bool is_clue = clue != found.end();
    const Event& event = trace.events[number - 1];

    const bool is_near_end = links == LinkChanges::folded && i + detailed_length >= lines.size();
    const bool is_step =
        (is_shortest(trace) || is_near_end) && !changes_nothing(event, before[number - 1]);
    summary.push_back({.number = number,
                       .left_out = gap,
                       .is_witness = witnesses.contains(number),
                       .clue = is_clue ? clue->second : "",
                       .remark = remark_on(event, before[number - 1], is_clue || is_step)});
  }
  return summary;
}

}  // namespace octet::trace
