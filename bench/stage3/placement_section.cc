#include <fmt/format.h>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/stage3/placement_measure.h"
#include "bench/stage3/sections.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

using Results = std::vector<PlacementResult>;

constexpr std::uint32_t sizes[] = {10, 100, 1'000};  // in nodes
constexpr std::size_t key_count = 500'000;

std::string figure_of(const std::string& title, const Axis& y, double PlacementResult::* value,
                      const Results& results) {
  plot::Panel panel{y};
  for (const Placement& placement : placements()) {
    plot::Line& line = panel.lines.emplace_back(plot::Line{placement.name, {}});
    for (const PlacementResult& result : results) {
      if (result.placement == line.name) line.points.push_back({1.0 * result.nodes, result.*value});
    }
  }
  return figure(title, "", {.label = "nodes", .is_logarithmic = true}, panel);
}

void print_placements(std::uint32_t nodes, const Results& results) {
  TextTable table;
  table.add("\n\t{} nodes\tmax/mean\tp99/mean\tmoved by +1\tmoved by -1\tlookup\tmemory\n", nodes);
  table.add("\tthe least\t\t\t{}\t{}\n", as_percent(1.0 / (nodes + 1)), as_percent(1.0 / nodes));
  for (const PlacementResult& each : results) {
    if (each.nodes != nodes) continue;
    table.add("\t{}\t{:.2f}\t{:.2f}\t{}\t{}\t{:.0f} ns\t{:.1f} kB\n", each.placement, each.max_load,
              each.p99_load, as_percent(each.moved_by_add), as_percent(each.moved_by_remove),
              each.lookup_ns, each.bytes / 1e3);
  }
  table.print();
}

Results measure_all(int rounds) {
  std::vector<std::string> keys;  // sorted, since all numbers have the same number of digits
  for (std::size_t i = 0; i < key_count; ++i) keys.push_back(fmt::format("user:{:08}", i));
  Results results;
  for (const std::uint32_t nodes : sizes) {
    for (const Placement& placement : placements()) {
      stop_if_interrupted();
      fmt::print(stderr, "{} nodes: {}\n", nodes, placement.name);
      results.push_back(measure_placement(placement, nodes, keys, rounds));
    }
  }
  return results;
}

}  // namespace

std::string bench_placements(int rounds) {
  const Results results = measure_all(rounds);
  fmt::print("{} keys; lookups are medians of {} rounds, hashing the key included\n", key_count,
             rounds);
  for (const std::uint32_t nodes : sizes) print_placements(nodes, results);
  const std::string section = fmt::format(
      "<h1>Which node has which key: five placements</h1>\n"
      "<p>{} keys. The ring has 100 tokens for each node. The ranges are 100 for each node, with "
      "the same number of keys in each; a node that joins or leaves takes or gives whole ranges. "
      "Lookups are medians of {} rounds.</p>\n<div class=\"plots\">\n",
      key_count, rounds);
  return section +
         figure_of("The fullest node", {"keys / mean"}, &PlacementResult::max_load, results) +
         figure_of("One node joins", {"share of keys that move", true},
                   &PlacementResult::moved_by_add, results) +
         figure_of("A lookup", {"ns", true}, &PlacementResult::lookup_ns, results) +
         figure_of("Memory", {"bytes", true}, &PlacementResult::bytes, results) + "</div>\n";
}

}  // namespace octet::bench
