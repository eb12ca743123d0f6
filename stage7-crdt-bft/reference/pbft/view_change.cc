#include <algorithm>

#include "replica.h"

/// View changes (§4.4 and §4.5).
namespace octet::pbft {

/// Keeps the timer running until the oldest pending request executes. If executing other requests
/// also reset the timer, a primary could starve one client by serving the rest.
void Replica::update_request_timer(ReplicaContext& ctx) {
  if (is_changing_view_) return;  // the timer is in use for the view change
  const auto oldest = pending_.empty() ? std::nullopt : std::optional(pending_.front());
  if (timed_request_ == oldest) return;

  timed_request_ = oldest;
  if (!oldest) {
    ctx.cancel_timer(ViewChangeTimeout{});
  } else {
    ctx.set_timer(ViewChangeTimeout{}, view_change_timeout());
  }
}

/// Doubles with each view that fails to execute our oldest request, so that the timeout will
/// eventually exceed the network delay.
Duration Replica::view_change_timeout() const {
  // The cap keeps the shift and the product from overflowing.
  const std::uint64_t failures = std::min<std::uint64_t>(view_ - last_active_view_, 20);
  return config_.request_timeout * (1 << failures);
}

void Replica::on(const ViewChangeTimeout&, ReplicaContext& ctx) {
  start_view_change(view_ + 1, ctx);
}

/// Sends VIEW-CHANGE and stops preparing batches in earlier views, which ensures that the list of
/// certificates we report remains complete.
void Replica::start_view_change(std::uint64_t view, ReplicaContext& ctx) {
  view_ = view;
  is_changing_view_ = true;
  timed_request_.reset();
  ctx.cancel_timer(ViewChangeTimeout{});

  ViewChange change{view, stable_, {}};
  for (const auto& [sequence, slot] : log_) {
    const bool is_open = sequence > stable_.checkpoint.sequence;
    if (is_open && slot.prepared) change.prepared.push_back(*slot.prepared);
  }

  const SignedViewChange message{change, config_.keys.sign(change)};
  multicast(message, ctx);
  on(message, ctx.id(), ctx);
}

void Replica::on(const SignedViewChange& message, NodeId from, ReplicaContext& ctx) {
  const std::uint64_t view = message.change.view;
  const auto known = view_changes_.find(from);
  const std::uint64_t before = known == view_changes_.end() ? 0 : known->second.change.view;
  if (view <= before || !is_valid(message, from)) return;

  view_changes_[from] = message;
  join_view_change(ctx);
  if (is_changing_view_ && before < view_ && view_ <= view) try_new_view(ctx);
}

/// Joins a view change without waiting for our own timer once f + 1 replicas have requested later
/// views, since at least one of those replicas is correct.
void Replica::join_view_change(ReplicaContext& ctx) {
  std::vector<std::uint64_t> later;
  for (const auto& [replica, message] : view_changes_) {
    if (message.change.view > view_) later.push_back(message.change.view);
  }
  if (later.size() > max_faulty()) start_view_change(std::ranges::min(later), ctx);
}

/// Starts the view change timer once 2f + 1 replicas have requested this view or a later one. We
/// count later views because those replicas will never come back, and we wait for a quorum so that
/// a partitioned replica cannot race through views alone.
///
/// If we are the primary and 2f + 1 replicas have requested exactly this view, we also send
/// NEW-VIEW.
void Replica::try_new_view(ReplicaContext& ctx) {
  NewView next{view_, {}};
  std::size_t left = 0;
  for (const auto& [replica, message] : view_changes_) {
    if (message.change.view >= view_) ++left;
    if (message.change.view == view_) next.changes.emplace(replica, message);
  }

  if (left < quorum()) return;
  ctx.set_timer(ViewChangeTimeout{}, view_change_timeout());

  if (next.changes.size() < quorum() || primary_of(view_) != ctx.id()) return;
  multicast(next, ctx);
  enter_view(next, ctx);
}

void Replica::on(const NewView& next, NodeId from, ReplicaContext& ctx) {
  const bool is_later = next.view > view_ || (next.view == view_ && is_changing_view_);
  if (!is_later || from != primary_of(next.view) || next.changes.size() < quorum()) return;

  const bool are_valid = std::ranges::all_of(next.changes, [&](const auto& change) {
    const auto& [replica, message] = change;
    return message.change.view == next.view && is_valid(message, replica);
  });
  if (are_valid) enter_view(next, ctx);
}

/// Enters the view by rerunning the protocol for every batch that might have committed earlier.
/// Each replica derives the same batches from NEW-VIEW, so the primary does not need to send them.
void Replica::enter_view(const NewView& next, ReplicaContext& ctx) {
  // Find the latest stable checkpoint, and the batches that any replica has prepared.
  StableCheckpoint stable;
  std::map<std::uint64_t, Certificate> latest;  // highest-view certificate per sequence number
  for (const auto& [replica, message] : next.changes) {
    const ViewChange& change = message.change;
    if (change.stable.checkpoint.sequence > stable.checkpoint.sequence) stable = change.stable;
    for (const Certificate& prepared : change.prepared) {
      Certificate& best = latest[prepared.vote.sequence];
      if (best.vote.view <= prepared.vote.view) best = prepared;
    }
  }

  collect_garbage(stable);
  view_ = next.view;
  is_changing_view_ = false;
  proposed_.clear();
  timed_request_.reset();
  ctx.cancel_timer(ViewChangeTimeout{});

  const std::uint64_t first = stable.checkpoint.sequence + 1;
  next_sequence_ = latest.empty() ? first : std::max(first, latest.rbegin()->first + 1);
  for (std::uint64_t sequence = first; sequence < next_sequence_; ++sequence) {
    accept(sequence, latest[sequence].batch, ctx);  // an empty batch fills a gap
  }

  // Drop requests with bad signatures, which came from a Byzantine primary. We accepted them for
  // their authenticators, but the other replicas might not.
  std::erase_if(pending_, [this](const SignedRequest& request) { return !is_signed(request); });
  update_request_timer(ctx);
  propose(ctx);
}

bool Replica::is_valid(const SignedViewChange& message, NodeId from) const {
  const auto& [change, signature] = message;
  return is_replica(from) && config_.keys.is_signed(change, from, signature) &&
         is_valid(change.stable) &&
         std::ranges::all_of(change.prepared, [this](const Certificate& prepared) {
           return prepared.vote.phase == Phase::prepare && is_valid(prepared);
         });
}

}  // namespace octet::pbft
