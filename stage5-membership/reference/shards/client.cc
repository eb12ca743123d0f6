#include "client.h"

#include <algorithm>
#include <utility>

namespace octet::shards {

/// Requests of an earlier life may still be in flight, so each life gets a number of its own.
void Client::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  life_ = recovered.empty() ? 1 : std::get<Life>(recovered.back()).number + 1;
  ctx.compact({Life{life_}});
}

void Client::on(const Call& call, Context& ctx) {
  calls_[call.number] = {.operation = call.operation, .until = ctx.now() + config_.request_timeout};
  ask(call.number, ctx);
}

/// The group may have left and been switched off, so the client also asks the operators.
void Client::on(const RetryDue& timer, Context& ctx) {
  const std::uint64_t number = timer.number;
  if (ctx.now() >= calls_.at(number).until) return end(number, Unknown{number}, ctx);
  for (const NodeId to : config_.operators) ctx.send(to, Message(AskMap{map_.epoch}));
  ask(number, ctx);
}

void Client::on(const Message& message, NodeId, Context& ctx) {
  if (const auto* reply = std::get_if<Reply>(&message)) hear(*reply, ctx);
  if (const auto* news = std::get_if<NewMap>(&message)) hear(*news, ctx);
}

void Client::ask(std::uint64_t number, Context& ctx) {
  const OpenCall& call = calls_.at(number);
  const Message request = Request{.id = {ctx.id(), life_, number},
                                  .first_open = calls_.begin()->first,
                                  .operation = call.operation};
  for (const NodeId to : servers_for(call.operation, map_)) ctx.send(to, request);
  const Duration left = std::max(call.until - ctx.now(), Duration::zero());
  ctx.set_timer(RetryDue{number}, std::min(config_.retry_interval, left));
}

void Client::hear(const Reply& reply, Context& ctx) {
  const std::uint64_t number = reply.id.number;
  if (reply.id.life != life_ || !calls_.contains(number)) return;
  end(number, Done{number, reply.result}, ctx);
}

/// Calls whose shard has a new owner go there at once.
void Client::hear(const NewMap& news, Context& ctx) {
  if (news.map.epoch <= map_.epoch) return;
  const Map old = std::exchange(map_, news.map);
  for (const auto& [number, call] : calls_) {
    if (servers_for(call.operation, old) != servers_for(call.operation, map_)) ask(number, ctx);
  }
}

void Client::end(std::uint64_t number, ClientOutput how, Context& ctx) {
  ctx.cancel_timer(RetryDue{number});
  calls_.erase(number);
  ctx.emit(std::move(how));
}

const std::vector<NodeId>& Client::servers_for(const Operation& operation, const Map& map) const {
  if (std::holds_alternative<Change>(operation)) return config_.operators;
  return config_.groups.at(slots::owner_of(map, home_of(map, operation)));
}

}  // namespace octet::shards
