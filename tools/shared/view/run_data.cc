#include "tools/shared/view/run_data.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <span>
#include <sstream>

#include "tools/shared/view/formats.h"
#include "tools/shared/view/groups.h"
#include "tools/shared/view/outages.h"
#include "tools/shared/view/picture/label.h"
#include "tools/shared/view/roles.h"

namespace octet::view {
namespace {

using nlohmann::ordered_json;

// Most events for which we offer a ShiViz export, since ShiViz renders them all up front.
constexpr std::size_t max_for_shiviz = 20'000;

// To limit a page's size, a long run has rings only for its last timers, which lead to the failure.
constexpr std::size_t max_timers = 2'000;

/// Since tours are checked in, we save space by including just the two formats that the page reads.
ordered_json exports_of(const trace::Trace& trace, bool is_tour) {
  ordered_json exports;
  for (const Format& format : formats) {
    if (format.name == "shiviz" && trace.events.size() > max_for_shiviz) continue;
    if (is_tour && format.name != "jsonl" && format.name != "history") continue;
    std::ostringstream text;
    format.write(text, trace);
    exports[std::string(format.name)] = {{"extension", format.extension}, {"text", text.str()}};
  }
  return exports;
}

ordered_json outages_of(const trace::Trace& trace) {
  ordered_json all = ordered_json::array();
  for (const Outage& each : outages(trace)) {
    all.push_back({each.node.value, each.is_down, each.from, each.to});
  }
  return all;
}

ordered_json roles_of(const trace::Trace& trace) {
  ordered_json all = ordered_json::array();
  for (const RoleSpan& each : role_spans(trace)) {
    all.push_back(
        {each.node.value, each.role, each.text(), color_of_role(each.role), each.from, each.to});
  }
  return all;
}

ordered_json timers_of(const std::vector<TimerSpan>& spans) {
  ordered_json all = ordered_json::array();
  for (const auto& [node, name, set, end, due] :
       std::span(spans).last(std::min(spans.size(), max_timers))) {
    all.push_back({node.value, name, set.count(), (end - set).count(), (due - set).count()});
  }
  return all;
}

ordered_json marks_of(const Marks& marks) {
  ordered_json effects = ordered_json::array();
  for (const Effect& each : marks.effects) {
    effects.push_back({each.call, each.after, each.state_after});
  }
  return {{"effects", effects},
          {"unexplained", marks.unexplained},
          {"why", marks.why},
          {"tour", marks.tour}};
}

}  // namespace

std::string run_data(const trace::Trace& trace, const Marks& marks) {
  std::vector<std::string> words;
  std::vector<std::string> labels;
  for (const trace::Event& event : trace.events) {
    words.push_back(trace::actor_of(event) + ' ' + trace::to_sentence(event));
    labels.push_back(label_in_page(event));
  }

  const bool is_tour = !marks.tour.empty();
  const ordered_json data = {{"exports", exports_of(trace, is_tour)},
                             {"words", words},
                             {"labels", labels},
                             {"clocks", trace::vector_clocks(trace)},
                             {"outages", outages_of(trace)},
                             {"roles", roles_of(trace)},
                             {"timers", timers_of(is_tour ? marks.timers : timer_spans(trace))},
                             {"internal", internal_events(trace)},
                             {"marks", marks_of(marks)}};
  return data.dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false,
                   ordered_json::error_handler_t::replace);
}

}  // namespace octet::view
