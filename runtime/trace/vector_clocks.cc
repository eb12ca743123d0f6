#include <algorithm>
#include <map>

#include "runtime/trace/trace.h"

namespace octet::trace {
namespace {

using Clock = std::vector<std::uint32_t>;

void merge_into(Clock& clock, const Clock& from) {
  for (std::size_t i = 0; i < clock.size(); ++i) clock[i] = std::max(clock[i], from[i]);
}

/// Assigns a vector clock index to each of the trace's nodes and clients.
class Lanes {
 public:
  explicit Lanes(const Trace& trace) {
    for (const NodeId node : trace.nodes) columns_.emplace(std::pair(false, node.value), size());
    for (const ClientId client : trace.clients) {
      columns_.emplace(std::pair(true, client.value), size());
    }
  }

  std::size_t size() const { return columns_.size(); }

  /// Returns size() if the event belongs to no known node or client.
  std::size_t column_of(const Event& event) const {
    const auto found = columns_.find({event.is_client_event(), event.node.value});
    return found == columns_.end() ? size() : found->second;
  }

 private:
  std::map<std::pair<bool, std::uint32_t>, std::size_t> columns_;
};

}  // namespace

std::vector<std::vector<std::uint32_t>> vector_clocks(const Trace& trace) {
  const Lanes lanes(trace);
  std::vector<Clock> now(lanes.size(), Clock(lanes.size()));  // each lane's current clock
  std::map<std::uint64_t, Clock> sent;                        // sender's clock, by message id

  std::vector<Clock> clocks;
  for (const Event& event : trace.events) {
    const std::size_t own = lanes.column_of(event);
    // Losses happen in the network, where no node can observe them.
    if (own == lanes.size() || event.kind == Event::Kind::lose) {
      clocks.emplace_back(lanes.size());
      continue;
    }

    Clock& clock = now[own];
    if (event.kind == Event::Kind::deliver || event.kind == Event::Kind::undecodable) {
      if (const auto message = sent.find(event.id); message != sent.end()) {
        merge_into(clock, message->second);
      }
    }
    if (event.cause > 0 && event.cause <= clocks.size()) merge_into(clock, clocks[event.cause - 1]);

    ++clock[own];
    if (event.kind == Event::Kind::send) sent[event.id] = clock;
    clocks.push_back(clock);
  }
  return clocks;
}

}  // namespace octet::trace
