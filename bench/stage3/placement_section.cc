#include <fmt/format.h>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/stage3/placement_measure.h"
#include "bench/stage3/sections.h"

namespace octet::bench {
namespace {

using Results = std::vector<PlacementResult>;

constexpr std::uint32_t sizes[] = {10, 100, 1'000};  // in nodes

/// The least that has to move if shares are even afterwards.
double least_moved_by_add(std::uint32_t nodes) {
  return 1.0 / (nodes + 1);
}

double least_moved_by_remove(std::uint32_t nodes) {
  return 1.0 / nodes;
}

double even(std::uint32_t) {
  return 1;
}

std::string as_bytes(double value) {
  if (value < 1e3) return fmt::format("{:.0f} B", value);
  const bool is_large = value >= 1e6;
  const double shown = value / (is_large ? 1e6 : 1e3);
  return fmt::format("{:.{}f} {}", shown, shown < 9.95 ? 1 : 0, is_large ? "MB" : "kB");
}

std::string as_time(double value_ns) {
  if (value_ns < 1e3) return fmt::format("{:.0f} ns", value_ns);
  return fmt::format("{:.1f} µs", value_ns / 1e3);
}

std::string tick_number(double value) {
  return fmt::format("{:.4g}", value);
}

std::string tick_percent(double value) {
  return fmt::format("{:.4g} %", 100 * value);
}

std::string tick_time(double value_ns) {
  return value_ns < 1e3 ? fmt::format("{:.4g} ns", value_ns)
                        : fmt::format("{:.4g} µs", value_ns / 1e3);
}

std::string tick_bytes(double value) {
  if (value < 1e3) return fmt::format("{:.4g} B", value);
  return value < 1e6 ? fmt::format("{:.4g} kB", value / 1e3)
                     : fmt::format("{:.4g} MB", value / 1e6);
}

/// A plot of one value, with a line for each placement. `bound` is the best that is possible.
struct Figure {
  std::string title;
  std::string about;
  Axis y;
  double PlacementResult::* value;
  std::string bound_name = {};
  double (*bound)(std::uint32_t nodes) = nullptr;
};

const Figure figures[] = {{"The fullest node",
                           "How much more than its share has the node that has most?",
                           {"keys, by the mean", false, tick_number},
                           &PlacementResult::most,
                           "even",
                           even},
                          {"The fullest but one in a hundred",
                           "The same of the 99th percentile: it is no single unlucky node.",
                           {"keys, by the mean", false, tick_number},
                           &PlacementResult::most_of_99,
                           "even",
                           even},
                          {"One node comes",
                           "Its share has to move. All else that moves is moved in vain.",
                           {"keys that move", true, tick_percent},
                           &PlacementResult::moved_by_add,
                           "the least",
                           least_moved_by_add},
                          {"One node goes",
                           "What it had has to move. Of a jump hash only the last node can go.",
                           {"keys that move", true, tick_percent},
                           &PlacementResult::moved_by_remove,
                           "the least",
                           least_moved_by_remove},
                          {"A lookup",
                           "One key, on one core, with no other work in between.",
                           {"time, hashing the key included", true, tick_time},
                           &PlacementResult::lookup_ns},
                          {"Memory",
                           "What the placement needs to know. Every client may need it, too.",
                           {"what the placement keeps", true, tick_bytes},
                           &PlacementResult::bytes}};

std::string drawn(const Figure& what, const Results& results) {
  Plot plot{what.title, {"nodes", true, tick_number}, what.y, {}};
  for (const Placement& placement : placements()) {
    Series& line = plot.series.emplace_back(Series{placement.name, {}});
    for (const PlacementResult& result : results) {
      if (result.placement == line.name)
        line.points.push_back({1.0 * result.nodes, result.*what.value});
    }
  }
  if (what.bound != nullptr) {
    Series& line =
        plot.series.emplace_back(Series{.name = what.bound_name, .points = {}, .is_bound = true});
    for (const std::uint32_t nodes : sizes) line.points.push_back({1.0 * nodes, what.bound(nodes)});
  }
  return figure(what.title, what.about, svg(plot));
}

Rows rows_of(std::uint32_t nodes, const Results& results) {
  Rows rows = {{fmt::format("{} nodes", nodes), "max/mean", "p99/mean", "moved by +1",
                "moved by -1", "lookup", "memory"},
               {"the least", "", "", as_percent(least_moved_by_add(nodes)),
                as_percent(least_moved_by_remove(nodes))}};
  for (const PlacementResult& result : results) {
    if (result.nodes != nodes) continue;
    rows.push_back({result.placement, fmt::format("{:.2f}", result.most),
                    fmt::format("{:.2f}", result.most_of_99), as_percent(result.moved_by_add),
                    as_percent(result.moved_by_remove), as_time(result.lookup_ns),
                    as_bytes(result.bytes)});
  }
  return rows;
}

Results measure_all(const Options& options) {
  std::vector<std::string> keys;  // sorted, since all numbers have the same number of digits
  for (std::size_t i = 0; i < options.keys; ++i) keys.push_back(fmt::format("user:{:08}", i));
  Results results;
  for (const std::uint32_t nodes : sizes) {
    for (const Placement& placement : placements()) {
      stop_if_interrupted();
      fmt::print(stderr, "{} nodes: {}\n", nodes, placement.name);
      results.push_back(measure_placement(placement, nodes, keys, options.rounds));
    }
  }
  return results;
}

}  // namespace

std::string bench_placements(const Options& options) {
  const Results results = measure_all(options);
  fmt::print("{} keys; lookups are medians of {} rounds, hashing the key included\n", options.keys,
             options.rounds);
  std::string section = fmt::format(
      "<h1>Which node has which key: five placements</h1>\n"
      "<p>{} keys. The ring has 100 tokens for each node. The ranges are 100 for each node, with "
      "the same number of keys in each; a node that joins or leaves takes or gives whole ranges. "
      "Lookups are medians of {} rounds.</p>\n<div class=\"plots\">\n",
      options.keys, options.rounds);
  for (const Figure& each : figures) section += drawn(each, results);
  section += "</div>\n";
  for (const std::uint32_t nodes : sizes) {
    const Rows rows = rows_of(nodes, results);
    fmt::print("\n");
    print_table(rows, {-14, 10, 10, 14, 14, 12, 12});
    section += html_table("", rows);
  }
  return section;
}

}  // namespace octet::bench
