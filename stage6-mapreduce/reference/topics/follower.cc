#include <algorithm>

#include "replica.h"

namespace octet::topics {

void Replica::become_follower(Context& ctx) {
  refuse_pending(Reason::not_leader, ctx);
  has_truncated_ = false;
  send_request(ctx);
}

/// In each epoch, we have to truncate any divergent suffix before fetching, because the leader
/// treats a Fetch as an acknowledgment of all earlier offsets.
void Replica::send_request(Context& ctx) {
  if (has_truncated_) {
    ctx.send(*leader_, Fetch{epoch_, log_.end()});
  } else {
    ctx.send(*leader_, OffsetForLeaderEpoch{epoch_, log_.epoch_ends()});
  }
  ctx.set_timer(FetchTimeout{}, config_.retry_interval);
}

void Replica::on(const FetchTimeout&, Context& ctx) {
  if (!is_leader(ctx)) send_request(ctx);
}

void Replica::on(const EpochEndOffset& response, NodeId, Context& ctx) {
  if (response.epoch != epoch_ || has_truncated_) return;
  has_truncated_ = true;
  truncate(response.start, response.end, ctx);
  send_request(ctx);
}

void Replica::on(const FetchResponse& response, NodeId, Context& ctx) {
  if (response.epoch != epoch_ || response.offset < log_.end()) return;  // late, or a duplicate
  if (response.offset > log_.end()) truncate(response.offset, response.offset, ctx);

  for (const Entry& entry : response.entries) {
    log_.append(entry);
    ctx.persist(entry);
  }

  high_watermark_ = std::max(high_watermark_, std::min(response.high_watermark, log_.end()));
  send_request(ctx);
}

}  // namespace octet::topics
