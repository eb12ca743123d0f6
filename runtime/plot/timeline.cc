#include "runtime/plot/timeline.h"

#include <fmt/format.h>

namespace octet::plot {

std::string to_svg(const Timeline& timeline) {
  Chart chart = {.title = timeline.title,
                 .description = "Requests served in each second:",
                 .x = {"seconds"},
                 .periods = timeline.incidents};

  Line offered;
  Line goodput;
  Line latency;
  Line capacity = {.name = "", .is_limit = true};
  std::vector<Line> queues;
  for (const std::string& name : timeline.queue_names) queues.push_back({name});

  for (const Timeline::Second& second : timeline.seconds) {
    chart.description += fmt::format("{} {:.0f} of {:.0f}", offered.points.empty() ? "" : ",",
                                     second.goodput, second.offered);

    const double x = static_cast<double>(offered.points.size()) + 0.5;
    offered.points.push_back({x, second.offered});
    goodput.points.push_back({x, second.goodput});
    latency.points.push_back({x, second.p99_ms});
    capacity.points.push_back({x, second.capacity});
    if (second.capacity) capacity.name = "capacity";
    for (std::size_t i = 0; i < queues.size(); ++i) {
      queues[i].points.push_back({x, second.queues.at(i)});
    }
  }

  chart.panels = {{{"Offered load (requests/s)"}, {offered, capacity}},
                  {{"Goodput (requests/s)"}, {goodput, capacity}},
                  {{"99th percentile of latency (ms)"}, {latency}}};
  if (!queues.empty()) chart.panels.push_back({{"Queue lengths"}, queues});
  for (Panel& panel : chart.panels) panel.y.min_step = 1;  // prevents tiny queues from looking full
  return to_svg(chart);
}

}  // namespace octet::plot
