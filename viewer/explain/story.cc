#include "viewer/explain/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <sstream>

#include "runtime/text/untrusted_text.h"
#include "viewer/explain/narrator.h"

namespace octet::explain {
namespace {

/// The model checker has no clock. A trace that begins late opens with a note, followed by the
/// faults that are still in effect.
std::string label_of(const Run& run, Number event) {
  if (event == 0) return {};
  const trace::Event& first = run.at(1);
  const bool predates_trace = first.kind == Kind::note && first.at > Duration() &&
                              run.at(event).at == first.at && !run.is_step(event);

  if (run.trace().world == "search" || predates_trace) return fmt::format("#{}", event);
  return fmt::format("#{} {}", event, time_text(run.at(event).at));
}

std::vector<StoryLine> lines_of(const Run& run, std::span<const Finding> findings,
                                Narrator::Detail detail) {
  std::vector<std::size_t> ranks(findings.size());
  std::iota(ranks.begin(), ranks.end(), 0);
  std::ranges::stable_sort(ranks, {}, [&](std::size_t rank) {
    return findings[rank].event > 0 ? findings[rank].event : run.size() + 1;
  });

  const Narrator narrator(run, detail);
  std::vector<StoryLine> lines;
  for (const std::size_t rank : ranks) {
    const Finding& finding = findings[rank];
    lines.push_back({rank, label_of(run, finding.event), printable(narrator.describe(finding))});
  }
  return lines;
}

}  // namespace

std::vector<StoryLine> story_of(const Run& run, const std::vector<Finding>& findings) {
  return lines_of(run, findings, Narrator::Detail::brief);
}

std::vector<std::string> listing_of(const Run& run, const std::vector<Finding>& findings) {
  const std::size_t max_findings = run.is_minimal() ? findings.size() : 16;
  const std::vector<StoryLine> lines =
      lines_of(run, std::span(findings).first(std::min(findings.size(), max_findings)),
               Narrator::Detail::whole);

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
