#include "viewer/explain/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <sstream>

#include "runtime/text/untrusted_text.h"
#include "viewer/explain/narrator.h"

namespace octet::explain {
namespace {

/// In a minimal run, the order matters more than the time. A trace that begins late opens with a
/// note, followed by the faults that are still in effect.
std::string when(const Run& run, Number event) {
  if (event == 0) return {};
  if (run.is_minimal()) return fmt::format("#{}", event);

  const trace::Event& first = run.at(1);
  const bool predates_trace = first.kind == Kind::note && first.at > Duration() &&
                              run.at(event).at == first.at && !run.is_step(event);
  return predates_trace ? "earlier" : time_text(run.at(event).at);
}

/// Returns the positions of the findings in the order in which we show them.
std::vector<std::size_t> in_order(const Run& run, std::span<const Finding> findings) {
  std::vector<std::size_t> ranks(findings.size());
  std::iota(ranks.begin(), ranks.end(), 0);
  std::ranges::stable_sort(ranks, {}, [&](std::size_t rank) {
    return findings[rank].event > 0 ? findings[rank].event : run.size() + 1;
  });
  return ranks;
}

}  // namespace

std::vector<StoryLine> story_of(const Run& run, const std::vector<Finding>& findings) {
  constexpr std::size_t max_with_state = 3;
  const Narrator narrator(run);

  std::vector<StoryLine> lines;
  for (const std::size_t rank : in_order(run, findings)) {
    const Finding& finding = findings[rank];
    // A step that changes nothing makes sense only with the state on which it has acted.
    const bool needs_state = rank < max_with_state && finding.event > 0 &&
                             run.at(finding.event).kind == Kind::deliver &&
                             !run.changes_state(finding.event);
    const Narrator::Rows rows = rank == 0 || needs_state ? Narrator::ample : Narrator::brief;
    lines.push_back({rank, when(run, finding.event), printable(narrator.describe(finding, rows))});
  }
  return lines;
}

std::vector<std::string> listing_of(const Run& run, const std::vector<Finding>& findings) {
  constexpr std::size_t max_of_long_run = 16;
  const std::size_t count =
      run.is_minimal() ? findings.size() : std::min(findings.size(), max_of_long_run);
  const Narrator narrator(run);

  std::vector<StoryLine> lines;
  for (const std::size_t rank : in_order(run, std::span(findings).first(count))) {
    const Finding& finding = findings[rank];
    std::string label = when(run, finding.event);
    if (finding.event > 0 && !run.is_minimal())
      label = fmt::format("#{}  {}", finding.event, label);
    lines.push_back({rank, label, printable(narrator.describe(finding, Narrator::whole))});
  }

  std::size_t width = 0;
  for (const StoryLine& line : lines) width = std::max(width, line.when.size());

  std::vector<std::string> rows;
  for (const StoryLine& line : lines) {
    std::string label = line.when.empty() ? "" : fmt::format("{:>{}}  ", line.when, width);
    std::istringstream text(line.text);
    for (std::string row; std::getline(text, row); label.assign(label.size(), ' ')) {
      rows.push_back(label + row);
    }
  }
  return rows;
}

}  // namespace octet::explain
