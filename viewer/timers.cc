#include "viewer/timers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

namespace octet::view {
namespace {

/// Parses the duration at the end of a text such as "due in 300ms to 1.5s".
std::optional<Duration> longest_delay(const std::string& text) {
  static const std::map<std::string, double> units_ns = {
      {"s", 1e9}, {"ms", 1e6}, {"us", 1e3}, {"ns", 1}};
  constexpr double max_ns = 1e18;
  std::istringstream in(text.substr(text.rfind(' ') + 1));
  double count = 0;
  std::string unit;
  if (!(in >> count >> unit) || !units_ns.contains(unit)) return std::nullopt;
  return Duration(static_cast<Duration::rep>(std::clamp(count * units_ns.at(unit), 0.0, max_ns)));
}

}  // namespace

std::vector<TimerSpan> timer_spans(const trace::Trace& trace) {
  using enum trace::Event::Kind;
  std::vector<TimerSpan> all;
  std::map<NodeId, std::map<std::string, std::size_t>> running;  // positions in `all`
  for (const trace::Event& event : trace.events) {
    auto& timers = running[event.node];
    const auto stop = [&](TimerSpan& span) {
      span.end = event.at;
      span.due = event.kind == fire ? event.at : std::max(span.due, event.at);
    };

    if (event.kind == crash || event.kind == fail) {
      for (const auto& [key, position] : timers) stop(all[position]);
      timers.clear();
    }

    if (event.kind != set_timer && event.kind != cancel_timer && event.kind != fire) continue;
    const std::string key = event.name + event.json;
    if (const auto old = timers.extract(key)) stop(all[old.mapped()]);

    const auto delay = event.kind == set_timer ? longest_delay(event.text) : std::nullopt;
    if (!delay) continue;
    timers[key] = all.size();
    all.push_back({event.node, event.name, event.at, event.at + *delay, event.at + *delay});
  }
  return all;
}

}  // namespace octet::view
