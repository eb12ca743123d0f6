#include "viewer/outages.h"

#include <map>
#include <utility>

namespace octet::view {

std::vector<Outage> outages(const trace::Trace& trace) {
  using Kind = trace::Event::Kind;
  std::vector<Outage> all;
  std::map<NodeId, std::size_t> paused;  // the index in `all` of each node's current pause
  std::map<NodeId, std::size_t> down;    // the same for crashes

  std::uint64_t number = 0;
  for (const trace::Event& event : trace.events) {
    const Kind kind = event.kind;
    const NodeId node = event.node;
    ++number;

    const auto end = [&](std::map<NodeId, std::size_t>& open) {
      const auto found = open.extract(node);
      if (!found.empty()) all[found.mapped()].to = number;
    };
    const auto begin = [&](std::map<NodeId, std::size_t>& open, bool is_down) {
      const bool is_new = open.try_emplace(node, all.size()).second;
      if (is_new) all.push_back({node, is_down, number, trace.events.size() + 1});
    };

    if (kind == Kind::resume || kind == Kind::crash) end(paused);
    if (kind == Kind::restart || kind == Kind::start) end(down);
    if (kind == Kind::pause) begin(paused, /*is_down=*/false);
    if (kind == Kind::crash || kind == Kind::fail) begin(down, /*is_down=*/true);
  }
  return all;
}

}  // namespace octet::view
