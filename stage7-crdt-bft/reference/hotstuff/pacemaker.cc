#include <algorithm>
#include <functional>

#include "replica.h"

/// Implements the pacemaker of §6, which rotates leaders and synchronizes views.
namespace octet::hotstuff {
namespace {

/// Each leader serves a "turn" of this many consecutive views, because if the leader changed in
/// every view, one silent replica out of four could prevent three consecutive certificates from
/// ever forming.
constexpr std::uint64_t views_per_turn = 8;

std::uint64_t turn_of(std::uint64_t view) {
  return view / views_per_turn;
}

}  // namespace

NodeId Replica::leader_of(std::uint64_t view) const {
  return config_.replicas[turn_of(view) % config_.replicas.size()];
}

/// Whether `replica` has requested a later turn. Such a replica has to stop voting, because it
/// could otherwise help create a lock that the next leader will not know about.
bool Replica::has_abandoned_turn(NodeId replica) const {
  const auto requested = requested_turns_.find(replica);
  return requested != requested_turns_.end() && requested->second > turn_of(view_);
}

void Replica::reset_view_timer(ReplicaContext& ctx) const {
  ctx.set_timer(ViewTimeout{}, timeout_);
}

void Replica::on(const ViewTimeout&, ReplicaContext& ctx) {
  send_new_view(std::max(turn_of(view_) + 1, requested_turns_[ctx.id()]), ctx);
}

/// Requests `turn` and rearms the timer, which will retransmit the request in case of loss.
void Replica::send_new_view(std::uint64_t turn, ReplicaContext& ctx) {
  requested_turns_[ctx.id()] = turn;
  broadcast(NewView{turn, high_qc_}, ctx);
  // Share our oldest command so that peers also keep their timeouts long until it commits.
  if (!pending_.empty()) broadcast(Command{pending_.front()}, ctx);
  reset_view_timer(ctx);
}

/// Enters a turn once 2f + 1 replicas have requested it, which ensures that the new leader knows a
/// certificate recent enough to satisfy every lock. We join in after seeing f + 1 requests, since
/// at least one must come from a correct replica.
void Replica::on(const NewView& next, NodeId from, ReplicaContext& ctx) {
  if (!is_valid(next.high_qc)) return;
  update_high_qc(next.high_qc, ctx);

  requested_turns_[from] = std::max(requested_turns_[from], next.turn);
  const std::uint64_t joined = turn_requested_by(max_faulty() + 1);
  if (joined > std::max(turn_of(view_), requested_turns_[ctx.id()])) send_new_view(joined, ctx);

  const std::uint64_t begun = turn_requested_by(quorum());
  if (begun <= turn_of(view_)) return;

  view_ = begun * views_per_turn;
  timeout_ = std::min(2 * timeout_, config_.max_view_timeout);
  reset_view_timer(ctx);
  propose(ctx);
  vote(ctx);
}

/// Returns the highest turn that at least `count` replicas have requested or gone beyond.
std::uint64_t Replica::turn_requested_by(std::size_t count) const {
  std::vector<std::uint64_t> turns;
  for (const auto& [replica, turn] : requested_turns_) turns.push_back(turn);
  std::ranges::sort(turns, std::greater());
  return turns.size() < count ? 0 : turns[count - 1];
}

}  // namespace octet::hotstuff
