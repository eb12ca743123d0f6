#include "checker/transactions/order_search.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/transactions/proof.h"

namespace octet::checker {
namespace {

/// The claim that one chain of a key comes before another.
struct Before {
  const VersionOrder* key = nullptr;
  Chain earlier;
  Chain later;

  Before reversed() const { return {key, later, earlier}; }

  std::vector<Dependency> consequences() const {
    const Version& last = key->versions[earlier.last];
    const Place next = *key->versions[later.first].write;
    std::vector<Dependency> all = {{Dependency::Kind::write_write, *last.write, next, {}, true}};
    for (const Place read : last.readers) {
      all.push_back({Dependency::Kind::read_write, read, next, {}, true});
    }
    return all;
  }
};

struct Choice {
  Before claim;
  std::size_t first_edge = 0;         // its consequences are the edges from here on
  bool is_second = false;             // whether the reversed claim has failed
  std::vector<Cycle> cases = {};      // the first few cycles by which it has failed
  std::set<std::size_t> blamed = {};  // the earlier choices that these failures depend on
};

class OrderSearch {
 public:
  OrderSearch(const Transactions& history, Dependencies& dependencies)
      : history_(history), dependencies_(dependencies), walk_(dependencies.graph()) {
    // Most databases commit in about the order of the returns.
    std::vector<Graph::Node> commits = by_return(history);
    for (Graph::Node& node : commits) node = dependencies.commit(node);
    ranks_ = dependencies.graph().ranks(commits);
  }

  Isolation run(const Versions& versions, std::uint64_t budget) {
    for (auto found = conflicts(versions); !found.empty(); found = conflicts(versions)) {
      for (const Before& claim : found) {
        if (holds(claim) || holds(claim.reversed())) continue;
        choices_.push_back({claim, edge_count()});
        do {
          if (effort_ + walk_.effort() > budget) return out_of_budget(budget);
          if (suppose(choices_.back())) break;
          if (!go_back()) return anomaly(history_, choices_.back().cases);
        } while (true);
      }
    }
    return {};
  }

 private:
  std::uint32_t edge_count() const { return dependencies_.graph().edge_count(); }

  std::uint32_t rank_of(const VersionOrder& key, Chain chain) const {
    return ranks_[dependencies_.commit(key.versions[chain.first].write->transaction)];
  }

  bool holds(const Before& claim) {
    return std::ranges::all_of(claim.consequences(), [&](const Dependency& dependency) {
      ++effort_;
      const Graph::Edge edge = dependencies_.edge_of(dependency);
      return ranks_[edge.from] < ranks_[edge.to];
    });
  }

  /// The neighbouring chains that overlap in the current order. If there are none, the order
  /// explains every read.
  std::vector<Before> conflicts(const Versions& versions) {
    std::vector<Before> found;
    for (const VersionOrder& key : versions.keys) {
      std::vector<Chain> chains = key.open;
      std::ranges::sort(chains, {}, [&](Chain chain) { return rank_of(key, chain); });
      for (std::size_t i = 1; i < chains.size(); ++i) {
        const Before claim{&key, chains[i - 1], chains[i]};
        if (!holds(claim)) found.push_back(claim);
      }
    }
    // Choices that affect each other are then close together, so going back undoes few others.
    std::ranges::sort(found, {}, [&](const Before& one) { return rank_of(*one.key, one.later); });
    return found;
  }

  /// Adds the consequences of the last choice. Returns false if they close a cycle.
  bool suppose(Choice& choice) {
    for (const Dependency& dependency : choice.claim.consequences()) {
      dependencies_.add(dependency);
      const Graph::Path cycle = restore_order();
      if (cycle.empty()) continue;
      if (choice.cases.size() <= max_cases) choice.cases.push_back(dependencies_.cycle_of(cycle));
      for (const std::uint32_t edge : cycle) {
        const auto behind = std::ranges::upper_bound(choices_, edge, {}, &Choice::first_edge);
        if (behind == choices_.begin() || behind == choices_.end()) continue;
        choice.blamed.insert(behind - choices_.begin() - 1);
      }
      return false;
    }
    return true;
  }

  /// Reverses the last choice that can help. Returns false if there is none.
  bool go_back() {
    while (choices_.back().is_second) {
      if (choices_.back().blamed.empty()) return false;
      Choice failed = std::move(choices_.back());
      choices_.resize(failed.blamed.extract(std::prev(failed.blamed.end())).value() + 1);
      Choice& cause = choices_.back();
      effort_ += failed.blamed.size();
      cause.blamed.merge(failed.blamed);
      for (Cycle& cycle : failed.cases) {
        if (cause.cases.size() <= max_cases) cause.cases.push_back(std::move(cycle));
      }
    }
    Choice& choice = choices_.back();
    dependencies_.truncate(choice.first_edge);
    choice.claim = choice.claim.reversed();
    choice.is_second = true;
    return true;
  }

  /// Makes the newest edge point forward, by moving only nodes between its ends (Pearce and Kelly
  /// 2006). Returns the cycle that prevents this, if there is one.
  Graph::Path restore_order() {
    const Graph::Edge edge = dependencies_.graph().edges().back();
    if (ranks_[edge.from] < ranks_[edge.to]) return {};
    const Walk::Filter is_between = [&](Graph::Node node, std::uint32_t) {
      return ranks_[edge.to] <= ranks_[node] && ranks_[node] <= ranks_[edge.from];
    };
    std::vector<Graph::Node> later = walk_.from(edge.to, Walk::Direction::forward, is_between);
    if (walk_.has_reached(edge.from)) {
      Graph::Path cycle = walk_.path_to(edge.from);
      cycle.push_back(edge_count() - 1);
      return cycle;
    }
    std::vector<Graph::Node> moved = walk_.from(edge.from, Walk::Direction::backward, is_between);
    const auto rank = [&](Graph::Node node) { return ranks_[node]; };
    std::ranges::sort(moved, {}, rank);
    std::ranges::sort(later, {}, rank);
    moved.insert(moved.end(), later.begin(), later.end());
    std::vector<std::uint32_t> places(moved.size());
    std::ranges::transform(moved, places.begin(), rank);
    std::ranges::sort(places);
    for (std::size_t i = 0; i < moved.size(); ++i) ranks_[moved[i]] = places[i];
    return {};
  }

  const Transactions& history_;
  Dependencies& dependencies_;
  Walk walk_;
  std::vector<std::uint32_t> ranks_;  // by node: its place in the topological order
  std::vector<Choice> choices_;
  std::uint64_t effort_ = 0;
};

}  // namespace

Isolation search_version_order(const Transactions& history, const Versions& versions,
                               Dependencies& dependencies, std::uint64_t budget) {
  return OrderSearch(history, dependencies).run(versions, budget);
}

}  // namespace octet::checker
