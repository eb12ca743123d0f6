#include <fmt/format.h>

#include <array>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <map>
#include <string>
#include <utility>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/stage7/table.h"
#include "runtime/terminal/text_table.h"
#include "stage7-crdt-bft/apps/overlay/overlay.h"

namespace octet::bench {
namespace {

constexpr int lookups = 30;
constexpr std::array<double, 3> gone_shares = {0, 0.25, 0.5};

/// Means of several lookups.
struct Mean {
  double hops = 0;
  double queries = 0;
  double seconds = 0;
};

Mean measure(std::uint32_t nodes, double gone) {
  overlay::Overlay overlay({.nodes = nodes, .departed_share = gone, .seed = 1});
  Mean mean;
  for (int i = 0; i < lookups; ++i) {
    stop_if_interrupted();
    const NodeId origin = overlay.random_node();
    const overlay::Lookup lookup = overlay.look_up(origin, overlay.random_key());
    mean.hops += static_cast<double>(lookup.hops()) / lookups;
    mean.queries += static_cast<double>(lookup.queries.size()) / lookups;
    mean.seconds += std::chrono::duration<double>(lookup.duration).count() / lookups;
  }
  return mean;
}

using Row = std::map<double, Mean>;  // by the share of nodes that have left

/// Returns a panel with one line for each fraction of departed nodes.
plot::Panel plot_of(const std::map<std::uint32_t, Row>& rows, const std::string& unit,
                    double Mean::* value) {
  plot::Panel panel{{unit}};
  for (const double gone : gone_shares) {
    plot::Line line{.name = fmt::format("{:.0f} % gone", 100 * gone)};
    for (const auto& [nodes, row] : rows) line.points.push_back({1.0 * nodes, row.at(gone).*value});
    panel.lines.push_back(std::move(line));
  }
  return panel;
}

std::string section(const std::map<std::uint32_t, Row>& rows) {
  plot::Panel hops = plot_of(rows, "rounds", &Mean::hops);
  plot::Line bound{.name = "log2(n)", .is_limit = true};
  for (const auto& [nodes, row] : rows) bound.points.push_back({1.0 * nodes, std::log2(nodes)});
  hops.lines.push_back(std::move(bound));

  const plot::Panel time = plot_of(rows, "seconds", &Mean::seconds);
  const Axis x{.label = "nodes", .is_logarithmic = true};
  const std::string figures =
      figure("Until the closest node is asked", "A lookup asks three nodes at a time.", x, hops) +
      figure("Until the lookup ends", "A message takes 50 ms. A node waits 1 s for an answer.", x,
             time);
  return to_html({.title = "Kademlia in the simulator", .figures = figures});
}

}  // namespace

std::string simulate_lookups(const Stage7&) {
  TextTable table;
  table.add(
      "Lookups in simulated networks, with 20 contacts in a bucket. A message takes 50 ms, and a "
      "node\nwaits 1 s for an answer. Some of the nodes that others know have left.\n\n"
      "\t\t\tnobody has left\t\t\ta quarter has left\t\t\thalf have left\n\tnodes\tlog2(n)");
  for (std::size_t i = 0; i < gone_shares.size(); ++i) {
    table.add("\trounds\tasked\ttime");
  }
  table.add("\n");

  std::map<std::uint32_t, Row> rows;
  for (const std::uint32_t nodes : {100U, 1'000U, 10'000U, 100'000U}) {
    fmt::print(stderr, "{} nodes\n", nodes);
    table.add("\t{}\t{:.1f}", nodes, std::log2(nodes));
    for (const double gone : gone_shares) {
      const Mean mean = measure(nodes, gone);
      rows[nodes][gone] = mean;
      table.add("\t{:.1f}\t{:.0f}\t{:.1f} s", mean.hops, mean.queries, mean.seconds);
    }
    table.add("\n");
  }

  table.print();
  return section(rows);
}

}  // namespace octet::bench
