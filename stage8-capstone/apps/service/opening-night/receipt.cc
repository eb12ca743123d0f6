#include "stage8-capstone/apps/service/opening-night/receipt.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <ctime>

#include "runtime/plot/chart.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/service/opening-night/seat_history.h"
#include "stage8-capstone/apps/service/opening-night/verdict.h"

namespace octet::service::app::night {
namespace {

constexpr std::size_t max_histories = 3;

constexpr std::string_view receipt_style = R"(
:root { color-scheme: light dark; --quiet: #5a6570; --clean: #187a4f; --wrong: #c22f00 }
@media (prefers-color-scheme: dark) {
  :root { background: #1e2129; --quiet: #a4aeb8; --clean: #46c58f; --wrong: #ff8155 }
}
body { max-width: 58rem; margin: 2rem auto; padding: 0 1rem; font: 15px/1.45 system-ui, sans-serif }
h1 { margin: 0.2rem 0 0.6rem; font-size: 1.9rem; line-height: 1.2 }
h2 { margin: 1.2rem 0 0.3rem; font-size: 1rem }
p, ul { margin: 0.4rem 0 }
summary { margin-top: 0.6rem; font-weight: bold; cursor: pointer }
li { overflow-wrap: anywhere }
ul { padding-left: 1.2rem }
td { padding: 0.1rem 0.8rem 0.1rem 0; vertical-align: top; font-variant-numeric: tabular-nums }
td:first-child { white-space: nowrap }
svg { margin-top: 0.7rem; max-width: 100%; height: auto }
.clean, .yours { color: var(--clean) }
.wrong { color: var(--wrong) }
.quiet { color: var(--quiet) }
.columns { display: flex; flex-wrap: wrap; gap: 0 2rem }
.columns > * { flex: 1 1 22rem }
)";

double in_seconds(Millis time) {
  return std::chrono::duration<double>(time).count();
}

std::tm local_opening_time(const Record& record) {
  const std::time_t seconds = record.opened_us / 1'000'000;
  std::tm time{};
  localtime_r(&seconds, &time);
  return time;
}

/// Wraps text in an HTML element, escaping it.
std::string tag(std::string_view name, std::string_view text, std::string_view css_class = "") {
  const std::string attribute = css_class.empty() ? "" : fmt::format(" class='{}'", css_class);
  return fmt::format("<{0}{1}>{2}</{0}>\n", name, attribute, xml_escaped(printable(text)));
}

std::string bullet_list(const std::vector<std::string>& items) {
  std::string html = "<ul>\n";
  for (const std::string& item : items) html += tag("li", item);
  return html + "</ul>\n";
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

std::string stage_table(const Record& record) {
  const auto own_count = std::ranges::count(record.stages, Origin::yours, &StageJob::origin);
  const bool is_all_hers = own_count == std::ssize(record.stages);
  std::string html = tag("h2", is_all_hers ? "All eight stages are yours"
                                           : fmt::format("Your stages: {} of 8", own_count));

  html += "<table>\n";
  for (const StageJob& stage : record.stages) {
    const std::string_view origin = name_of(stage.origin);
    const std::string_view job = stage.origin == Origin::missing ? stage.degradation : stage.job;
    html += "<tr>" + tag("td", fmt::format("{} {}", stage.stage, stage.topic)) +
            tag("td", job, "quiet") + tag("td", origin, origin) + "</tr>\n";
  }
  return html + "</table>\n";
}

/// Returns an element that the reader can fold and unfold.
std::string details(std::string_view summary, const std::string& content, bool is_open) {
  return fmt::format("<details{}>\n{}{}</details>\n", is_open ? " open" : "",
                     tag("summary", summary), content);
}

std::string history_table(const SeatHistory& history) {
  std::string html = bullet_list(history.facts) + tag("p", history.caption, "quiet") + "<table>\n";
  for (const SeatHistory::Event& event : history.events) {
    html += "<tr>" + tag("td", event.time, "quiet") + tag("td", event.server) +
            tag("td", event.text) + "</tr>\n";
  }
  return html + "</table>\n";
}

std::string history_sections(const Record& record) {
  const std::vector<SeatHistory> histories = seat_histories(record, max_histories);

  std::string html;
  for (const SeatHistory& history : histories) {
    html += details(history.title, history_table(history), /*is_open=*/html.empty());
  }

  const std::size_t omitted =
      record.report ? record.report->wrong_seats.size() - histories.size() : 0;
  if (omitted > 0) html += tag("p", count_of(omitted, "more seat") + " went wrong.");
  return html;
}

std::string fault_list(const Record& record, Outcome outcome) {
  if (record.incidents.empty()) return "";

  std::string html = "<table>\n";
  for (const Record::Incident& incident : record.incidents) {
    html += "<tr>" + tag("td", fmt::format("{:.1f} s", in_seconds(incident.begin)), "quiet") +
            tag("td", incident.description) + "</tr>\n";
  }
  return details("All faults", html + "</table>\n", /*is_open=*/outcome == Outcome::wrong);
}

std::string small_print(const Record& record) {
  return tag("p",
             fmt::format("One night is a test rather than a proof, and it earns no points. To meet "
                         "the same customers and faults again, run ./lab up 8 --night --seed {} "
                         "--seconds {:.0f}. Since the processes are real, the timing will differ.",
                         record.seed, in_seconds(record.length)),
             "quiet");
}

}  // namespace

std::string receipt_page(const Record& record) {
  const Verdict verdict = judge(record);
  const std::string occasion =
      fmt::format("Octet · Opening night · {:%Y-%m-%d %H:%M} · seed {} · {:.0f} seconds",
                  local_opening_time(record), record.seed, in_seconds(record.length));

  std::string html =
      "<!doctype html>\n<html lang='en'>\n<meta charset='utf-8'>\n"
      "<meta name='viewport' content='width=device-width'>\n<link rel='icon' href='data:,'>\n";
  html += tag("title", "Opening night: " + verdict.headline);
  html += fmt::format("<style>{}</style>\n<main>\n", receipt_style);

  html += tag("p", occasion, "quiet") + tag("h1", verdict.headline, name_of(verdict.outcome));
  html += bullet_list(verdict.reasons) + history_sections(record);

  html += "<div class='columns'>\n";
  if (!record.samples.empty()) {
    html += "<div>\n" + chart_of(record) + "</div>\n";
  }
  html += "<div>\n" + stage_table(record) + small_print(record) +
          fault_list(record, verdict.outcome) + "</div>\n";
  return html + "</div>\n</main>\n";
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
  return fmt::format("{:%Y-%m-%d-%H%M%S}-seed-{}.html", local_opening_time(record), record.seed);
}

}  // namespace octet::service::app::night
