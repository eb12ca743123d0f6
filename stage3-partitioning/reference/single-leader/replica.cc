#include "replica.h"

namespace octet::single_leader {

void Replica::start(std::span<const Protocol::Record> recovered, Context&) {
  for (const auto& record : recovered) {
    std::visit([this](const auto& content) { recover(content); }, record);
  }
}

void Replica::recover(const Promise& promise) {
  promise_ = promise;
}

void Replica::recover(const LogSuffix& record) {
  log_.replace(record.index, record.entries);
}

/// Durably promises to reject messages from earlier epochs (3c.5), stepping down if the epoch is
/// new.
void Replica::promise(Promise promise, Context& ctx) {
  if (promise_.epoch != promise.epoch) {
    role_ = Role::follower;
    leader_.reset();
    fail_over_.reset();
    followers_.clear();
    submitted_.clear();
  }

  promise_ = promise;
  ctx.persist(promise_);
}

void Replica::on(const Refused& refused, NodeId, Context& ctx) {
  if (promise_.epoch < refused.epoch) promise({refused.epoch}, ctx);
}

void Replica::on(const RetryTimeout&, Context& ctx) {
  if (fail_over_) retry_fail_over(ctx);

  if (role_ == Role::follower) return;
  for (const auto& [follower, state] : followers_) send_entries(follower, ctx);
  ctx.set_timer(RetryTimeout{}, config_.retry_interval);
}

View Replica::view() const {
  return {.role = role_,
          .epoch = promise_.epoch,
          .log = log_.all(),
          .applied = values_.applied(),
          .values = values_.all()};
}

}  // namespace octet::single_leader
