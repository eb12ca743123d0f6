#include "quorums/store_node.h"

namespace octet::store {

/// Performs read repair and forgets the request once every replica has responded. If some never do,
/// RequestTimedOut cleans up.
void StoreNode::repair(std::uint64_t number, Context& ctx) {
  Pending& request = pending_.at(number);
  repair_copies(request, ctx);

  if (request.answers.size() < slots_.map().replicas) return;
  ctx.cancel_timer(RequestTimedOut{number});
  pending_.erase(number);
}

/// Sends the merged result of a read to the replicas whose responses were stale, including late
/// responders. Since the client doesn't wait for repairs, we use a dummy request id and ignore the
/// acknowledgments.
void StoreNode::repair_copies(Pending& request, Context& ctx) {
  constexpr RequestId no_request = {};
  for (auto& [slot, answer] : request.answers) {
    if (answer == request.copy) continue;

    answer = request.copy;
    send(slots::owner_of(slots_.map(), slot),
         WriteReplica{no_request, slot, request.key, request.copy}, ctx);
  }
}

}  // namespace octet::store
