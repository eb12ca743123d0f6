#include "tools/shared/view/outages.h"

#include <map>
#include <utility>

namespace octet::view {

std::vector<Outage> outages(const trace::Trace& trace) {
  using Kind = trace::Event::Kind;
  std::vector<Outage> all;
  std::map<std::pair<NodeId, bool>, std::size_t> open;  // index in `all`, by node and is_down
  std::uint64_t number = 0;
  for (const trace::Event& event : trace.events) {
    const Kind kind = event.kind;
    const NodeId node = event.node;
    ++number;
    const auto end = [&](bool is_down) {
      const auto found = open.extract({node, is_down});
      if (!found.empty()) all[found.mapped()].to = number;
    };
    const auto begin = [&](bool is_down) {
      const bool is_new = open.try_emplace({node, is_down}, all.size()).second;
      if (is_new) all.push_back({node, is_down, number, trace.events.size() + 1});
    };
    if (kind == Kind::resume || kind == Kind::crash) end(false);
    if (kind == Kind::restart || kind == Kind::start) end(true);
    if (kind == Kind::pause) begin(false);
    if (kind == Kind::crash || kind == Kind::fail) begin(true);
  }
  return all;
}

}  // namespace octet::view
