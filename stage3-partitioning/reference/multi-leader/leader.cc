#include "leader.h"

#include <variant>

namespace octet::multi_leader {

void Leader::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  for (const Protocol::Record& record : recovered) accept(std::get<Update>(record));
  on(SyncTimeout{}, ctx);
}

/// Turns a client's write into an update. We record its dependencies now, because by the time we
/// send it to a neighbor, we could have seen updates that it doesn't depend on.
void Leader::accept_write(const Input& write, Context& ctx) {
  const Update update{.origin = ctx.id(),
                      .number = log_.count(ctx.id()) + 1,
                      .time = values_.latest() + 1,
                      .dependencies = config_.causal ? log_.known() : VersionVector{},
                      .write = write};

  accept(update);
  ctx.persist(update);
  send_to_all_but(ctx.id(), {.updates = {update}}, ctx);
}

void Leader::on(const SyncTimeout&, Context& ctx) {
  for (const NodeId neighbor : config_.neighbors) ctx.send(neighbor, SyncRequest{log_.known()});
  ctx.set_timer(SyncTimeout{}, config_.sync_interval);
}

void Leader::on(const SyncRequest& theirs, NodeId neighbor, Context& ctx) {
  Updates missing = log_.missing_from(theirs.known, max_updates);
  if (!missing.updates.empty()) ctx.send(neighbor, std::move(missing));
}

void Leader::on(const Updates& message, NodeId neighbor, Context& ctx) {
  Updates fresh;
  for (const Update& update : message.updates) {
    if (!accept(update)) continue;
    ctx.persist(update);
    fresh.updates.push_back(update);
  }

  if (fresh.updates.empty()) return;
  send_to_all_but(neighbor, fresh, ctx);
  if (message.more) ctx.send(neighbor, SyncRequest{log_.known()});
}

/// Applies the update and returns true, unless it is a duplicate or arrived out of order. We don't
/// need to buffer early updates, because the next sync will resend them in order.
bool Leader::accept(const Update& update) {
  if (!log_.can_accept(update)) return false;
  log_.accept(update);
  values_.apply(update);
  return true;
}

void Leader::send_to_all_but(NodeId neighbor, const Updates& fresh, Context& ctx) const {
  for (const NodeId each : config_.neighbors) {
    if (each != neighbor) ctx.send(each, fresh);
  }
}

}  // namespace octet::multi_leader
