#include "stage8-capstone/apps/service/opening-night/receipt.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <iomanip>
#include <sstream>

#include "runtime/plot/chart.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/service/opening-night/seat_history.h"
#include "stage8-capstone/apps/service/opening-night/verdict.h"
#include "stage8-capstone/apps/service/web/templates.h"

namespace octet::service::app::night {
namespace {

constexpr std::size_t max_histories = 3;

double in_seconds(Millis time) {
  return std::chrono::duration<double>(time).count();
}

std::string local_opening_time(const Record& record, const char* format) {
  const std::time_t seconds = record.opened_us / 1'000'000;
  std::tm time{};
  localtime_r(&seconds, &time);
  return (std::ostringstream() << std::put_time(&time, format)).str();
}

std::string chart_of(const Record& record) {
  plot::Line offered{.name = "offered"};
  plot::Line goodput{.name = "goodput"};
  plot::Line confirmed;
  for (const Record::Sample& sample : record.samples) {
    const double x = in_seconds(sample.time);
    offered.points.push_back({x, sample.offered});
    goodput.points.push_back({x, sample.goodput});
    confirmed.points.push_back({x, static_cast<double>(sample.confirmed)});
  }

  plot::Chart chart{
      .title = "The night, as the crowd saw it",
      .description = "The crowd's requests and purchases over time, with the faults shaded.",
      .x = {"seconds since the doors opened"},
      .panels = {{{.label = "Requests/s", .min_step = 1}, {goodput, offered}},
                 {{.label = "Seats confirmed", .min_step = 1}, {confirmed}}}};
  for (const Record::Incident& incident : record.incidents) {
    if (!incident.is_in_store && !incident.is_whole_tier) continue;

    const char* const name =
        incident.is_in_store ? "a fault in the store" : "all application servers are down";
    chart.periods.push_back({name, in_seconds(incident.begin), in_seconds(incident.end)});
  }
  return to_svg(chart);
}

nlohmann::json stage_rows(const Record& record) {
  nlohmann::json rows;
  for (const StageJob& stage : record.stages) {
    rows.push_back({{"stage", stage.stage},
                    {"topic", stage.topic},
                    {"job", stage.origin == Origin::missing ? stage.degradation : stage.job},
                    {"origin", name_of(stage.origin)}});
  }
  return rows;
}

nlohmann::json history_sections(const Record& record) {
  nlohmann::json sections;
  for (const SeatHistory& history : seat_histories(record, max_histories)) {
    nlohmann::json events;
    for (const SeatHistory::Event& event : history.events)
      events.push_back({{"time", event.time}, {"server", event.server}, {"text", event.text}});

    sections.push_back({{"title", history.title},
                        {"facts", history.facts},
                        {"caption", history.caption},
                        {"events", events},
                        {"is_open", sections.empty()}});
  }
  return sections;
}

nlohmann::json fault_rows(const Record& record) {
  nlohmann::json rows;
  for (const Record::Incident& incident : record.incidents) {
    rows.push_back({{"time", fmt::format("{:.1f}", in_seconds(incident.begin))},
                    {"description", incident.description}});
  }
  return rows;
}

}  // namespace

std::string receipt_page(const Record& record) {
  const Verdict verdict = judge(record);
  const nlohmann::json histories = history_sections(record);
  const std::size_t omitted =
      record.report ? record.report->wrong_seats.size() - histories.size() : 0;
  const auto own_count = std::ranges::count(record.stages, Origin::yours, &StageJob::origin);

  return templates.render("receipt.html",
                          {{"date", local_opening_time(record, "%Y-%m-%d %H:%M")},
                           {"command", record.command},
                           {"seed", record.seed},
                           {"seconds", std::round(in_seconds(record.length))},
                           {"headline", verdict.headline},
                           {"outcome", name_of(verdict.outcome)},
                           {"is_wrong", verdict.outcome == Outcome::wrong},
                           {"reasons", verdict.reasons},
                           {"histories", histories},
                           {"more_seats", omitted > 0 ? count_of(omitted, "more seat") : ""},
                           {"chart", record.samples.empty() ? "" : chart_of(record)},
                           {"own_count", own_count},
                           {"is_all_hers", own_count == std::ssize(record.stages)},
                           {"stages", stage_rows(record)},
                           {"faults", fault_rows(record)}});
}

std::string receipt_text(const Record& record) {
  const Verdict verdict = judge(record);
  std::string text = verdict.headline + "\n";
  for (const std::string& reason : verdict.reasons) text += "  " + printable_line(reason) + "\n";

  for (const SeatHistory& history : seat_histories(record, /*max_count=*/1)) {
    text += "\n" + history.title + "\n";
    for (const std::string& fact : history.facts) text += "  " + fact + "\n";

    text += "\n" + history.caption + "\n";
    for (const SeatHistory::Event& event : history.events) {
      text += fmt::format("  {:<10}  {:<10}  {}\n", event.time, event.server, event.text);
    }
  }
  return text;
}

std::string receipt_file_name(const Record& record) {
  return fmt::format("{}-seed-{}.html", local_opening_time(record, "%Y-%m-%d-%H%M%S"), record.seed);
}

}  // namespace octet::service::app::night
