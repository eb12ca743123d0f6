#include "client.h"

#include <algorithm>

namespace octet::pbft {

void Client::on(const Invoke& invoke, ClientContext& ctx) {
  const Request request{invoke.number, invoke.payment};
  const Authenticator codes = config_.keys.authenticate(request, config_.replicas);
  request_ = {ctx.id(), request, config_.keys.sign(AuthenticatedRequest{request, codes}), codes};
  replies_.clear();

  ctx.send(config_.replicas[view_ % config_.replicas.size()], *request_);
  ctx.set_timer(RetryTimeout{}, config_.request_timeout);
}

/// In case the primary has changed or is ignoring us, we resend the request to every replica, so
/// that the backups will forward it and start a view change if necessary.
void Client::on(const RetryTimeout& timer, ClientContext& ctx) {
  for (const NodeId replica : config_.replicas) ctx.send(replica, *request_);
  ctx.set_timer(timer, config_.request_timeout);
}

/// Accepts a result after receiving f + 1 matching replies, since at least one is from a correct
/// replica.
void Client::on(const Reply& reply, NodeId replica, ClientContext& ctx) {
  const LastReply& answer = reply.answer;
  if (!request_ || answer.number != request_->request.number || !is_replica(replica)) return;

  replies_[replica] = answer;
  const auto equal =
      std::ranges::count_if(replies_, [&](const auto& other) { return other.second == answer; });
  const auto max_faulty = static_cast<std::ptrdiff_t>((config_.replicas.size() - 1) / 3);
  if (equal <= max_faulty) return;

  view_ = reply.view;
  request_.reset();
  ctx.cancel_timer(RetryTimeout{});
  ctx.emit(Result{answer.number, answer.balance});
}

bool Client::is_replica(NodeId id) const {
  return std::ranges::contains(config_.replicas, id);
}

}  // namespace octet::pbft
