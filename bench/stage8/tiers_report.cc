#include "bench/stage8/tiers_report.h"

#include <fmt/format.h>

#include <algorithm>

#include "bench/bars.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"

namespace octet::bench {
namespace {

double per_second(const Run& run) {
  return run.served.per_second;
}

std::vector<Run> slowest_first(std::vector<Run> rounds) {
  std::ranges::sort(rounds, {}, per_second);
  return rounds;
}

Run median(const std::vector<Run>& rounds) {
  return slowest_first(rounds)[rounds.size() / 2];
}

Use total(const Run& run) {
  Use all{.name = "all"};
  for (const Use& use : run.uses) {
    all.processors += use.processors;
    all.megabytes += use.megabytes;
  }
  return all;
}

int most_clients(const Setups& setups) {
  return setups[0].runs.rbegin()->first;
}

void print_row(const Setup& setup, int clients, const Setup& single) {
  const std::vector<Run> rounds = slowest_first(setup.runs.at(clients));
  const Run run = median(rounds);
  const double gain = per_second(run) / per_second(median(single.runs.at(clients)));
  const bool is_single = &setup == &single;
  std::vector<Sent> failed;
  for (const Run& round : rounds) {
    failed.insert(failed.end(), round.served.failed.begin(), round.served.failed.end());
  }
  fmt::print("{:>7} {:>7} {:>6.0f} {:<16} {:>4} {:>5.0f} {:>6.0f}",
             is_single ? std::to_string(clients) : "", setup.servers, per_second(run),
             fmt::format("({:.0f} to {:.0f})", per_second(rounds[0]), per_second(rounds.back())),
             is_single ? "" : fmt::format("{:.2f}", gain), run.served.kilobytes_per_second,
             run.served.mean_ms);
  for (const double share : {0.5, 0.9, 0.95, 0.99}) {
    fmt::print(" {:>6.0f}", percentile(run.served.latencies_ms, share));
  }
  fmt::print(" {:>6.0f} {:>6}\n", 100 * total(run).processors, failed.size());
  print_problems(failed);
}

void print_speeds(const std::string& title, const Setup& single, const Setup& tripled) {
  fmt::print("\n{:<53}{:─^32}\n", title, " latency, ms ");
  fmt::print("clients servers {:<23} {:>4} {:>5} {:>6} {:>6} {:>6} {:>6} {:>6} {:>6} {:>6}\n",
             "  requests/s", "gain", "KB/s", "mean", "median", "p90", "p95", "p99", "CPU %",
             "failed");
  for (const auto& [clients, rounds] : single.runs) {
    print_row(single, clients, single);
    print_row(tripled, clients, single);
  }
}

/// Empty if the run has no process of this name.
std::string cell(const Run& run, const std::string& name) {
  const auto found = std::ranges::find(run.uses, name, &Use::name);
  if (found == run.uses.end() && name != "all") return "";
  const Use use = name == "all" ? total(run) : *found;
  return fmt::format("{:>6.0f} {:>6.0f} {:>5.0f}", 100 * use.processors,
                     1e6 * use.processors / per_second(run), use.megabytes);
}

template <class Cell>
void print_across(const std::string& label, const Setups& setups, Cell text) {
  fmt::print("{:<11}", label);
  for (const Setup& setup : setups) fmt::print("{:>22}", text(setup));
  fmt::print("\n");
}

void print_uses(const Setups& setups) {
  const int clients = most_clients(setups);
  fmt::print(
      "\nEach process, with {} clients. 100 % is one processor. µs is its processor time, divided "
      "by all\nrequests of the service. MB is its resident memory.\n\n",
      clients);
  print_across("", setups,
               [](const Setup& setup) { return fmt::format("{:─^18}", " " + setup.name() + " "); });
  print_across("", setups, [](const Setup&) { return "CPU %     µs    MB"; });
  std::vector<Use> rows = setups.back().runs.at(clients)[0].uses;
  rows.push_back({.name = "all"});
  for (const Use& row : rows) {
    print_across(row.name, setups, [&](const Setup& setup) {
      return cell(median(setup.runs.at(clients)), row.name);
    });
  }
}

std::string tick(double value) {
  return fmt::format("{:.5g}", value);
}

/// A line for each setup.
Plot by_clients(const Setups& setups, const std::string& title, const std::string& unit,
                double (*value)(const Run&)) {
  Plot plot{.title = title,
            .x = {.label = "clients", .is_logarithmic = true, .text = tick},
            .y = {.label = unit, .is_logarithmic = true, .text = tick},
            .series = {}};
  for (const Setup& setup : setups) {
    plot.series.push_back({.name = setup.name(), .points = {}});
    for (const auto& [clients, rounds] : setup.runs) {
      plot.series.back().points.push_back({static_cast<double>(clients), value(median(rounds))});
    }
  }
  return plot;
}

std::vector<Plot> plots(const Setups& setups) {
  return {
      by_clients(setups, "Throughput", "requests/s", per_second),
      by_clients(setups, "Mean latency", "ms", [](const Run& run) { return run.served.mean_ms; }),
      by_clients(setups, "Processor time of all processes", "% of one processor",
                 [](const Run& run) { return 100 * total(run).processors; }),
      by_clients(setups, "The 99th percentile of the latency", "ms",
                 [](const Run& run) { return percentile(run.served.latencies_ms, 0.99); })};
}

std::string processes(const Setups& setups, std::size_t number) {
  const Run run = median(setups[number].runs.at(most_clients(setups)));
  Bars bars{.title = "Each process: " + setups[number].name(), .bars = {}};
  for (const Use& use : run.uses) {
    bars.bars.push_back({use.name, summarise({use.processors}),
                         fmt::format("{:.0f} %, {:.0f} MB", 100 * use.processors, use.megabytes),
                         number});
  }
  return figure(
      bars.title,
      fmt::format("Share of one processor, and memory, with {} clients.", most_clients(setups)),
      svg(bars));
}

}  // namespace

std::string Setup::name() const {
  return fmt::format("{} ×{}", service_time_ms > 0 ? "wait" : "compute", servers);
}

void print_tables(const Setups& setups) {
  fmt::print(
      "\nOne server in each tier, and three behind balancers. Four of five requests read. Each row "
      "shows the\nmedian round, with the slowest and the fastest in brackets, and the failures of "
      "all rounds.\n");
  print_speeds(fmt::format("Servers that wait: 8 workers, {} ms for each request",
                           setups[0].service_time_ms),
               setups[0], setups[1]);
  print_speeds("Servers that compute: no service time", setups[2], setups[3]);
  print_uses(setups);
}

std::string tiers_section(const Setups& setups) {
  std::string figures;
  for (const Plot& plot : plots(setups)) {
    figures += figure(plot.title, "Both axes are logarithmic.", svg(plot));
  }
  for (const std::size_t number : {0U, 2U, 1U, 3U}) figures += processes(setups, number);
  return fmt::format(
      "<h1>One server in each tier, and three</h1>\n<p>A waiting frontend or backend has 8 "
      "workers, "
      "and each request keeps one busy for {} ms. A computing one never waits for a worker.</p>\n"
      "<div class=\"plots\">\n{}</div>\n",
      setups[0].service_time_ms, figures);
}

std::string tiers_picture(const Setups& setups) {
  const std::vector<Plot> all = plots(setups);
  return picture({all[0], all[1]});
}

}  // namespace octet::bench
