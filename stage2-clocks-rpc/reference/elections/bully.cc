#include "bully.h"

namespace octet::election::bully {

void Bully::start(std::span<const Protocol::Record>, Context& ctx) {
  hold_election(ctx);
}

void Bully::on(const Elect&, Context& ctx) {
  hold_election(ctx);
  ctx.set_timer(RecheckTimeout{}, config_.max_delay);
}

/// Holds another election if the first one finished within max_delay of the Elect. An announcement
/// that arrives so soon might have been sent by the suspected leader before it crashed.
void Bully::on(const RecheckTimeout&, Context& ctx) {
  hold_election(ctx);
}

void Bully::hold_election(Context& ctx) {
  if (status_ != Status::normal) return;  // an election is already in progress
  status_ = Status::asking;

  bool is_highest = true;
  for (const NodeId member : config_.members) {
    if (member <= ctx.id()) continue;
    is_highest = false;
    ctx.send(member, AreYouUp{});
  }

  if (is_highest) {
    halt_all_below(ctx);
  } else {
    ctx.set_timer(AnswerTimeout{}, 2 * config_.max_delay);  // one round trip
  }
}

void Bully::on(const AreYouUp&, NodeId from, Context& ctx) {
  ctx.send(from, IAmUp{});
  hold_election(ctx);
}

void Bully::on(const IAmUp&, NodeId, Context& ctx) {
  if (status_ != Status::asking) return;
  ctx.cancel_timer(AnswerTimeout{});

  // Allow one delay for our probe to reach the highest live process, plus five for that process's
  // election: two to probe, two to halt and one to announce.
  wait_for_coordinator(6 * config_.max_delay, ctx);
}

void Bully::on(const AnswerTimeout&, Context& ctx) {
  halt_all_below(ctx);
}

void Bully::halt_all_below(Context& ctx) {
  status_ = Status::halting;
  for (const NodeId member : config_.members) {
    if (member < ctx.id()) ctx.send(member, Halt{});
  }

  // Wait one delay for Halt to arrive, and another for any messages that the lower processes sent
  // before they halted. Otherwise a stale Coordinator could arrive after ours.
  ctx.set_timer(HaltTimeout{}, 2 * config_.max_delay);
}

void Bully::on(const Halt&, NodeId from, Context& ctx) {
  if (from > halted_by_) halted_by_ = from;
  stop(ctx);

  // The sender waits two delays after its Halt, and its announcement takes a third.
  wait_for_coordinator(3 * config_.max_delay, ctx);
}

void Bully::on(const HaltTimeout&, Context& ctx) {
  status_ = Status::normal;
  leader_ = ctx.id();
  ctx.emit(Elected{ctx.id()});

  for (const NodeId member : config_.members) {
    if (member < ctx.id()) ctx.send(member, Coordinator{});
  }
}

void Bully::on(const Coordinator&, NodeId from, Context& ctx) {
  const std::optional<NodeId> expected = halted_by_ ? halted_by_ : leader_;
  if (from != expected) return;  // possibly an old announcement, which must not cancel our timer

  halted_by_.reset();
  stop(ctx);
  leader_ = from;
  ctx.emit(Elected{from});
}

/// Abandons our own election because a higher process has taken over.
void Bully::stop(Context& ctx) {
  status_ = Status::normal;
  ctx.cancel_timer(AnswerTimeout{});
  ctx.cancel_timer(HaltTimeout{});
  ctx.cancel_timer(CoordinatorTimeout{});
}

void Bully::wait_for_coordinator(Duration time, Context& ctx) {
  status_ = Status::waiting;
  ctx.set_timer(CoordinatorTimeout{}, time);
}

void Bully::on(const CoordinatorTimeout&, Context& ctx) {
  halted_by_.reset();
  status_ = Status::normal;
  hold_election(ctx);
}

}  // namespace octet::election::bully
