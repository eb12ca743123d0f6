#include "stage6-mapreduce/apps/kafka/controller.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace octet::kafka {
namespace {

/// Spreads the leadership of different partitions across the brokers.
NodeId preferred_leader(PartitionId partition, const std::set<NodeId>& brokers) {
  return *std::next(brokers.begin(), static_cast<std::ptrdiff_t>(partition % brokers.size()));
}

}  // namespace

void Controller::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  if (!recovered.empty()) map_ = std::get<ClusterMap>(recovered.back());
  started_at_ = ctx.now();
  ctx.set_timer(ReconcileTimeout{}, reconcile_interval);
}

/// After starting, we wait up to `broker_timeout` for a heartbeat from every broker before
/// reconciling, since we would otherwise mistake healthy brokers for crashed ones.
void Controller::on(const ReconcileTimeout&, Context& ctx) {
  ctx.set_timer(ReconcileTimeout{}, reconcile_interval);
  const std::map<NodeId, IncarnationId> found = live_brokers(ctx.now());
  const bool knows_all =
      found.size() == brokers_.size() || ctx.now() - started_at_ >= broker_timeout;
  if (knows_all && reconcile(found, ctx.now())) {
    publish(ctx);
    return;
  }
  for (const NodeId id : brokers_) ctx.send(id, map_);
}

std::map<NodeId, IncarnationId> Controller::live_brokers(Time now) const {
  std::map<NodeId, IncarnationId> found;
  for (const auto& [id, session] : sessions_) {
    if (now - session.at < broker_timeout) found[id] = session.heartbeat.incarnation;
  }
  return found;
}

/// Replaces failed leaders and returns whether the map changed. Whenever a broker fails, joins or
/// restarts, every partition moves to a new epoch.
bool Controller::reconcile(const std::map<NodeId, IncarnationId>& found, Time now) {
  const auto last = std::exchange(map_.brokers, found);
  bool has_changed = found != last;

  std::set<NodeId> survivors;  // live brokers that haven't restarted
  for (const auto& [id, incarnation] : found) {
    const auto known = last.find(id);
    if (known != last.end() && known->second == incarnation) survivors.insert(id);
  }

  for (auto& [id, decision] : map_.partitions) {
    const bool had_leader = last.contains(decision.leader);
    topics::LeaderAndIsr next = elect_leader(id, had_leader ? survivors : std::set<NodeId>(), now);
    if (found == last && next.leader == decision.leader) continue;
    next.epoch = decision.epoch + 1;
    decision = next;
    has_changed = true;
  }
  return has_changed;
}

/// Shrinks the in-sync set to `survivors`, since restarted replicas need to catch up first, and
/// chooses a leader from that set.
///
/// If no in-sync replica survived, we allow each one `return_timeout` to come back and then elect
/// the one with the longest log, waiting indefinitely if none has returned. In the meantime, the
/// partition is unavailable because its nominal leader is down.
topics::LeaderAndIsr Controller::elect_leader(PartitionId id, const std::set<NodeId>& survivors,
                                              Time now) const {
  topics::LeaderAndIsr next = map_.partitions.at(id);
  std::set<NodeId> candidates;
  std::ranges::set_intersection(next.in_sync, survivors,
                                std::inserter(candidates, candidates.end()));

  if (candidates.empty()) {
    for (const NodeId broker : next.in_sync) {
      if (map_.brokers.contains(broker) || !may_return(broker, now)) continue;
      next.leader = broker;
      return next;
    }
    candidates = with_longest_log(id, next.in_sync);
    if (candidates.empty()) return next;
    candidates = {preferred_leader(id, candidates)};
  }

  next.in_sync = candidates;
  if (!candidates.contains(next.leader)) next.leader = preferred_leader(id, candidates);
  return next;
}

bool Controller::may_return(NodeId broker, Time now) const {
  const auto session = sessions_.find(broker);
  const Time last = session == sessions_.end() ? started_at_ : session->second.at;
  return now - last < return_timeout;
}

/// Every in-sync replica should have all committed records, but choosing the longest log protects
/// against a damaged file.
std::set<NodeId> Controller::with_longest_log(PartitionId id, const std::set<NodeId>& among) const {
  std::map<topics::Offset, std::set<NodeId>> by_end;
  for (const NodeId broker : live_subset(among)) {
    const auto& ends = sessions_.at(broker).heartbeat.ends;
    const auto end = ends.find(id);
    by_end[end == ends.end() ? 0 : end->second].insert(broker);
  }
  return by_end.empty() ? std::set<NodeId>() : by_end.rbegin()->second;
}

void Controller::on(const BrokerHeartbeat& heartbeat, NodeId from, Context& ctx) {
  sessions_[from] = {ctx.now(), heartbeat};
}

void Controller::on(const CreateTopic& topic, NodeId, Context& ctx) {
  const bool is_valid = !map_.brokers.empty() && topic.partitions > 0 && topic.replicas > 0 &&
                        map_.partitions.size() + topic.partitions <= max_partitions;
  if (!is_valid || map_.topics.contains(topic.name)) return;

  for (std::uint32_t number = 0; number < topic.partitions; ++number) {
    const auto id = static_cast<PartitionId>(map_.partitions.size());
    map_.partitions[id] = initial_assignment(id, topic.replicas);
    map_.topics[topic.name].push_back(id);
  }
  publish(ctx);
}

topics::LeaderAndIsr Controller::initial_assignment(PartitionId id, std::size_t replicas) const {
  topics::LeaderAndIsr decision;
  decision.epoch = 1;
  for (std::size_t i = 0; i < std::min(replicas, brokers_.size()); ++i) {
    decision.replicas.insert(brokers_[(id + i) % brokers_.size()]);
  }

  decision.in_sync = live_subset(decision.replicas);
  // If all replicas are down, we treat them all as in sync so that any of them can lead later.
  if (decision.in_sync.empty()) decision.in_sync = decision.replicas;
  decision.leader = preferred_leader(id, decision.in_sync);
  return decision;
}

std::set<NodeId> Controller::live_subset(const std::set<NodeId>& brokers) const {
  std::set<NodeId> up = brokers;
  std::erase_if(up, [this](NodeId id) { return !map_.brokers.contains(id); });
  return up;
}

void Controller::on(const AlterPartition& proposal, NodeId from, Context& ctx) {
  const auto found = map_.partitions.find(proposal.partition);
  if (found == map_.partitions.end()) return;
  topics::LeaderAndIsr& decision = found->second;
  const topics::AlterIsr& change = proposal.change;
  if (change.epoch != decision.epoch || from != decision.leader) return;

  const std::set<NodeId> in_sync = live_subset(change.in_sync);
  if (!in_sync.contains(from) || in_sync == decision.in_sync) return;

  decision.in_sync = in_sync;
  ++decision.epoch;
  publish(ctx);
}

void Controller::publish(Context& ctx) {
  ++map_.version;
  ctx.compact({map_});
  for (const NodeId id : brokers_) ctx.send(id, map_);
}

}  // namespace octet::kafka
