#include "checker/transactions/isolation.h"

#include "checker/transactions/order_search.h"
#include "checker/transactions/proof.h"
#include "checker/transactions/replay_search.h"

namespace octet::checker {
namespace {

Scope scope_of(Level level) {
  if (level == Level::snapshot_isolation) return Scope::snapshots;
  return level == Level::serializable ? Scope::serial : Scope::real_time;
}

/// A cycle of the narrowest scope that has one, because it names the worst anomaly. A write skew
/// often is a stale read, too. `cycle` is one of the scope `widest`.
Cycle worst_cycle(const Transactions& history, const Versions& versions, Scope widest,
                  Cycle cycle) {
  for (const Scope scope : {Scope::serial, Scope::snapshots, Scope::information, Scope::writes}) {
    if (scope >= widest) continue;
    const Dependencies dependencies(history, versions, scope);
    const Graph::Path path = dependencies.graph().shortest_cycle();
    if (path.empty()) break;
    cycle = dependencies.cycle_of(path);
  }
  return cycle;
}

}  // namespace

Isolation check_isolation(const Transactions& history, Level level, std::uint64_t budget) {
  std::vector<Accesses> keys;
  if (auto found = collect_accesses(history, keys)) return *found;
  Versions versions;
  if (auto found = infer_versions(history, keys, versions)) return *found;

  const Scope scope = scope_of(level);
  Dependencies dependencies(history, versions, scope);
  if (const Graph::Path path = dependencies.graph().shortest_cycle(); !path.empty()) {
    return anomaly(history, {worst_cycle(history, versions, scope, dependencies.cycle_of(path))});
  }
  const Isolation searched = search_version_order(history, versions, dependencies, budget);
  if (searched.verdict == Isolation::Verdict::no || !versions.is_ambiguous) return searched;
  return search_by_replay(history, keys, level, budget);
}

}  // namespace octet::checker
