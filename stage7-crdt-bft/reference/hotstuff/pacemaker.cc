#include <algorithm>
#include <functional>

#include "replica.h"

/// The pacemaker of §6: who may propose, and when.
namespace octet::hotstuff {
namespace {

/// A leader has this many views in a row. If leaders changed in every view, one silent leader of
/// four would be enough to prevent three consecutive certificates.
constexpr std::uint64_t views_per_turn = 8;

std::uint64_t turn_of(std::uint64_t view) {
  return view / views_per_turn;
}

}  // namespace

NodeId Replica::leader_of(std::uint64_t view) const {
  return config_.replicas[turn_of(view) % config_.replicas.size()];
}

/// Votes after a request for a later turn could create a lock that its leader does not hear of.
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

/// Says so again after some time, because messages may be lost.
void Replica::send_new_view(std::uint64_t turn, ReplicaContext& ctx) {
  requested_turns_[ctx.id()] = turn;
  broadcast(NewView{turn, high_qc_}, ctx);
  // Only replicas that know of a command keep their timeouts long for it.
  if (!pending_.empty()) broadcast(Command{pending_.front()}, ctx);
  reset_view_timer(ctx);
}

/// A turn begins when 2f + 1 replicas want it. Its leader then knows a certificate that is new
/// enough for every lock. If f + 1 replicas want it, one of them is correct, and the others join.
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

/// The latest turn that at least `count` replicas want, or have wanted.
std::uint64_t Replica::turn_requested_by(std::size_t count) const {
  std::vector<std::uint64_t> turns;
  for (const auto& [replica, turn] : requested_turns_) turns.push_back(turn);
  std::ranges::sort(turns, std::greater());
  return turns.size() < count ? 0 : turns[count - 1];
}

}  // namespace octet::hotstuff
