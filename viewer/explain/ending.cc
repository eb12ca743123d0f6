#include "viewer/explain/ending.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "viewer/explain/links.h"
#include "viewer/explain/logs.h"
#include "viewer/explain/narrator.h"

namespace octet::explain {

namespace {

/// Counts how often the timer that event `set` sets has been set since it last fired or was
/// canceled by a restart. Timers of one type differ if their contents do.
std::size_t count_settings(const Run& run, Number set) {
  const trace::Event& timer = run.at(set);
  std::size_t settings = 0;
  for (Number number = set; number > 0; --number) {
    const trace::Event& event = run.at(number);
    if (event.node != timer.node) continue;
    if (event.kind == Kind::start) break;
    if (event.name != timer.name || event.json != timer.json) continue;
    if (event.kind == Kind::fire) break;
    if (event.kind == Kind::set_timer) ++settings;
  }
  return settings;
}

}  // namespace

std::string describe_timers_of(const Run& run, NodeId node) {
  std::map<std::string, Number> last_set;  // by the timer's name
  for (const Number set : run.pending_timers(node)) last_set[run.at(set).name] = set;
  if (last_set.empty()) {
    const Number start = run.find_last(run.size() + 1, [&](const trace::Event& event) {
      return event.kind == Kind::start && event.node == node;
    });
    return start > 0 ? node_name(node) + " has no timer running" : "";
  }

  std::vector<std::string> timers;
  for (const auto& [name, set] : last_set) {
    const std::size_t settings = count_settings(run, set);
    timers.push_back(settings > 1 ? fmt::format("{} (set {} times without firing)", name, settings)
                                  : name);
  }
  return fmt::format("{}'s running timers: {}", node_name(node), fmt::join(timers, ", "));
}

std::string describe_nodes_without_timers(const Run& run, std::optional<NodeId> except) {
  std::set<NodeId> have_started;
  std::set<NodeId> have_set_timer;
  for (Number number = 1; number <= run.size(); ++number) {
    const trace::Event& event = run.at(number);
    if (event.kind == Kind::start) have_started.insert(event.node);
    if (event.kind == Kind::set_timer) have_set_timer.insert(event.node);
  }

  std::vector<std::string> names;
  for (const NodeId node : have_set_timer) {
    const bool is_known = have_started.contains(node) && node != except;
    if (is_known && run.pending_timers(node).empty() && run.outage_of(node) == 0)
      names.push_back(node_name(node));
  }
  return names.empty() ? "" : fmt::format("no timer is running at {}", fmt::join(names, ", "));
}

std::string describe_faults_at_end(const Run& run) {
  std::vector<std::string> faults;
  for (const NodeId node : run.trace().nodes) {
    const Number outage = run.outage_of(node);
    if (outage == 0) continue;
    faults.push_back(node_name(node) +
                     (run.at(outage).kind == Kind::crash ? " is down" : " is paused"));
  }

  const auto events = std::span(run.trace().events).first(run.size());
  if (has_cut_links(events)) faults.push_back(describe_links(events));
  return faults.empty() ? "" : fmt::format("at the end, {}", fmt::join(faults, "; "));
}

std::string describe_logs(const Run& run, const std::vector<NodeId>& nodes) {
  std::map<NodeId, std::string_view> views;
  for (const NodeId node : nodes) {
    const std::string_view view = run.views().after(node, run.size());
    if (!view.empty() && run.outage_of(node) == 0) views[node] = view;
  }
  return views.size() > 1 ? table_of_logs(views) : "";
}

}  // namespace octet::explain
