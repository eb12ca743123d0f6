#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <map>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "bench/stage3/placement_contestants.h"
#include "bench/stage3/placement_memory.h"
#include "bench/stage3/sections.h"
#include "runtime/terminal/text_table.h"
#include "testing/random.h"

namespace octet::bench {
namespace {

constexpr std::uint32_t sizes[] = {10, 100, 1'000};  // cluster sizes, in nodes
constexpr std::size_t key_count = 500'000;
constexpr double measurement_s = 0.05;  // duration of one round of lookups
constexpr std::size_t block = 256;      // lookups between clock readings

/// Results for one placement at one cluster size.
struct PlacementResult {
  std::string placement;
  std::uint32_t nodes = 0;
  double max_load = 0;      // keys of the fullest node, divided by the mean
  double p99_load = 0;      // the 99th percentile, divided by the mean
  double moved_by_add = 0;  // fraction of keys that move when a node is added
  double moved_by_remove = 0;
  double lookup_ns = 0;  // median time per key, including hashing
  double bytes = 0;      // memory of the placement
};
using Results = std::vector<PlacementResult>;

using Owners = std::vector<NodeId>;

Owners owners_of(const Candidate& candidate, const std::vector<std::string>& keys) {
  Owners owners(keys.size());
  candidate.owners(keys, owners);
  return owners;
}

double moved(const Owners& before, const Owners& after) {
  double count = 0;
  for (std::size_t i = 0; i < before.size(); ++i) count += before[i] != after[i] ? 1 : 0;
  return count / static_cast<double>(before.size());
}

/// Returns the sorted loads of all nodes relative to the mean, including nodes without keys.
std::vector<double> loads(const Owners& owners, std::uint32_t nodes) {
  std::map<NodeId, double> counts;
  for (const NodeId owner : owners) ++counts[owner];
  std::vector<double> loads(nodes - counts.size());
  const double mean = static_cast<double>(owners.size()) / nodes;
  for (const auto& [node, count] : counts) loads.push_back(count / mean);
  std::ranges::sort(loads);
  return loads;
}

/// We use CPU time to exclude the effect of other programs.
double lookup_ns(const Candidate& candidate, const std::vector<std::string>& keys) {
  Owners owners(block);
  std::size_t done = 0;
  double taken_s = 0;
  const std::clock_t start = std::clock();
  while (taken_s < measurement_s) {
    const std::size_t first = done % (keys.size() - block);
    candidate.owners(std::span(keys).subspan(first, block), owners);
    done += block;
    taken_s = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  }

  return taken_s * 1e9 / static_cast<double>(done);
}

/// Requires that the keys are sorted and distinct.
PlacementResult measure_placement(const Placement& placement, std::uint32_t nodes,
                                  const std::vector<std::string>& keys, int rounds) {
  PlacementResult result{.placement = placement.name, .nodes = nodes};
  const std::size_t before = bytes_in_use();
  const auto candidate = placement.make(nodes, keys);
  result.bytes = static_cast<double>(bytes_in_use() - before);

  const Owners owners = owners_of(*candidate, keys);
  const std::vector<double> all = loads(owners, nodes);
  result.max_load = all.back();
  result.p99_load = percentile(all, 0.99);

  std::vector<std::string> shuffled = keys;  // sorted lookups would always hit the CPU cache
  Random random(1, "lookups");
  grading::shuffle(shuffled, random);
  std::vector<double> times;
  for (int round = 0; round < rounds; ++round) times.push_back(lookup_ns(*candidate, shuffled));
  result.lookup_ns = summarize(times).median;

  candidate->add_node();
  result.moved_by_add = moved(owners, owners_of(*candidate, keys));
  const auto another = placement.make(nodes, keys);
  another->remove_node();
  result.moved_by_remove = moved(owners, owners_of(*another, keys));
  return result;
}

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
  fmt::print("{} keys; lookup times are medians of {} rounds and include hashing the key\n",
             key_count, rounds);
  for (const std::uint32_t nodes : sizes) print_placements(nodes, results);

  const std::string text = fmt::format(
      "{} keys. The ring has 100 tokens for each node. The ranges are 100 for each node, with "
      "the same number of keys in each; a node that joins or leaves takes or gives whole ranges. "
      "Lookups are medians of {} rounds.",
      key_count, rounds);
  const std::string figures =
      figure_of("The fullest node", {"keys / mean"}, &PlacementResult::max_load, results) +
      figure_of("One node joins", {.label = "share of keys that move", .is_logarithmic = true},
                &PlacementResult::moved_by_add, results) +
      figure_of("A lookup", {.label = "ns", .is_logarithmic = true}, &PlacementResult::lookup_ns,
                results) +
      figure_of("Memory", {.label = "bytes", .is_logarithmic = true}, &PlacementResult::bytes,
                results);
  return to_html(
      {.title = "Which node has which key: five placements", .text = text, .figures = figures});
}

}  // namespace octet::bench
