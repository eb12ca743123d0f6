#include "checker/transactions/isolation.h"

#include "checker/transactions/order_search.h"
#include "checker/transactions/proof.h"
#include "checker/transactions/replay_search.h"
#include "runtime/check.h"

namespace octet::checker {
namespace {

Scope scope_of(Level level) {
  if (level == Level::snapshot_isolation) return Scope::snapshots;
  return level == Level::serializable ? Scope::serial : Scope::real_time;
}

/// A cycle of the narrowest scope that has one, because it names the worst anomaly. A write skew
/// often is a stale read, too.
Cycle worst_cycle(const Transactions& history, const Versions& versions) {
  for (Scope scope = Scope::writes;; scope = static_cast<Scope>(static_cast<int>(scope) + 1)) {
    const Dependencies dependencies(history, versions, scope);
    if (dependencies.graph().has_cycle())
      return dependencies.cycle_of(dependencies.graph().shortest_cycle());
    OCTET_CHECK(scope != Scope::real_time, "the widest scope has the cycles of all others");
  }
}

}  // namespace

Isolation check_isolation(const Transactions& history, Level level, std::uint64_t budget) {
  std::vector<Accesses> keys;
  if (auto found = collect_accesses(history, keys)) return *found;
  Versions versions;
  if (auto found = infer_versions(history, keys, versions)) return *found;

  Dependencies dependencies(history, versions, scope_of(level));
  if (dependencies.graph().has_cycle()) return anomaly(history, {worst_cycle(history, versions)});
  const Isolation searched = search_version_order(history, versions, dependencies, budget);
  if (searched.verdict == Isolation::Verdict::no || !versions.is_ambiguous) return searched;
  return search_by_replay(history, keys, level, budget);
}

}  // namespace octet::checker
