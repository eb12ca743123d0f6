#include "stage6-mapreduce/apps/kafka/broker.h"

#include <any>
#include <limits>
#include <stdexcept>
#include <utility>

namespace octet::kafka {
namespace {

topics::ReplicaView view_of(const NestedNode& replica) {
  return std::any_cast<topics::ReplicaView>(replica->view());
}

}  // namespace

std::string name_of(const std::string& topic, std::size_t partition) {
  return topic + "-" + std::to_string(partition);
}

void Broker::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  incarnation_ = ctx.choose(std::numeric_limits<IncarnationId>::max());

  std::map<PartitionId, std::vector<Bytes>> records;
  for (const auto& any : recovered) {
    const auto& [id, record] = std::get<ReplicaRecord>(any);
    records[id].push_back(record);
  }

  for (const auto& [id, own] : records) add_replica(id, own, ctx);
}

AnyNode& Broker::replica(PartitionId id, Context& ctx) {
  if (!replicas_.contains(id)) add_replica(id, {}, ctx);
  return *replicas_.at(id);
}

void Broker::add_replica(PartitionId id, const std::vector<Bytes>& records, Context& ctx) {
  const auto replica = replicas_.emplace(id, make_replica_()).first;
  Effects effects;
  if (!replica->second->start(records, ctx.environment(), effects)) {
    throw std::runtime_error(
        "cannot read the data written by an earlier version of the solution; "
        "choose another folder with --data");
  }
  perform(id, std::move(effects), ctx);
}

/// After a restart, we ignore the controller's decisions until they name our new incarnation,
/// because our replicas might have lost records that they held in the old epoch.
void Broker::on(const ClusterMap& map, NodeId from, Context& ctx) {
  controller_ = from;
  BrokerHeartbeat heartbeat{incarnation_, {}};
  for (const auto& [id, replica] : replicas_) heartbeat.ends[id] = view_of(replica).end;
  ctx.send(from, std::move(heartbeat));

  const auto known = map.brokers.find(ctx.id());
  if (known == map.brokers.end() || known->second != incarnation_ || map.version <= map_.version)
    return;

  map_ = map;
  for (const auto& [id, decision] : map_.partitions) {
    if (decision.replicas.contains(ctx.id())) on(ReplicaRequest{id, decision}, ctx);
  }
  ctx.emit(map_);
}

void Broker::on(const ReplicaMessage& message, NodeId from, Context& ctx) {
  Effects effects;
  replica(message.partition, ctx).deliver(message.message, from, ctx.environment(), effects);
  perform(message.partition, std::move(effects), ctx);
}

void Broker::on(const ReplicaTimer& timer, Context& ctx) {
  Effects effects;
  replica(timer.partition, ctx).fire(timer.timer, ctx.environment(), effects);
  perform(timer.partition, std::move(effects), ctx);
}

void Broker::on(const ReplicaRequest& request, Context& ctx) {
  Effects effects;
  replica(request.partition, ctx).input(encode(request.what), ctx.environment(), effects);
  perform(request.partition, std::move(effects), ctx);
}

void Broker::on(const CreateTopic& topic, Context& ctx) {
  if (map_.version > 0) ctx.send(controller_, topic);
}

/// Turns the effects of a replica into effects of this node.
void Broker::perform(PartitionId id, Effects effects, Context& ctx) {
  for (AnyEffect& effect : effects) {
    switch (effect.kind) {
      case AnyEffect::Kind::send:
        ctx.send(effect.to, ReplicaMessage{id, std::move(effect.bytes)});
        break;
      case AnyEffect::Kind::set_timer:
        ctx.set_timer(ReplicaTimer{id, std::move(effect.bytes)}, effect.min, effect.max);
        break;
      case AnyEffect::Kind::cancel_timer:
        ctx.cancel_timer(ReplicaTimer{id, std::move(effect.bytes)});
        break;
      case AnyEffect::Kind::persist:
        ctx.effects().emplace_back(octet::Effects<Protocol>::Persist{
            ReplicaRecord{id, std::move(effect.bytes)}, encode(id) + effect.owner});
        break;
      case AnyEffect::Kind::compact: {
        octet::Effects<Protocol>::Compact all{.records = {}, .owner = encode(id) + effect.owner};
        for (Bytes& record : effect.records) {
          all.records.emplace_back(ReplicaRecord{id, std::move(record)});
        }
        ctx.effects().emplace_back(std::move(all));
        break;
      }
      case AnyEffect::Kind::emit:
        handle_output(id, effect.bytes, ctx);
        break;
    }
  }
}

void Broker::handle_output(PartitionId id, std::string_view output, Context& ctx) {
  topics::Output what;
  decode(output, what);
  if (const auto* const change = std::get_if<topics::AlterIsr>(&what)) {
    ctx.send(controller_, AlterPartition{id, *change});
    return;
  }
  ctx.emit(ReplicaResponse{id, std::move(what)});
}

Broker::View Broker::view() const {
  View view;
  for (const auto& [topic, ids] : map_.topics) {
    for (std::size_t number = 0; number < ids.size(); ++number) {
      const auto replica = replicas_.find(ids[number]);
      if (replica != replicas_.end()) view[name_of(topic, number)] = view_of(replica->second);
    }
  }
  return view;
}

}  // namespace octet::kafka
