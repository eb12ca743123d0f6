#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <string>
#include <vector>

#include "bench/page.h"
#include "bench/plot.h"
#include "bench/stage5/simulated_group.h"
#include "bench/stage5/table.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

constexpr double loss_rate = 0.05;     // message loss when measuring false positives
constexpr std::uint32_t crashes = 20;  // number of crashes measured per group size

/// Results for one group size, with detection times averaged over all crashes.
struct Row {
  std::uint32_t members = 0;
  Detection detection = {};
  double load = 0;  // messages per member per second
  SimulatedGroup::FalsePositives false_positives = {};
};

/// Expected number of periods until a crashed member is first probed (§3.1 of the SWIM paper).
double periods_until_probed(double members) {
  return 1 / (1 - std::pow(1 - 1 / (members - 1), members - 1));
}

/// Predicted number of periods until an update reaches every member (§4.1).
double dissemination_periods(double members) {
  return std::log(members);
}

/// Expected false suspicions per member per hour, at one probe per period. A probe fails if the
/// ping or the ack is lost, and each of the three relay paths also loses one of four messages.
double suspicions_in_an_hour() {
  const double arrives = 1 - loss_rate;
  const double direct_probe_fails = 1 - std::pow(arrives, 2);
  const double relay_fails = 1 - std::pow(arrives, 4);
  constexpr int relays = 3;
  constexpr int probes_per_hour = 3600;
  return probes_per_hour * direct_probe_fails * std::pow(relay_fails, relays);
}

Detection mean(const std::vector<Detection>& all) {
  const auto mean_of = [&](double Detection::* time) {
    double sum = 0;
    for (const Detection& each : all) sum += each.*time;
    return sum / static_cast<double>(all.size());
  };
  return {mean_of(&Detection::suspected), mean_of(&Detection::failed),
          mean_of(&Detection::disseminated)};
}

/// Crashes and restarts members until we have enough samples, and returns the mean times.
Detection measure_detection(SimulatedGroup& group, std::uint32_t members) {
  // Large groups are slow to simulate, so we crash several members at once, but no more than 1%.
  const std::uint32_t one_percent = members / 100;
  const std::uint32_t at_once = std::clamp(one_percent, 1U, crashes);

  std::vector<Detection> all;
  while (all.size() < crashes) {
    const std::vector<Detection> some = group.crash(at_once);
    all.insert(all.end(), some.begin(), some.end());
    group.restart();
  }
  return mean(all);
}

Row measure(SimulatedGroup& group, std::uint32_t members) {
  constexpr std::uint32_t min_periods = 20;  // enough to average out the load
  // False positives are rare, so every group sends the same large number of probes in total.
  constexpr std::uint32_t lossy_probes = 200'000;
  const std::uint32_t lossy_periods = std::max(min_periods, lossy_probes / members);

  Row row{.members = members};
  row.load = group.load(min_periods);
  row.detection = measure_detection(group, members);
  row.false_positives = group.run_with_loss(loss_rate, lossy_periods);
  return row;
}

void add_header(TextTable& table) {
  table.add(
      "\nSWIM in the simulator. A protocol period is 1 s, and a suspected member has 5 s to "
      "refute.\nThe paper's predictions are in parentheses. Mistakes are measured with 5 % message "
      "loss.\n\n");
  table.add("\t\tafter a crash\t\ta member\tmistakes in an hour\n");
  table.add("\t\tfirst suspicion\tuntil all know\tsends in 1 s\tsuspected\tfailed\n");
}

/// Adds one group's results, each followed by the paper's prediction if there is one.
void add_row(TextTable& table, const Row& row) {
  constexpr int predicted_load = 2;  // one ping and one ack per period
  const Detection& detection = row.detection;
  const double spreading_time = detection.disseminated - detection.failed;

  table.add("\t{}", row.members);
  table.add("\t{:.1f} s ({:.1f})", detection.suspected, periods_until_probed(row.members));
  table.add("\t+{:.1f} s ({:.1f})", spreading_time, dissemination_periods(row.members));
  table.add("\t{:.1f} ({})", row.load, predicted_load);
  table.add("\t{:.2f} ({:.2f})", row.false_positives.suspicions, suspicions_in_an_hour());
  table.add("\t{:.2f}\n", row.false_positives.failures);
}

std::string section(const std::vector<Row>& rows) {
  const auto line = [&](const std::string& name, double Detection::* time) {
    plot::Line series{.name = name};
    for (const Row& row : rows) {
      series.points.push_back({static_cast<double>(row.members), row.detection.*time});
    }
    return series;
  };
  const plot::Panel panel{.y = {.label = "seconds"},
                          .lines = {line("first suspicion", &Detection::suspected),
                                    line("first declared failed", &Detection::failed),
                                    line("all know", &Detection::disseminated)}};
  const std::string figures =
      figure("Until a crash is known",
             "A protocol period is 1 s, and a suspected member has 5 s to refute the suspicion.",
             {.label = "members", .is_logarithmic = true}, panel);
  return to_html({.title = "SWIM in the simulator", .figures = figures});
}

}  // namespace

std::string simulate_swim(const Stage5&) {
  std::vector<Row> rows;
  TextTable table;
  add_header(table);

  for (const std::uint32_t members : {5U, 10U, 100U, 1'000U}) {
    fmt::print(stderr, "{} members\n", members);
    SimulatedGroup group(members);
    rows.push_back(measure(group, members));
    add_row(table, rows.back());
  }

  table.print();
  return section(rows);
}

}  // namespace octet::bench
