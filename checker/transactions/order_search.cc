#include "checker/transactions/order_search.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "checker/transactions/proof.h"
#include "checker/transactions/topological_order.h"

namespace octet::checker {
namespace {

/// The claim that one chain of a key comes before another.
struct Precedence {
  const VersionOrder* key = nullptr;
  Chain earlier;
  Chain later;

  auto id() const { return std::tuple(key, earlier.first, later.first); }
  Precedence reversed() const { return {key, later, earlier}; }

  std::vector<Dependency> consequences() const {
    const Version& last = key->versions[earlier.last];
    const StepId next = *key->versions[later.first].write;
    std::vector<Dependency> all = {overwriting(last, next)};
    all.front().is_assumed = true;
    for (const StepId read : last.readers) {
      all.push_back(
          {.kind = Dependency::Kind::read_write, .from = read, .to = next, .is_assumed = true});
    }
    return all;
  }
};

/// An assumed claim. We identify it by the number of its first edge, which gives later choices
/// larger ids.
struct Choice {
  Precedence claim;
  std::uint32_t end = 0;  // one past its last edge
};

/// Proof that a claim is false, valid as long as all choices in `conflict_set` remain in force.
struct Refutation {
  std::set<std::uint32_t> conflict_set;
  std::multimap<int, Graph::Path, std::greater<>> cases;  // the mildest cycles, keyed by mildness

  void add(const Refutation& other) {
    conflict_set.insert(other.conflict_set.begin(), other.conflict_set.end());
    cases.insert(other.cases.begin(), other.cases.end());
    // One case more than a proof shows lets it say that there are others.
    while (cases.size() > max_cases + 1) cases.erase(std::prev(cases.end()));
  }
};

/// Guesses the commit order, which in most databases is close to the order of returns.
std::vector<Graph::Node> likely_commits(const Transactions& history,
                                        const Dependencies& dependencies) {
  std::vector<Graph::Node> commits = by_return(history);
  for (Graph::Node& node : commits) node = dependencies.commit(node);
  return commits;
}

class OrderSearch {
 public:
  OrderSearch(const Transactions& history, Dependencies& dependencies)
      : history_(history),
        dependencies_(dependencies),
        order_(dependencies.graph(), likely_commits(history, dependencies)) {}

  Isolation run(const Versions& versions, std::uint64_t budget) {
    for (auto found = conflicts(versions); !found.empty(); found = conflicts(versions)) {
      for (const Precedence& claim : found) {
        if (!holds(claim) && !holds(claim.reversed())) pending_ = {claim};
        for (std::size_t tries = 0; !pending_.empty(); ++tries) {
          if (step_count_ + order_.step_count() > budget) return out_of_budget(budget);
          if (auto refuted = decide(pending_.back())) return *refuted;
          if (tries > max_tries_) restart();
        }
      }
    }
    return {};
  }

 private:
  std::uint32_t rank_of(const VersionOrder& key, Chain chain) const {
    return order_.ranks()[dependencies_.commit(key.versions[chain.first].write->transaction)];
  }

  bool holds(const Precedence& claim) {
    return std::ranges::all_of(claim.consequences(), [&](const Dependency& dependency) {
      ++step_count_;
      const Graph::Edge edge = dependencies_.edge_of(dependency);
      return order_.ranks()[edge.from] < order_.ranks()[edge.to];
    });
  }

  /// How implausible a claim is, with the most important evidence first.
  struct Cost {
    bool writes_contradict_real_time = false;
    bool reads_contradict_real_time = false;
    std::int64_t distance = 0;  // how far an edge points backward in the initial order

    auto operator<=>(const Cost&) const = default;
  };

  Cost heuristic_cost(const Precedence& claim) const {
    Cost cost;
    for (const Dependency& dependency : claim.consequences()) {
      const Transaction& to = history_[dependency.to.transaction];
      const bool contradicts_real_time = to.outcome == Transaction::Outcome::committed &&
                                         to.returned < history_[dependency.from.transaction].called;
      if (dependency.kind == Dependency::Kind::write_write) {
        cost.writes_contradict_real_time |= contradicts_real_time;
      } else {
        cost.reads_contradict_real_time |= contradicts_real_time;
      }

      const Graph::Edge edge = dependencies_.edge_of(dependency);
      const std::int64_t distance = std::int64_t{first_ranks_[edge.from]} - first_ranks_[edge.to];
      cost.distance = std::max(cost.distance, distance);
    }
    return cost;
  }

  /// Returns the pairs of adjacent chains that interleave in the current order. If there are none,
  /// that order explains every read.
  std::vector<Precedence> conflicts(const Versions& versions) {
    std::vector<Precedence> found;
    for (const VersionOrder& key : versions.keys) {
      std::vector<Chain> chains = key.open;
      std::ranges::sort(chains, {}, [&](Chain chain) { return rank_of(key, chain); });
      for (std::size_t i = 1; i < chains.size(); ++i) {
        const Precedence claim{&key, chains[i - 1], chains[i]};
        if (!holds(claim)) found.push_back(claim);
      }
    }
    return found;
  }

  /// Orders two chains, trying the more plausible direction first. If both are refuted, we retract
  /// the latest choice responsible, or return an anomaly if the refutations don't depend on any
  /// choice.
  std::optional<Isolation> decide(Precedence claim) {
    if (heuristic_cost(claim.reversed()) < heuristic_cost(claim)) claim = claim.reversed();

    Refutation both;
    for (const Precedence& one : {claim, claim.reversed()}) {
      if (!is_refuted(one) && assume(one)) {
        pending_.pop_back();
        return std::nullopt;
      }
      both.add(refutations_.at(one.id()));
    }

    if (both.conflict_set.empty()) {
      std::vector<Cycle> cases;
      for (const auto& [rank, path] : both.cases) cases.push_back(dependencies_.cycle_of(path));
      return anomaly(history_, cases);
    }

    const std::uint32_t culprit =
        both.conflict_set.extract(std::prev(both.conflict_set.end())).value();
    pending_.push_back(choices_.at(culprit).claim);
    backtrack(culprit, std::move(both));
    return std::nullopt;
  }

  bool is_refuted(const Precedence& claim) const {
    const auto found = refutations_.find(claim.id());
    const auto is_active = [&](std::uint32_t choice) { return choices_.contains(choice); };
    return found != refutations_.end() &&
           std::ranges::all_of(found->second.conflict_set, is_active);
  }

  /// Adds the edges implied by the claim. If they create a cycle, we remove them, record a
  /// refutation and return false.
  bool assume(const Precedence& claim) {
    const std::uint32_t choice_id = dependencies_.graph().edge_count();
    Choice& choice = choices_[choice_id] = {claim, choice_id};

    for (const Dependency& dependency : claim.consequences()) {
      step_count_ += allocation_cost;
      ++choice.end;
      dependencies_.add(dependency);
      const Graph::Path cycle = order_.admit_newest_edge();
      if (cycle.empty()) continue;

      Refutation refutation;
      refutation.cases.emplace(mildness_of(history_, dependencies_.cycle_of(cycle)), cycle);
      // The refutation depends on each earlier choice that contributed an edge to the cycle.
      for (const std::uint32_t edge : cycle) {
        if (edge < choices_.begin()->first || edge >= choice_id) continue;
        refutation.conflict_set.insert(std::prev(choices_.upper_bound(edge))->first);
      }
      backtrack(choice_id, std::move(refutation));
      return false;
    }
    return true;
  }

  void backtrack(std::uint32_t choice_id, Refutation refutation) {
    const Choice choice = choices_.extract(choice_id).mapped();
    for (std::uint32_t edge = choice_id; edge < choice.end; ++edge) dependencies_.remove(edge);
    step_count_ += allocation_cost * refutation.conflict_set.size();
    refutations_[choice.claim.id()] = std::move(refutation);
  }

  /// Drops all choices, since an early wrong choice can be buried under many later ones, but keeps
  /// the topological order. Each restart raises max_tries_, which ensures that long proofs
  /// eventually finish.
  void restart() {
    for (const auto& [choice_id, choice] : std::exchange(choices_, {})) {
      for (std::uint32_t edge = choice_id; edge < choice.end; ++edge) dependencies_.remove(edge);
    }
    pending_.clear();
    max_tries_ += 2;
  }

  // Steps charged for an allocation, so that the budget limits memory as well as time.
  static constexpr std::uint64_t allocation_cost = 20;

  const Transactions& history_;
  Dependencies& dependencies_;
  TopologicalOrder order_;
  const std::vector<std::uint32_t> first_ranks_ = order_.ranks();
  std::map<std::uint32_t, Choice> choices_;  // by id
  std::map<decltype(Precedence().id()), Refutation> refutations_;
  std::vector<Precedence> pending_;  // pairs of chains still to be ordered
  std::size_t max_tries_ = 20;       // per conflict, before restarting
  std::uint64_t step_count_ = 0;
};

}  // namespace

Isolation search_version_order(const Transactions& history, const Versions& versions,
                               Dependencies& dependencies, std::uint64_t budget) {
  return OrderSearch(history, dependencies).run(versions, budget);
}

}  // namespace octet::checker
