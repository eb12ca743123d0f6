// Generates the plots of lessons 8j and 8k for ./lab test plots, printing a JSON object that maps
// each path within lessons/ to the file's contents.

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/box-office/dashboard.h"
#include "graders/stage8-capstone/box-office/objectives.h"
#include "graders/stage8-capstone/overload/loaded_server.h"
#include "runtime/check.h"

extern int octet_variant;  // selects an entry of mutants.md or alternatives.md

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;

constexpr int reference = 0;
constexpr int admits_everything = 1002;
constexpr int fifo_until_the_deadline = 1003;
constexpr int switchable_defenses = 11152;  // entry 1152 of alternatives.md, plus 10,000

/// Returns the latencies of the requests served by lesson 8j's server after a one-minute warm-up.
std::vector<Duration> served(int variant, int requests_per_second, int seconds) {
  octet_variant = variant;
  service::grader::LoadedServer server({.timeout = 1s, .service_time = 10ms});
  server.run(/*timeouts=*/60, requests_per_second);
  const auto period = server.run(seconds, requests_per_second);
  server.drain();
  return server.latencies(period);
}

std::string latency_plot() {
  plot::Chart chart = {"Latency explodes near full utilization",
                       "Latency rises slowly up to a utilization of 80%, and steeply beyond 90%.",
                       {"utilization (%)"}};
  std::vector<plot::Line> lines = {{"median"}, {"99th percentile"}};
  // The server can handle 100 requests per second, so the load is also the utilization in percent.
  for (const int load : {5, 20, 40, 50, 60, 70, 80, 85, 90, 93, 95, 97}) {
    const std::vector<Duration> all = served(admits_everything, load, /*seconds=*/300);
    lines[0].points.push_back({1.0 * load, service::grader::in_ms(all.at(all.size() / 2))});
    lines[1].points.push_back({1.0 * load, service::grader::in_ms(all.at(all.size() * 99 / 100))});
  }
  chart.panels = {{{"Latency (ms)"}, lines}};
  return to_svg(chart);
}

std::string goodput_plot() {
  plot::Chart chart = {
      "Beyond its capacity, a server must shed load",
      "Above 100 requests per second, only admission control keeps goodput at 100.",
      {"offered load (requests/s)"}};
  const auto line = [&](std::string name, int variant) {
    plot::Line goodput = {std::move(name)};
    for (const int load : {5, 50, 90, 97, 105, 115, 130, 160, 200, 250, 300}) {
      goodput.points.push_back({1.0 * load, served(variant, load, 40).size() / 40});
    }
    return goodput;
  };
  chart.panels = {{{"Goodput (requests/s)"},
                   {line("shedding", reference), line("unbounded", admits_everything),
                    line("FIFO with expiry", fifo_until_the_deadline)}}};
  return to_svg(chart);
}

Day day_without(const std::string& defenses, Incident incident) {
  octet_variant = switchable_defenses;
  setenv("OCTET_WITHOUT", defenses.c_str(), 1);
  return simulate_day({.incidents = {incident}}, 0);
}

std::string day_plot(const std::string& title, Incident incident, const std::string& without = "") {
  return to_svg(timeline_of(day_without(without, incident), title));
}

/// Describes the first objective missed on `day`, or returns an empty string.
std::string miss_of(const Day& day) {
  try {
    expect_objectives(day);
    return "";
  } catch (const grading::Failed& failed) {
    const std::string report = failed.what();
    return report.substr(0, report.find('\n'));
  }
}

/// Generates the data for tools/student/book/defenses.js, where the format is documented.
std::string all_combinations() {
  const std::vector<std::string> defenses = {"load shedding", "per-client limits",
                                             "least-load balancing", "coalescing of cache misses",
                                             "serving stale seat maps"};
  const std::vector<std::pair<std::string, Incident>> incidents = {
      {"A spike", Incident::spike},
      {"A flood", Incident::flood},
      {"A slow server", Incident::slow_server},
      {"Cold caches", Incident::cold_caches},
      {"A store outage", Incident::store_outage}};

  nlohmann::json data = {{"defenses", defenses}};
  std::vector<nlohmann::json> runs;
  for (const auto& [name, incident] : incidents) {
    // Each bit of `enabled` stands for one defense. Identical runs are stored only once.
    std::vector<std::ptrdiff_t> indexes;
    for (unsigned enabled = 0; enabled < 1U << defenses.size(); ++enabled) {
      std::string without;
      for (std::size_t i = 0; i < defenses.size(); ++i)
        without += (enabled >> i & 1) != 0 ? "" : defenses[i];
      const Day day = day_without(without, incident);
      const nlohmann::json run = {{"miss", miss_of(day)}, {"svg", to_svg(timeline_of(day, name))}};
      indexes.push_back(std::ranges::find(runs, run) - runs.begin());
      if (indexes.back() == std::ssize(runs)) runs.push_back(run);
    }

    OCTET_CHECK(
        !runs.at(static_cast<std::size_t>(indexes.front()))["miss"].get<std::string>().empty(),
        "with all defenses disabled, every incident must cause a missed objective");
    data["incidents"].push_back({{"name", name}, {"runs", indexes}});
  }

  data["runs"] = runs;
  return data.dump(0) + '\n';
}

nlohmann::json all_files() {
  return {{"8j-overload/latency.svg", latency_plot()},
          {"8j-overload/goodput.svg", goodput_plot()},
          {"8k-box-office/spike.svg", day_plot("A simulated spike", Incident::spike)},
          {"8k-box-office/collapse.svg",
           day_plot("The same spike without load shedding", Incident::spike, "shedding")},
          {"8k-box-office/store-outage.svg",
           day_plot("A simulated outage of the store", Incident::store_outage)},
          {"8k-box-office/defenses.json", all_combinations()}};
}

}  // namespace
}  // namespace octet::box_office::grader

int main() {
  fmt::print("{}\n", octet::box_office::grader::all_files().dump());
}
