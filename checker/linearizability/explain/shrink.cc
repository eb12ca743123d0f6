#include "checker/linearizability/explain/shrink.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>

#include "checker/linearizability/explain/removals.h"
#include "runtime/minimize/ddmin.h"

namespace octet::checker {
namespace {

using Verdict = Linearizability::Verdict;

struct BudgetExhausted {};

class Shrinker {
 public:
  Shrinker(const Violation& violation, std::uint64_t budget) : budget_(budget) {
    result_.violation = violation;
  }

  Shrunk run() {
    try {
      while (shrink_once()) continue;
    } catch (const BudgetExhausted&) {
      result_.is_finished = false;
    }
    return std::move(result_);
  }

 private:
  const Operations& current() const { return result_.violation.operations; }

  bool shrink_once() {
    const std::size_t before = current().size();
    remove(readers(current()));
    remove(writers(current()));
    erase(erasable(current()));
    return current().size() < before;
  }

  /// Charges one state per operation, so that even attempts without a search consume budget.
  void charge(std::size_t operations) {
    result_.visited += operations;
    if (result_.visited >= budget_) throw BudgetExhausted();
  }

  /// Adopts `subset` and returns true if it is still a violation.
  bool is_violated(Operations subset) {
    Linearizability found = check_linearizability(subset, budget_ - result_.visited);
    result_.visited += found.visited;
    if (found.verdict != Verdict::no) return false;
    result_.violation = {std::move(subset), std::move(found)};
    return true;
  }

  /// Returns the history without the given operations, or nullopt if removing them is unsafe.
  using Without = std::function<std::optional<Operations>(const Operations&, const Group&)>;

  /// Removes as many groups as possible, but never the offending operation, which returns last.
  void reduce(std::vector<Group> groups, const Without& without) {
    std::erase_if(groups, [last = last_to_return(current())](const Group& group) {
      return std::ranges::contains(group, last);
    });

    const Operations all = current();
    std::vector<std::size_t> numbers(groups.size());
    std::iota(numbers.begin(), numbers.end(), std::size_t{0});
    ddmin<std::size_t>(numbers, [&](const std::vector<std::size_t>& kept) {
      charge(all.size());

      Group gone;
      for (std::size_t i = 0; i < groups.size(); ++i) {
        if (std::ranges::binary_search(kept, i)) continue;
        gone.insert(gone.end(), groups[i].begin(), groups[i].end());
      }

      if (gone.empty()) return true;
      auto subset = without(all, gone);
      return subset && is_violated(std::move(*subset));
    });
  }

  void remove(std::vector<Group> groups) {
    reduce(std::move(groups), [](const Operations& all, const Group& gone) {
      Operations removed;
      Operations remaining;
      std::vector<bool> is_gone(all.size());
      for (const std::size_t i : gone) is_gone[i] = true;

      for (std::size_t i = 0; i < all.size(); ++i) {
        (is_gone[i] ? removed : remaining).push_back(all[i]);
      }
      return are_unseen(removed, remaining) ? std::optional(std::move(remaining)) : std::nullopt;
    });
  }

  void erase(std::vector<Group> groups) {
    reduce(std::move(groups), [this](const Operations& all, const Group& gone) {
      return std::optional(erased(all, gone, result_.texts));
    });
  }

  std::uint64_t budget_;
  Shrunk result_;
};

}  // namespace

Shrunk shrink(const Violation& violation, std::uint64_t budget) {
  return Shrinker(violation, budget).run();
}

}  // namespace octet::checker
