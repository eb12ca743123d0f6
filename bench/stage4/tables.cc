#include "bench/stage4/tables.h"

#include <fmt/format.h>

#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "runtime/terminal/text_table.h"
#include "runtime/text/count_of.h"

namespace octet::bench {
namespace {

void add_loads(TextTable& table, int clients, const std::vector<Results>& stores) {
  std::string label = count_of(clients, "client");
  for (const Results& store : stores) {
    const Results::Loads& loads = store.loads.at(clients);
    table.add("\t{}\t{}\t{}\t{}\t{}\n", label, store.name,
              as_text(summarize(loads.puts_per_second), 0), as_text(summarize(loads.p50_ms), 2),
              as_text(summarize(loads.p99_ms), 2));
    label.clear();
  }

  const Results::Loads& first = stores[0].loads.at(clients);
  for (std::size_t i = 1; i < stores.size(); ++i) {
    const Results::Loads& loads = stores[i].loads.at(clients);
    table.add("\t\t{} / {}\t{}\t{}\t{}\n", stores[i].name, stores[0].name,
              as_text(ratio(loads.puts_per_second, first.puts_per_second)),
              as_text(ratio(loads.p50_ms, first.p50_ms)),
              as_text(ratio(loads.p99_ms, first.p99_ms)));
  }
}

void add_outages(TextTable& table, const std::vector<Results>& stores) {
  table.add(
      "\noutage: time from kill -9 of the leader until a new put through another member "
      "succeeds\n");
  for (const Results& store : stores) {
    table.add("\t\t{}\t{} s\t\t\n", store.name, as_text(summarize(store.outages_s), 2));
  }
  for (std::size_t i = 1; i < stores.size(); ++i) {
    table.add("\t\t{} / {}\t{}\t\t\n", stores[i].name, stores[0].name,
              as_text(ratio(stores[i].outages_s, stores[0].outages_s)));
  }
}

void print_failures(const std::vector<Results>& stores) {
  for (const Results& store : stores) {
    if (store.failed > 0) fmt::print("{}: {} puts failed\n", store.name, store.failed);
  }
}

/// Adds a row with one column per store.
template <class Cell>
void add_comparison_row(TextTable& table, const std::string& label,
                        const std::vector<Results>& stores, Cell cell) {
  table.add("\t{}", label);
  for (const Results& store : stores) table.add("\t{}", cell(store));
  table.add("\n");
}

void add_protocols_with(TextTable& table, int clients, const std::vector<Results>& stores,
                        const AllCosts& costs) {
  const auto counted = [&](const char* label, double Costs::* what, int decimals) {
    add_comparison_row(table, label, stores, [&](const Results& store) {
      const auto known = costs.find({store.name, clients});
      return known == costs.end() ? "" : fmt::format("{:.{}f}", known->second.*what, decimals);
    });
  };

  const auto measured = [&](const char* label, std::vector<double> Results::Loads::* what,
                            int decimals) {
    add_comparison_row(table, label, stores, [&](const Results& store) {
      return fmt::format("{:.{}f}", summarize(store.loads.at(clients).*what).median, decimals);
    });
  };

  table.add("\t{}\n", count_of(clients, "client"));
  counted("  messages for a command", &Costs::messages, /*decimals=*/2);
  counted("  bytes for a command", &Costs::bytes, /*decimals=*/0);
  counted("  flushes for a command", &Costs::flushes, /*decimals=*/2);
  measured("  p50, ms", &Results::Loads::p50_ms, /*decimals=*/2);
  measured("  p99, ms", &Results::Loads::p99_ms, /*decimals=*/2);
  measured("  puts/s", &Results::Loads::puts_per_second, /*decimals=*/0);

  const std::vector<double>& first = stores[0].loads.at(clients).puts_per_second;
  add_comparison_row(table, "  puts/s beside " + stores[0].name, stores, [&](const Results& store) {
    return fmt::format("{:.2f}", ratio(store.loads.at(clients).puts_per_second, first).median);
  });
}

template <class Samples>
std::string plot(const std::string& title, const std::string& about, int decimals,
                 const std::vector<Results>& stores, Samples samples) {
  std::vector<Bar> bars;
  for (const Results& store : stores) {
    const Summary summary = summarize(samples(store));
    bars.push_back({store.name, summary, fmt::format("{:.{}f}", summary.median, decimals)});
  }
  return figure(title, about, svg(bars));
}

}  // namespace

void Results::add(int clients, const LoadResult& load) {
  Loads& all = loads[clients];
  all.puts_per_second.push_back(load.puts_per_second);
  all.p50_ms.push_back(load.p50_ms);
  all.p99_ms.push_back(load.p99_ms);
  failed += load.failed;
}

void print_tables(const std::vector<Results>& stores) {
  fmt::print("\n");
  TextTable table;
  table.add("\t\t\tputs/s, median (min to max)\tp50, ms\tp99, ms\n");
  for (const auto& [clients, loads] : stores[0].loads) add_loads(table, clients, stores);
  add_outages(table, stores);
  table.print();
  print_failures(stores);
}

void print_protocols(const std::vector<Results>& stores, const AllCosts& costs) {
  fmt::print(
      "messages, bytes and flushes are those of all three servers, counted in the simulator\n\n");
  TextTable table;
  add_comparison_row(table, "", stores, [](const Results& store) { return store.name; });
  for (const auto& [clients, loads] : stores[0].loads) {
    add_protocols_with(table, clients, stores, costs);
  }

  add_comparison_row(table, "kill -9 of the leader: outage, s", stores, [](const Results& store) {
    return fmt::format("{:.2f}", summarize(store.outages_s).median);
  });
  table.print();
  print_failures(stores);
}

std::string plots(const std::string& title, const std::vector<Results>& stores) {
  std::string figures;
  for (const auto& each : stores[0].loads) {
    figures +=
        plot(count_of(each.first, "client"), "Puts per second.", 0, stores,
             [&](const Results& store) { return store.loads.at(each.first).puts_per_second; });
  }

  figures += plot("Outage", "Seconds from kill -9 of the leader until a put succeeds.", 2, stores,
                  [](const Results& store) { return store.outages_s; });
  return to_html({.title = title, .figures = figures});
}

}  // namespace octet::bench
