#include "runtime/codec/bytes.h"
#include "store_node.h"

/// How a coordinator handles replies from replicas, or the lack of them (§4.5).
namespace octet::store {

void StoreNode::on(const ReadReplicaReply& reply, NodeId node, Context& ctx) {
  Pending* request = find(reply.id);
  if (request == nullptr) return;

  // We can't tell which replies are stale, so we merge them all.
  request->copy.merge(reply.copy);
  request->quorum.add(reply.slot, node);
  if (request->quorum.size() < config_.reads) return;

  const std::uint64_t number = reply.id.number;
  const std::string context = encode(request->copy.seen());
  finish(number, GetResult{number, request->copy.values(), context}, ctx);
}

void StoreNode::on(const WriteReplicaReply& reply, NodeId node, Context& ctx) {
  Pending* request = find(reply.id);
  if (request == nullptr) return;

  request->quorum.add(reply.slot, node);
  if (request->quorum.size() < config_.writes) return;

  const std::uint64_t number = reply.id.number;
  finish(number, Stored{number}, ctx);
}

void StoreNode::on(const RequestTimedOut& timer, Context& ctx) {
  const std::uint64_t number = timer.number;
  if (pending_.at(number).is_write) {
    finish(number, Unknown{number}, ctx);  // some replicas might have stored the write
  } else {
    finish(number, Failed{number}, ctx);
  }
}

/// Returns null if the request has finished or belongs to an earlier incarnation of this node.
Pending* StoreNode::find(const RequestId& id) {
  if (id.incarnation != incarnation_) return nullptr;
  const auto position = pending_.find(id.number);
  return position == pending_.end() ? nullptr : &position->second;
}

void StoreNode::finish(std::uint64_t number, const Output& response, Context& ctx) {
  ctx.emit(response);
  ctx.cancel_timer(RetryTimeout{number});
  ctx.cancel_timer(RequestTimedOut{number});
  pending_.erase(number);
}

}  // namespace octet::store
