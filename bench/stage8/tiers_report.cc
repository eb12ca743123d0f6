#include "bench/stage8/tiers_report.h"

#include <fmt/format.h>

#include <algorithm>

#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "runtime/terminal/text_table.h"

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

ResourceUsage total(const Run& run) {
  ResourceUsage all{.name = "all"};
  for (const ResourceUsage& usage : run.usages) {
    all.cpus += usage.cpus;
    all.megabytes += usage.megabytes;
  }
  return all;
}

int max_clients(const Setups& setups) {
  return setups[0].runs.rbegin()->first;
}

void add_row(TextTable& table, const Setup& setup, int clients, const Setup& single) {
  const std::vector<Run> rounds = slowest_first(setup.runs.at(clients));
  const Run run = median(rounds);
  const double gain = per_second(run) / per_second(median(single.runs.at(clients)));
  const bool is_single = &setup == &single;

  std::vector<RequestRecord> failed;
  for (const Run& round : rounds) {
    failed.insert(failed.end(), round.served.failed.begin(), round.served.failed.end());
  }

  table.add("\t{}", is_single ? std::to_string(clients) : "");
  table.add("\t{}", setup.servers);
  table.add("\t{:.0f}", per_second(run));
  table.add("\t({:.0f} to {:.0f})", per_second(rounds[0]), per_second(rounds.back()));
  table.add("\t{}", is_single ? "" : fmt::format("{:.2f}", gain));
  table.add("\t{:.0f}", run.served.kilobytes_per_second);
  table.add("\t{:.0f}", run.served.mean_ms);
  for (const double share : {0.5, 0.9, 0.95, 0.99}) {
    table.add("\t{:.0f}", percentile(run.served.latencies_ms, share));
  }
  table.add("\t{:.0f}\t{}\n", 100 * total(run).cpus, failed.size());
  print_problems(failed);
}

void print_speeds(const std::string& title, const Setup& single, const Setup& tripled) {
  fmt::print("\n{}; latencies are in ms\n", title);
  TextTable table;
  table.add(
      "\tclients\tservers\trequests/s\t\tgain\tKB/s\tmean\tmedian\tp90\tp95\tp99\tCPU %\tfailed\n");
  for (const auto& [clients, rounds] : single.runs) {
    add_row(table, single, clients, single);
    add_row(table, tripled, clients, single);
  }
  table.print();
}

/// Formats a process's three columns, which are blank if the run has no such process.
std::string cell(const Run& run, const std::string& name) {
  const auto found = std::ranges::find(run.usages, name, &ResourceUsage::name);
  if (found == run.usages.end() && name != "all") return "\t\t";
  const ResourceUsage usage = name == "all" ? total(run) : *found;
  return fmt::format("{:.0f}\t{:.0f}\t{:.0f}", 100 * usage.cpus, 1e6 * usage.cpus / per_second(run),
                     usage.megabytes);
}

template <class Cell>
void add_comparison_row(TextTable& table, const std::string& label, const Setups& setups,
                        Cell text) {
  table.add("\t{}", label);
  for (const Setup& setup : setups) table.add("\t{}", text(setup));
  table.add("\n");
}

void print_usages(const Setups& setups) {
  const int clients = max_clients(setups);
  fmt::print(
      "\nResource usage per process with {} clients. 100 % is one CPU, µs is CPU time per "
      "request\nthat the whole service handled, and MB is resident memory.\n\n",
      clients);

  TextTable table;
  add_comparison_row(table, "", setups, [](const Setup& setup) { return setup.name() + "\t\t"; });
  add_comparison_row(table, "", setups, [](const Setup&) { return "CPU %\tµs\tMB"; });

  std::vector<ResourceUsage> rows = setups.back().runs.at(clients)[0].usages;
  rows.push_back({.name = "all"});
  for (const ResourceUsage& row : rows) {
    add_comparison_row(table, row.name, setups, [&](const Setup& setup) {
      return cell(median(setup.runs.at(clients)), row.name);
    });
  }
  table.print();
}

const Axis clients_axis{.label = "clients", .is_logarithmic = true};

/// Plots `value` against the number of clients, with one line per setup.
plot::Panel by_clients(const Setups& setups, const std::string& label,
                       double (*value)(const Run&)) {
  plot::Panel panel{.y = {.label = label, .is_logarithmic = true}};
  for (const Setup& setup : setups) {
    panel.lines.push_back({.name = setup.name()});
    for (const auto& [clients, rounds] : setup.runs) {
      panel.lines.back().points.push_back({static_cast<double>(clients), value(median(rounds))});
    }
  }
  return panel;
}

std::vector<plot::Panel> plots(const Setups& setups) {
  return {
      by_clients(setups, "Throughput (requests/s)", per_second),
      by_clients(setups, "Mean latency (ms)", [](const Run& run) { return run.served.mean_ms; }),
      by_clients(setups, "CPU time of all processes (% of one CPU)",
                 [](const Run& run) { return 100 * total(run).cpus; }),
      by_clients(setups, "The 99th percentile of the latency (ms)",
                 [](const Run& run) { return percentile(run.served.latencies_ms, 0.99); })};
}

std::string processes(const Setups& setups, std::size_t number) {
  const Run run = median(setups[number].runs.at(max_clients(setups)));
  std::vector<Bar> bars;
  for (const ResourceUsage& usage : run.usages) {
    bars.push_back({usage.name, summarize({100 * usage.cpus}),
                    fmt::format("{:.0f} %, {:.0f} MB", 100 * usage.cpus, usage.megabytes)});
  }
  return figure("Each process: " + setups[number].name(),
                fmt::format("Share of one CPU, and memory, with {} clients.", max_clients(setups)),
                svg(bars));
}

}  // namespace

std::string Setup::name() const {
  return fmt::format("{} ×{}", service_time_ms > 0 ? "wait" : "compute", servers);
}

void print_tables(const Setups& setups) {
  fmt::print(
      "\nOne server in each tier, and three behind balancers. Nine in ten requests read. Each row "
      "shows the\nmedian round, with the slowest and the fastest in brackets, and the failures of "
      "all rounds.\n");
  print_speeds(fmt::format("Servers that wait: 8 workers, {} ms for each request",
                           setups[0].service_time_ms),
               setups[0], setups[1]);
  print_speeds("Servers that compute: no service time", setups[2], setups[3]);
  print_usages(setups);
}

std::string tiers_section(const Setups& setups) {
  std::string figures;
  for (const plot::Panel& panel : plots(setups)) {
    figures += figure(panel.y.label, "Both axes are logarithmic.", clients_axis, panel);
  }
  // The two setups with one server come first, so that they appear side by side.
  for (const std::size_t number : {0U, 2U, 1U, 3U}) figures += processes(setups, number);

  const std::string text = fmt::format(
      "A waiting frontend has 8 workers, and each request keeps one busy for {} ms. A computing "
      "one "
      "never waits for a worker.",
      setups[0].service_time_ms);
  return to_html({.title = "One server in each tier, and three", .text = text, .figures = figures});
}

std::string tiers_picture(const Setups& setups) {
  const std::vector<plot::Panel> all = plots(setups);
  return to_svg(plot::Chart{"One server in each tier, and three",
                            "Throughput and mean latency by the number of clients.",
                            clients_axis,
                            {all[0], all[1]}});
}

}  // namespace octet::bench
