#include "viewer/picture/summary.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "viewer/explain/explain.h"

namespace octet::view {
namespace {

constexpr std::size_t max_short_run = 25;  // such a run is shown whole
constexpr std::size_t max_explaining = 16;
constexpr std::size_t tail_of_failure = 8;

/// Excludes events that are internal to a node or implied by another event.
bool is_drawable(const trace::Event& event) {
  using enum trace::Event::Kind;
  const bool is_internal = send <= event.kind && event.kind <= durable;
  return !is_internal && event.kind != duplicate && !event.is_client_event();
}

/// Returns the event itself if we can draw it, or else its nearest cause that we can, or 0.
std::uint64_t drawn_as(const trace::Trace& trace, std::uint64_t number) {
  while (number > 0 && number <= trace.events.size()) {
    const trace::Event& event = trace.events[number - 1];
    if (is_drawable(event)) return number;
    number = event.cause < number ? event.cause : 0;  // a corrupt file can have cycles
  }
  return 0;
}

}  // namespace

std::vector<SummaryEvent> summary_events(const trace::Trace& trace) {
  std::set<std::uint64_t> witnesses;
  for (const std::uint64_t witness : trace.witnesses) witnesses.insert(drawn_as(trace, witness));

  const explain::Run run(trace);
  const std::vector<explain::Finding> findings = explain::findings_of(run);
  std::set<std::uint64_t> wanted = witnesses;
  for (const explain::Finding& finding : findings | std::views::take(max_explaining)) {
    wanted.insert(finding.event);
  }

  auto remaining = static_cast<std::size_t>(std::ranges::count_if(trace.events, is_drawable));
  std::size_t tail = findings.empty() ? max_short_run : tail_of_failure;
  if (remaining <= max_short_run || run.is_minimal()) tail = remaining;

  std::vector<SummaryEvent> summary;
  std::size_t left_out = 0;
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    if (!is_drawable(trace.events[number - 1])) continue;
    if (remaining-- <= tail || wanted.contains(number)) {
      summary.push_back({number, std::exchange(left_out, 0), witnesses.contains(number)});
    } else {
      ++left_out;
    }
  }
  return summary;
}

}  // namespace octet::view
