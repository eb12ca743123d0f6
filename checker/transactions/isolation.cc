#include "checker/transactions/isolation.h"

#include "checker/transactions/order_search.h"
#include "checker/transactions/proof.h"
#include "checker/transactions/replay_search.h"
#include "checker/transactions/session_order.h"
#include "runtime/check.h"

namespace octet::checker {
namespace {

Scope scope_of(Level level) {
  if (level == Level::read_committed) return Scope::information;
  if (level == Level::snapshot_isolation) return Scope::snapshots;
  return level == Level::serializable ? Scope::serial : Scope::real_time;
}

/// Returns a cycle from the narrowest scope that contains one, in order to report the most severe
/// anomaly. For example, a write skew is often a stale read as well.
Cycle worst_cycle(const Transactions& history, const Versions& versions) {
  for (Scope scope = Scope::writes;; scope = static_cast<Scope>(static_cast<int>(scope) + 1)) {
    const Dependencies dependencies(history, versions, scope);
    if (dependencies.graph().has_cycle()) {
      return dependencies.cycle_of(dependencies.graph().shortest_cycle());
    }
    OCTET_CHECK(scope != Scope::real_time, "the widest scope has the cycles of all others");
  }
}

Isolation unknown_writer() {
  return {.verdict = Isolation::Verdict::undecided,
          .anomaly = "",
          .proof = {"A value was written twice to a key, so a read does not show its writer."}};
}

}  // namespace

Isolation check_isolation(const Transactions& history, Level level, std::uint64_t budget) {
  std::vector<Accesses> keys;
  if (auto found = collect_accesses(history, level, keys)) return *found;
  Versions versions;
  if (auto found = infer_versions(history, level, keys, versions)) return *found;

  Dependencies dependencies(history, versions, scope_of(level));
  if (dependencies.graph().has_cycle()) return anomaly(history, {worst_cycle(history, versions)});
  if (level == Level::read_committed) return versions.is_ambiguous ? unknown_writer() : Isolation{};

  // The stronger levels also depend on version orders that no read reveals, which takes a search.
  if (holds_in_session_order(history, versions, dependencies, budget)) return {};
  Isolation searched = search_version_order(history, versions, dependencies, budget);
  if (searched.verdict == Isolation::Verdict::no || !versions.is_ambiguous) return searched;
  return search_by_replay(history, keys, level, budget);
}

}  // namespace octet::checker
