#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "bench/bars.h"
#include "bench/foreign.h"
#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/stage3/store_load.h"
#include "bench/stage3/store_measure.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;
using Milliseconds = std::chrono::duration<double, std::milli>;

const std::vector<Quorums> simulated_settings = {{1, 1}, {2, 1}, {1, 2}, {2, 2}, {3, 1}};
const std::vector<Quorums> measured_settings = {
    {1, 1}, {2, 2}, {3, 1}};  // these are simulated, too

/// What different R and W cost and buy.
struct StoreReport {
  std::vector<Staleness> simulated;  // with the same result on every machine
  MeasuredStores measured;           // with real processes on this machine
};

std::string as_share(double share) {
  return share == 0 ? "0" : as_percent(share);
}

std::string as_ms(double ms) {
  return fmt::format("{:.{}f}", ms, ms < 9.95 ? 2 : 1);
}

std::string tick_number(double value) {
  return fmt::format("{:.3g}", value);
}

std::string tick_share(double value) {
  return fmt::format("{:.3g} %", 100 * value);
}

/// The place of a setting among the simulated ones. It is also its colour in all plots.
std::size_t place_of(const Quorums& quorums) {
  return static_cast<std::size_t>(std::ranges::find(simulated_settings, quorums) -
                                  simulated_settings.begin());
}

/// A logarithmic axis has no 0, so a line ends where no read misses a write.
Series line_of(const Staleness& staleness) {
  Series line{.name = as_text(staleness.quorums), .points = {}};
  for (const auto& [after, missed] : staleness.points) {
    if (missed > 0) line.points.push_back({Milliseconds(after).count(), missed});
  }
  return line;
}

std::string missed(const StoreReport& report) {
  Plot plot{.title = "Reads that miss a write",
            .x = {.label = "ms after its acknowledgement", .text = tick_number},
            .y = {.label = "of the reads", .is_logarithmic = true, .text = tick_share},
            .series = {}};
  std::string without;
  for (const Staleness& each : report.simulated) {
    Series line = line_of(each);
    if (line.points.empty()) {
      without += (without.empty() ? "" : ", ") + line.name;
    } else {
      plot.series.push_back(std::move(line));
    }
  }
  return figure(plot.title,
                fmt::format("Simulated. No line, since nothing is missed: {}.",
                            without.empty() ? "none" : without),
                plot.series.empty() ? "" : svg(plot));
}

std::string waiting(const StoreReport& report, const std::string& title,
                    Latency Staleness::* latency) {
  Bars bars{.title = title, .bars = {}};
  for (const Staleness& each : report.simulated) {
    const auto& [median, p99] = each.*latency;
    bars.bars.push_back({.name = as_text(each.quorums),
                         .value = {median, median, p99},
                         .text = fmt::format("{}, {} ms", as_ms(median), as_ms(p99)),
                         .colour = place_of(each.quorums)});
  }
  return figure(title, "Simulated: the median, and a line to the 99th percentile.", svg(bars));
}

std::string rates(const StoreReport& report, const std::string& title, Rates StoreResult::* of) {
  Bars bars{.title = title, .bars = {}};
  for (const StoreResult& result : report.measured.results) {
    const Summary rate = summarise((result.*of).per_second);
    bars.bars.push_back(
        {.name = result.name, .value = rate, .text = fmt::format("{:.0f}/s", rate.median)});
    if (result.quorums) bars.bars.back().colour = place_of(*result.quorums);
  }
  return figure(title, "Measured: the median of the rounds, the least and the most.", svg(bars));
}

std::string figures(const StoreReport& report) {
  return "<div class=\"plots\">\n" + missed(report) + "<div>\n" +
         waiting(report, "Waiting for a write", &Staleness::writes) +
         waiting(report, "Waiting for a read", &Staleness::reads) + "</div>\n" +
         rates(report, "Sets", &StoreResult::sets) + rates(report, "Gets", &StoreResult::gets) +
         "</div>\n";
}

void add_cells(Row& row, const Rates& rates, const Rates& of_redis) {
  const Summary ratios = ratio(rates.per_second, of_redis.per_second);
  row.push_back(fmt::format("{:.0f}", summarise(rates.per_second).median));
  row.push_back(as_ms(summarise(rates.p99_ms).median));
  row.push_back(fmt::format("{:.2f} ({:.2f} to {:.2f})", ratios.median, ratios.min, ratios.max));
}

Rows measured_rows(const StoreReport& report) {
  const StoreResult& redis = report.measured.results.at(0);
  Rows rows = {{"R/W", "sets/s", "p99 ms", "/ redis", "gets/s", "p99 ms", "/ redis",
                "stale at once", "after 10 ms"}};
  for (const StoreResult& result : report.measured.results) {
    Row& row = rows.emplace_back(Row{result.name});
    add_cells(row, result.sets, redis.sets);
    add_cells(row, result.gets, redis.gets);
    if (!result.quorums) continue;
    for (const auto& [after, share] : report.simulated.at(place_of(*result.quorums)).points) {
      if (after == 0ms || after == 10ms) row.push_back(as_share(share));
    }
  }
  return rows;
}

Rows simulated_rows(const StoreReport& report) {
  Rows rows = {{"R/W", "write, ms", "p99", "read, ms", "p99"}};
  for (const Staleness::Point& point : report.simulated.at(0).points) {
    rows.front().push_back(fmt::format("{} ms", point.after / 1ms));
  }
  for (const Staleness& each : report.simulated) {
    Row& row = rows.emplace_back(Row{as_text(each.quorums), as_ms(each.writes.median_ms),
                                     as_ms(each.writes.p99_ms), as_ms(each.reads.median_ms),
                                     as_ms(each.reads.p99_ms)});
    for (const Staleness::Point& point : each.points) row.push_back(as_share(point.missed));
  }
  return rows;
}

std::string about_the_processes(const MeasuredStores& measured, const Options& options) {
  const Summary flushes = summarise(measured.flushes_per_second);
  return fmt::format(
      "Three nodes, each with a copy of every key; {} clients at one of them, values of {} bytes.\n"
      "Medians of {} rounds of {} s, with the lowest and highest ratio in brackets.\n"
      "Redis is one server, which flushes each write to the disk, as the nodes do.\n"
      "The disk flushes {:.0f} ({:.0f} to {:.0f}) small records a second. "
      "Other programs kept {:.1f} of {:.0f} processors busy.",
      load_clients, value_bytes, options.rounds, options.seconds, flushes.median, flushes.min,
      flushes.max, measured.foreign_processors, ForeignWork::all_processors());
}

}  // namespace

/// Starts with the simulator, which reports a store that is not written yet.
std::string bench_store(const Options& options) {
  constexpr std::uint64_t seed = 1;
  StoreReport report;
  for (const Quorums& quorums : simulated_settings) {
    stop_if_interrupted();
    fmt::print(stderr, "simulated: R/W {}\n", as_text(quorums));
    report.simulated.push_back(simulate_staleness(quorums, options.trials, seed));
  }
  report.measured = measure_stores(options, measured_settings);

  const std::string processes = about_the_processes(report.measured, options);
  const std::string simulation = fmt::format(
      "Stale reads are simulated, with {} trials for each number: a key is written through one "
      "node\n"
      "and read through another one.\n{}.",
      options.trials, network_in_words);
  const std::string caption =
      "Median waits, and reads that miss a write, by the time since its acknowledgement";
  fmt::print("{}\n\n", processes);
  print_table(measured_rows(report), {-7, 9, 9, 22, 9, 9, 22, 15, 13});
  fmt::print("\n{}\n\n{}\n", simulation, caption);
  print_table(simulated_rows(report), {-5, 10, 8, 10, 8, 10, 8, 8, 8, 8, 8, 8, 8, 8});
  return fmt::format(
      "<h1>Three copies: what R and W cost, and what they buy</h1>\n"
      "<p>With R/W 2/1 a read waits for two of the three copies, and a write for one.</p>\n"
      "<p>{}</p>\n<p>{}</p>\n{}{}{}",
      simulation, processes, figures(report), html_table(caption, simulated_rows(report)),
      html_table("Real processes on this machine", measured_rows(report)));
}

}  // namespace octet::bench
