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
  return 3600 * (1 - std::pow(arrives, 2)) * std::pow(1 - std::pow(arrives, 4), 3);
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

Row measure(SimulatedGroup& group, std::uint32_t members) {
  Row row{.members = members, .load = group.load(20)};
  std::vector<Detection> all;
  const std::uint32_t at_once = std::clamp(members / 100, 1U, crashes);
  while (all.size() < crashes) {
    const std::vector<Detection> some = group.crash(at_once);
    all.insert(all.end(), some.begin(), some.end());
    group.restart();
  }

  row.detection = mean(all);
  row.false_positives = group.run_with_loss(loss_rate, std::max(20U, 200'000 / members));
  return row;
}

void add_header(TextTable& table) {
  table.add(
      "\nSWIM in the simulator. A protocol period is 1 s, and a suspected member has 5 s to "
      "refute.\nThe paper's predictions are in parentheses. Mistakes are measured with 5 % message "
      "loss.\n\n\t{0}\t{1}\t\t{2}\t{3}\n\t{0}\t{4}\t{5}\t{6}\t{7}\t{8}\n",
      "", "after a crash", "a member", "mistakes in an hour", "first suspicion", "until all know",
      "sends in 1 s", "suspected", "failed");
}

void add_row(TextTable& table, const Row& row) {
  const Detection& detection = row.detection;
  table.add("\t{}\t{:.1f} s ({:.1f})\t+{:.1f} s ({:.1f})\t{:.1f} (2)\t{:.2f} ({:.2f})\t{:.2f}\n",
            row.members, detection.suspected, periods_until_probed(row.members),
            detection.disseminated - detection.failed, dissemination_periods(row.members), row.load,
            row.false_positives.suspicions, suspicions_in_an_hour(), row.false_positives.failures);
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
  return "<h1>SWIM in the simulator</h1>\n<div class=\"plots\">\n" +
         figure("Until a crash is known",
                "A protocol period is 1 s, and a suspected member has 5 s to refute the suspicion.",
                {.label = "members", .is_logarithmic = true}, panel) +
         "</div>\n";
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
