#include "viewer/explain/states.h"

#include <algorithm>
#include <set>

#include "runtime/trace/json_text.h"

namespace octet::explain {

States::States(std::span<const trace::Event> events, trace::Layer layer) : layer_(layer) {
  std::set<NodeId> have_run;
  for (Number number = 1; number <= events.size(); ++number) {
    const trace::Event& event = events[number - 1];
    if (event.state.empty()) continue;

    // A trace that begins late opens with a note, and a start in it may well be a restart.
    const bool is_first = have_run.insert(event.node).second;
    const bool is_initial = is_first && event.kind == trace::Event::Kind::start &&
                            (event.at == Duration() || events.front().kind == event.kind);

    std::string_view json = layer == trace::Layer::view ? event.state : event.members;
    if (json.empty()) continue;
    if (!json.starts_with('{') && !json.starts_with('[')) json = {};

    std::vector<Version>& versions = versions_[event.node];
    if (versions.empty() || versions.back().json != json)
      versions.push_back({number, json, is_initial});
  }
}

std::span<const States::Version> States::versions_before(NodeId node, Number end) const {
  const auto found = versions_.find(node);
  if (found == versions_.end()) return {};
  const std::vector<Version>& all = found->second;
  return {all.begin(), std::ranges::lower_bound(all, end, {}, &Version::step)};
}

std::string_view States::after(NodeId node, Number event) const {
  const std::span<const Version> versions = versions_before(node, event + 1);
  return versions.empty() ? "" : versions.back().json;
}

bool States::is_changed_by(NodeId node, Number step) const {
  const std::string_view before = after(node, step - 1);
  const std::string_view now = after(node, step);
  return !before.empty() && !now.empty() && before.data() != now.data();
}

std::vector<trace::Change> States::changes_in(NodeId node, Number step) const {
  if (!is_changed_by(node, step)) return {};
  return trace::changes(after(node, step - 1), after(node, step), layer_);
}

Number States::last_change(NodeId node, std::string_view path, Number end) const {
  const std::span<const Version> versions = versions_before(node, end);
  if (versions.empty() || versions.back().json.empty()) return 0;

  const std::string_view value = trace::value_at(versions.back().json, path, layer_);
  for (std::size_t i = versions.size() - 1; i > 0; --i) {
    if (versions[i - 1].json.empty()) return 0;
    if (trace::value_at(versions[i - 1].json, path, layer_) != value) return versions[i].step;
  }
  return versions.front().is_initial && !value.empty() ? versions.front().step : 0;
}

Number States::last_move(NodeId node, std::string_view value, Number end) const {
  const std::span<const Version> versions = versions_before(node, end);
  if (versions.empty() || versions.back().json.empty()) return 0;

  const bool is_there = trace::has_value(versions.back().json, value);
  for (std::size_t i = versions.size() - 1; i > 0; --i) {
    if (versions[i - 1].json.empty()) return 0;
    if (trace::has_value(versions[i - 1].json, value) != is_there) return versions[i].step;
  }
  return 0;
}

}  // namespace octet::explain
