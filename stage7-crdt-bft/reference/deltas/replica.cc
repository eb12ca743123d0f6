#include "replica.h"

#include <algorithm>

namespace octet::deltas {
namespace {

/// If a neighbor falls further behind than this, we send the full state.
constexpr std::size_t max_deltas = 1'000;

}  // namespace

void Replica::start(std::span<const Protocol::Record> recovered, ReplicaContext& ctx) {
  for (const auto& record : recovered) {
    const Delta& delta = std::get<Delta>(record);
    state_.merge(delta.payload);
    sequence_ = delta.number;
  }

  for (const NodeId neighbor : config_.neighbors) acked_[neighbor] = 0;
  ctx.set_timer(SendTimeout{}, Duration::zero(), config_.interval);
}

void Replica::on(const Add& addition, ReplicaContext& ctx) {
  record_delta(state_.add(addition.element, ctx.id().value), ctx);
}

void Replica::on(const Remove& removal, ReplicaContext& ctx) {
  record_delta(state_.remove(removal.element), ctx);
}

/// Persists a delta that was just applied and buffers it for the neighbors.
void Replica::record_delta(const crdt::DotKernel& payload, ReplicaContext& ctx) {
  deltas_.push_back({++sequence_, payload});
  if (sequence_ % max_deltas == 0) {
    ctx.compact({Delta{sequence_, state_}});
  } else {
    ctx.persist(deltas_.back());
  }
  collect_garbage();
}

void Replica::on(const SendTimeout&, ReplicaContext& ctx) {
  for (const auto& [neighbor, number] : acked_) {
    if (number < sequence_) ctx.send(neighbor, DeltaInterval{sequence_, deltas_after(number)});
  }
  ctx.set_timer(SendTimeout{}, config_.interval);
}

/// Joins all deltas after `number`, or returns the full state if some are no longer buffered.
/// Starting from the last acknowledgment ensures that lost messages leave no gap.
crdt::DotKernel Replica::deltas_after(std::uint64_t number) const {
  if (deltas_.empty() || deltas_.front().number > number + 1) return state_;

  crdt::DotKernel joined;
  for (const Delta& delta : deltas_) {
    if (delta.number > number) joined.merge(delta.payload);
  }
  return joined;
}

void Replica::on(const DeltaInterval& message, NodeId from, ReplicaContext& ctx) {
  if (state_.merge(message.payload)) record_delta(message.payload, ctx);
  ctx.send(from, Ack{message.up_to});
}

void Replica::on(const Ack& ack, NodeId from, ReplicaContext&) {
  std::uint64_t& acked = acked_[from];
  acked = std::max(acked, ack.up_to);
  collect_garbage();
}

void Replica::collect_garbage() {
  const auto is_known = [this](const auto& neighbor) {
    return neighbor.second >= deltas_.front().number;
  };
  while (deltas_.size() > max_deltas ||
         (!deltas_.empty() && std::ranges::all_of(acked_, is_known))) {
    deltas_.pop_front();
  }
}

Replica::View Replica::view() const {
  View view;
  for (const crdt::Addition& addition : state_.present()) view.elements.insert(addition.value);
  return view;
}

}  // namespace octet::deltas
