#include "client.h"

#include <algorithm>
#include <utility>

namespace octet::shards {

/// Persists a fresh incarnation number, since requests from before a crash can still be in flight.
void Client::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  incarnation_ = recovered.empty() ? 1 : std::get<Incarnation>(recovered.back()).number + 1;
  ctx.compact({Incarnation{incarnation_}});
}

void Client::on(const Call& call, Context& ctx) {
  calls_[call.number] = {.operation = call.operation,
                         .deadline = ctx.now() + config_.request_timeout};
  send_request(call.number, ctx);
}

/// Resends the call, or gives up at the deadline. We also ask the controllers for a newer map, in
/// case the group has lost its shards and been shut down.
void Client::on(const RetryTimeout& timer, Context& ctx) {
  const std::uint64_t number = timer.number;
  if (ctx.now() >= calls_.at(number).deadline) {
    end(number, Unknown{number}, ctx);
    return;
  }
  for (const NodeId to : config_.controllers) ctx.send(to, Message(QueryMap{map_.epoch}));
  send_request(number, ctx);
}

void Client::on(const Message& message, NodeId, Context& ctx) {
  if (const auto* reply = std::get_if<Reply>(&message)) handle(*reply, ctx);
  if (const auto* update = std::get_if<NewMap>(&message)) handle(*update, ctx);
}

void Client::send_request(std::uint64_t number, Context& ctx) {
  const OpenCall& call = calls_.at(number);
  const Message request = Request{.id = {ctx.id(), incarnation_, number},
                                  .first_open = calls_.begin()->first,
                                  .operation = call.operation};
  for (const NodeId to : servers_for(call.operation, map_)) ctx.send(to, request);

  const Duration left = std::max(call.deadline - ctx.now(), Duration::zero());
  ctx.set_timer(RetryTimeout{number}, std::min(config_.retry_interval, left));
}

void Client::handle(const Reply& reply, Context& ctx) {
  const std::uint64_t number = reply.id.number;
  if (reply.id.incarnation != incarnation_ || !calls_.contains(number)) return;
  end(number, Done{number, reply.result}, ctx);
}

/// Adopts a newer map and immediately resends the calls whose shard has changed owner.
void Client::handle(const NewMap& update, Context& ctx) {
  if (update.map.epoch <= map_.epoch) return;

  const Map old = std::exchange(map_, update.map);
  for (const auto& [number, call] : calls_) {
    if (servers_for(call.operation, old) != servers_for(call.operation, map_))
      send_request(number, ctx);
  }
}

void Client::end(std::uint64_t number, ClientOutput how, Context& ctx) {
  ctx.cancel_timer(RetryTimeout{number});
  calls_.erase(number);
  ctx.emit(std::move(how));
}

const std::vector<NodeId>& Client::servers_for(const Operation& operation, const Map& map) const {
  if (std::holds_alternative<Change>(operation)) return config_.controllers;
  return config_.groups.at(slots::owner_of(map, home_of(map, operation)));
}

}  // namespace octet::shards
