#include <fmt/format.h>

#include <chrono>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "bench/stage3/sections.h"
#include "bench/stage3/staleness.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

const std::vector<Quorums> simulated_settings = {{1, 1}, {2, 1}, {1, 2}, {2, 2}, {3, 1}};

std::string as_share(double share) {
  return share == 0 ? "0" : as_percent(share);
}

std::string as_ms(double ms) {
  const int decimals = ms < 9.95 ? 2 : 1;  // about three significant digits
  return fmt::format("{:.{}f}", ms, decimals);
}

/// Omits points without stale reads, since a logarithmic axis can't show 0.
plot::Line line_of(const Staleness& staleness) {
  plot::Line line{.name = as_text(staleness.quorums)};
  for (const auto& [after, missed] : staleness.points) {
    if (missed > 0) line.points.push_back({in_ms(after), 100 * missed});
  }
  return line;
}

/// Returns the HTML figure of stale reads, with one line per setting.
std::string missed(const std::vector<Staleness>& report) {
  plot::Panel panel{.y = {.label = "% of the reads", .is_logarithmic = true}};
  std::string without;
  for (const Staleness& each : report) {
    plot::Line line = line_of(each);
    if (line.points.empty()) {
      without += (without.empty() ? "" : ", ") + line.name;
    } else {
      panel.lines.push_back(std::move(line));
    }
  }

  return figure("Reads that miss a write",
                fmt::format("Simulated. Settings without any stale reads have no line: {}.",
                            without.empty() ? "none" : without),
                {"ms after its acknowledgment"}, panel);
}

void add_simulated(TextTable& table, const std::vector<Staleness>& all) {
  table.add(
      "Latency (median and p99), and the share of stale reads by time since the write's "
      "acknowledgment\n");
  table.add("\tR/W\twrite, ms\tp99\tread, ms\tp99");
  for (const Staleness::Point& point : all.at(0).points) table.add("\t{} ms", point.after / 1ms);

  for (const Staleness& each : all) {
    table.add("\n\t{}", as_text(each.quorums));
    for (const auto& [median, p99] : {each.writes, each.reads}) {
      table.add("\t{}\t{}", as_ms(median), as_ms(p99));
    }
    for (const Staleness::Point& point : each.points) table.add("\t{}", as_share(point.missed));
  }
}

}  // namespace

std::string bench_store() {
  constexpr std::uint64_t seed = 1;
  constexpr std::size_t trials = 5'000;

  std::vector<Staleness> report;
  for (const Quorums& quorums : simulated_settings) {
    stop_if_interrupted();
    fmt::print(stderr, "simulated: R/W {}\n", as_text(quorums));
    report.push_back(simulate_staleness(quorums, trials, seed));
  }

  TextTable table;
  table.add(
      "Stale reads are simulated, with {} trials for each number: a key is written through one "
      "node\nand read through another one.\n{}.\n\n",
      trials, network_description);
  add_simulated(table, report);
  table.print();

  return to_html({.title = "Three copies: what R and W cost, and what they buy",
                  .table = table.str(),
                  .figures = missed(report)});
}

}  // namespace octet::bench
