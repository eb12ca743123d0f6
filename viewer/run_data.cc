#include "viewer/run_data.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>
#include <sstream>

#include "runtime/text/untrusted_text.h"
#include "viewer/explain/narrator.h"
#include "viewer/formats.h"
#include "viewer/groups.h"
#include "viewer/json_string.h"
#include "viewer/outages.h"
#include "viewer/roles.h"

namespace octet::view {
namespace {

using nlohmann::ordered_json;

// Most events for which we offer a ShiViz export, since ShiViz renders them all up front.
constexpr std::size_t max_for_shiviz = 20'000;

// Most events for which we offer the text, which would double the size of a long run's page.
constexpr std::size_t max_for_text = 100'000;

// To limit a page's size, a long run has rings only for its last timers, which lead to the failure.
constexpr std::size_t max_timers = 2'000;

/// Since tours are checked in, we save space by including just the two formats that the page reads.
bool is_offered(const Format& format, const trace::Trace& trace, bool is_tour) {
  if (is_tour) return format.name == "jsonl" || format.name == "history";
  if (format.name == "shiviz") return trace.events.size() <= max_for_shiviz;
  return format.name != "text" || trace.events.size() <= max_for_text;
}

void append_exports(std::string& json, const trace::Trace& trace, bool is_tour) {
  json += '{';
  for (const Format& format : formats) {
    if (!is_offered(format, trace, is_tour)) continue;
    std::ostringstream text;
    format.write(text, trace);

    if (!json.ends_with('{')) json += ',';
    json += fmt::format(R"("{}":{{"extension":"{}","text":)", format.name, format.extension);
    append_json_string(json, text.view());
    json += '}';
  }
  json += '}';
}

void append_clocks(std::string& json, const trace::Trace& trace) {
  json += '[';
  for (const std::vector<std::uint32_t>& clock : trace::vector_clocks(trace)) {
    json += json.ends_with('[') ? "[" : ",[";
    for (const std::uint32_t count : clock) {
      if (!json.ends_with('[')) json += ',';
      json += fmt::format_int(count).c_str();
    }
    json += ']';
  }
  json += ']';
}

ordered_json outages_of(const trace::Trace& trace) {
  ordered_json all = ordered_json::array();
  for (const Outage& each : outages(trace)) {
    all.push_back({{"node", each.node.value},
                   {"is_down", each.is_down},
                   {"from", each.from},
                   {"to", each.to}});
  }
  return all;
}

ordered_json roles_of(const trace::Trace& trace) {
  ordered_json all = ordered_json::array();
  for (const RoleSpan& each : role_spans(trace)) {
    all.push_back({{"node", each.node.value},
                   {"name", each.role},
                   {"term", each.term},
                   {"color", color_of_role(each.role)},
                   {"from", each.from},
                   {"to", each.to}});
  }
  return all;
}

ordered_json timers_of(const std::vector<TimerSpan>& spans) {
  ordered_json all = ordered_json::array();
  for (const auto& [node, name, set, end, due] :
       std::span(spans).last(std::min(spans.size(), max_timers))) {
    all.push_back({{"node", node.value},
                   {"name", name},
                   {"set", set.count()},
                   {"lasts", (end - set).count()},
                   {"delay", (due - set).count()}});
  }
  return all;
}

ordered_json marks_of(const Marks& marks) {
  ordered_json effects = ordered_json::array();
  for (const Effect& each : marks.effects) {
    effects.push_back(
        {{"call", each.call}, {"after", each.after}, {"state_after", each.state_after}});
  }
  return {{"effects", effects},
          {"unexplained", marks.unexplained},
          {"why", marks.why},
          {"tour", marks.tour}};
}

void add_explanation(const trace::Trace& trace, const Marks& marks, ordered_json& data) {
  const explain::Run run(trace);
  const explain::Narrator narrator(run);

  ordered_json all = ordered_json::array();
  for (const explain::Finding& finding : explain::findings_of(run)) {
    if (data["decisive"] == 0) data["decisive"] = finding.event;
    all.push_back({{"event", finding.event},
                   {"effect", finding.effect},
                   {"remark", printable(finding.remark)},
                   {"path", finding.path},
                   {"text", printable(narrator.describe(finding, explain::Narrator::on_page))}});
  }

  data["explanation"] = std::move(all);
  data["handlers"] = marks.handlers;
  data["debugger"] = explain::debugger_command(trace);
}

/// Returns an object with every field but the exports and the clocks.
std::string small_fields_of(const trace::Trace& trace, const Marks& marks, bool is_tour) {
  ordered_json data = {{"outages", outages_of(trace)},
                       {"roles", roles_of(trace)},
                       {"timers", timers_of(is_tour ? marks.timers : timer_spans(trace))},
                       {"internal", internal_events(trace)},
                       {"decisive", 0},
                       {"marks", marks_of(marks)}};
  if (!is_tour) add_explanation(trace, marks, data);
  if (!trace.violation.empty() && !trace.witnesses.empty())
    data["decisive"] = trace.witnesses.back();

  return data.dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false,
                   ordered_json::error_handler_t::replace);
}

}  // namespace

std::string run_data(const trace::Trace& trace, const Marks& marks) {
  const bool is_tour = !marks.tour.empty();

  // The first two fields can take 100 MB, for which a tree of JSON values would be too slow.
  std::string json = R"({"exports":)";
  append_exports(json, trace, is_tour);
  json += R"(,"clocks":)";
  append_clocks(json, trace);

  json += ',';
  json += small_fields_of(trace, marks, is_tour).substr(1);  // without its opening brace
  return json;
}

}  // namespace octet::view
