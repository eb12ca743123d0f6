#include "monitor.h"

#include <algorithm>
#include <functional>

namespace octet::service {

Monitor::Monitor(const MonitorConfig& config) : config_(config), primary_(config.servers.front()) {}

void Monitor::on_heartbeat(NodeId server, Position position, Clock::time_point now) {
  ServerState& known = servers_[server];
  known.position = std::max(known.position, position);  // heartbeats can be reordered
  known.last_heartbeat = now;
}

bool Monitor::is_alive(NodeId server, Clock::time_point now) const {
  const auto known = servers_.find(server);
  return known != servers_.end() && now - known->second.last_heartbeat < config_.failover_timeout;
}

/// To prevent split brain, we delay a failover until the old primary's last lease has expired on
/// every clock. We also wait a full timeout after the first tick, since a healthy server's first
/// heartbeat might not have arrived yet.
std::vector<Lease> Monitor::tick(Clock::time_point now) {
  if (lease_end_ == Clock::time_point::min()) lease_end_ = now + config_.failover_timeout;

  if (!is_alive(primary_, now)) {
    const bool is_free = now >= lease_end_ + config_.max_clock_error;
    const auto next = successor(now);
    if (!is_free || !next) return {};
    primary_ = *next;
    ++epoch_;
    forget_lost_writes();
  }

  lease_end_ = std::max(lease_end_, now + config_.failover_timeout);
  return {{primary_, epoch_, lease_end_}};
}

/// Returns the live server with the most writes, provided that a majority is alive. Because any two
/// majorities overlap, that server is guaranteed to hold every acknowledged write.
std::optional<NodeId> Monitor::successor(Clock::time_point now) const {
  std::optional<NodeId> best;
  std::size_t alive = 0;
  for (const NodeId server : config_.servers) {
    if (!is_alive(server, now)) continue;
    ++alive;
    if (!best || servers_.at(server).position > servers_.at(*best).position) best = server;
  }
  return 2 * alive > config_.servers.size() ? best : std::nullopt;
}

/// Discards the writes that the new primary is missing, since it will reuse their positions.
void Monitor::forget_lost_writes() {
  const Position last = servers_.at(primary_).position;
  for (auto& [server, known] : servers_) known.position = std::min(known.position, last);
}

Position Monitor::acknowledged() const {
  std::vector<Position> positions;
  for (const NodeId server : config_.servers) {
    const auto known = servers_.find(server);
    positions.push_back(known == servers_.end() ? 0 : known->second.position);
  }
  std::ranges::sort(positions, std::greater());
  return positions[positions.size() / 2];
}

}  // namespace octet::service
