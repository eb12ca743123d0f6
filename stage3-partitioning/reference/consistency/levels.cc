#include <algorithm>

#include "quorums/store_node.h"

/// Implements the requirements of each consistency level (api/store.h).
///
/// Strong requests use the ABD algorithm (Attiya, Bar-Noy and Dolev 1995), extended to multiple
/// writers by reading a majority before writing (Lynch and Shvartsman 1997).
///
/// To see why this is linearizable, recall that Version::is_before() orders the versions of a key.
/// Once a replica has seen a version, it will always hold that version or a later one, because a
/// strong write is later than the versions it replaces and merging preserves the latest version.
///
/// By the time a strong request succeeds, a majority has seen the version that it wrote or
/// returned. Any later majority includes one of those replicas, even if slots have moved, which
/// ensures that a later write creates a later version and that a later read can't return an earlier
/// one.
namespace octet::store {

/// Returns true if the quorum excludes fallbacks. Strong requests rely on overlapping majorities,
/// which a sloppy quorum can't guarantee.
bool StoreNode::is_strict(const Pending& request) const {
  return request.level == Level::strong || !config_.sloppy;
}

std::size_t StoreNode::quorum_size(const Pending& request) const {
  if (request.level == Level::strong) return slots_.map().replicas / 2 + 1;
  return configured_quorum(request);
}

/// Decides what follows a read quorum: a strong write creates its version, a causal read might have
/// to wait, and a strong read might have to write back. Any other read succeeds.
void StoreNode::finish_read(std::uint64_t number, Context& ctx) {
  const Pending& request = pending_.at(number);
  if (request.write) {
    make_version(number, ctx);
    return;
  }
  if (!request.session.allows(request.key, request.copy)) return;  // too stale: keep waiting
  if (!can_answer(request)) {
    store(number, ctx);
  } else {
    succeed(number, ctx);
  }
}

/// Returns false if a strong read has to write its result back to a majority before responding.
/// Otherwise we could return an interrupted write that reached just one replica, which a later read
/// might miss.
bool StoreNode::can_answer(const Pending& request) const {
  if (request.level != Level::strong) return true;
  const auto up_to_date_count = std::ranges::count_if(
      request.answers, [&](const auto& answer) { return answer.second == request.copy; });
  return static_cast<std::size_t>(up_to_date_count) >= quorum_size(request);
}

/// Strong writes read first, so that the new version is ordered after all completed writes.
bool Pending::needs_read_phase() const {
  return write && level == Level::strong;
}

/// Makes a strong write replace every version that its read phase has found.
void StoreNode::include_read_phase(Pending& request, ActorState& actor_state) {
  actor_state.own_versions.merge(request.copy);
  if (request.needs_read_phase()) request.write->context = actor_state.own_versions.seen();
}

/// Returns all siblings or, at the strong level, just the latest version's value.
std::vector<std::string> Pending::visible_values() const {
  if (level != Level::strong) return copy.values();

  const auto& versions = copy.versions();
  const auto latest = std::ranges::max_element(
      versions, [](const Version& a, const Version& b) { return a.is_before(b); });
  if (latest == versions.end() || !latest->value) return {};
  return {*latest->value};
}

}  // namespace octet::store
