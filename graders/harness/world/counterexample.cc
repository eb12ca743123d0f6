#include "graders/harness/world/counterexample.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/text.h"
#include "runtime/trace/digests.h"
#include "runtime/trace/summary.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

constexpr std::size_t max_content = 120;  // bytes of a message or record
constexpr std::size_t max_remark = 200;

/// Shortens a text, but keeps this part of it.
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

}  // namespace

std::vector<std::string> counterexample_of(const trace::Trace& trace) {
  std::vector<std::string> steps;
  for (const trace::SummaryEvent& each : trace::summary_events(trace)) {
    if (each.left_out > 0) {
      steps.push_back(fmt::format("        ... {} events left out ...", each.left_out));
    }
    steps.push_back(to_string(each, trace.events[each.number - 1]));
  }
  return steps;
}

}  // namespace octet::grading
