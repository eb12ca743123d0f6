#include "checker/transactions/replay_search.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <unordered_set>

#include "checker/transactions/proof.h"

namespace octet::checker {
namespace {

class Replay {
 public:
  Replay(const Transactions& history, const std::vector<Accesses>& keys, Level level)
      : history_(history), keys_(keys), level_(level), runs_(history.size()), store_(keys.size()) {
    for (std::size_t key = 0; key < keys.size(); ++key) {
      for (const auto& [step_id, values] : keys[key].reads) {
        runs_[step_id.transaction].reads.emplace_back(key, values);
      }
      for (const Accesses::Write& write : keys[key].writes) {
        runs_[write.step_id.transaction].writes.emplace_back(key, write.value);
      }
      cost_ += keys[key].reads.size() + keys[key].writes.size();
    }
  }

  Isolation run(std::uint64_t budget) {
    budget_ = budget;
    if (can_finish()) return {};
    return step_count_ > budget ? out_of_budget(budget) : anomaly(history_, no_valid_order, {});
  }

 private:
  enum class Phase : char { waiting, started, done };
  struct Run {
    Phase phase = Phase::waiting;
    std::vector<std::pair<std::size_t, Values>> reads;          // with their keys
    std::vector<std::pair<std::size_t, std::uint64_t>> writes;  // with their keys
  };

  bool can_finish() {
    // Earliest return among transactions that still have to commit.
    std::size_t first_return = SIZE_MAX;
    for (std::size_t i = 0; i < runs_.size(); ++i) {
      if (runs_[i].phase == Phase::done || history_[i].outcome != Transaction::Outcome::committed) {
        continue;
      }
      first_return = std::min(first_return, history_[i].returned);
    }
    if (first_return == SIZE_MAX) return true;

    if (!is_worth_trying()) return false;
    for (std::size_t i = 0; i < runs_.size() && step_count_ <= budget_; ++i) {
      if (history_[i].outcome == Transaction::Outcome::aborted) continue;
      if (level_ == Level::strict_serializable && history_[i].called > first_return) continue;
      if (advance(runs_[i])) return true;
    }
    return false;
  }

  /// Starts or commits this transaction and recurses, undoing the step if that leads to a dead end.
  bool advance(Run& run) {
    const Phase before = run.phase;
    if (before == Phase::done || (before == Phase::waiting && !can_start(run))) return false;

    const bool only_starts = level_ == Level::snapshot_isolation && before == Phase::waiting &&
                             !run.reads.empty() && !run.writes.empty();
    const auto saved = std::pair(store_, is_locked_);
    run.phase = only_starts ? Phase::started : Phase::done;
    for (const auto& [key, value] : run.writes) {
      is_locked_[key] = only_starts;
      if (only_starts) continue;
      if (!keys_[key].is_list) store_[key].clear();
      store_[key].push_back(value);
    }

    if (can_finish()) return true;
    run.phase = before;
    std::tie(store_, is_locked_) = saved;
    return false;
  }

  /// Returns true if the transaction can start now. Its reads must match the current state, and no
  /// running transaction may be writing a key that it writes.
  bool can_start(const Run& run) const {
    const auto fits = [&](const auto& read) {
      return std::ranges::equal(store_[read.first], read.second);
    };
    const auto is_taken = [&](const auto& write) -> bool { return is_locked_[write.first]; };
    return std::ranges::all_of(run.reads, fits) && std::ranges::none_of(run.writes, is_taken);
  }

  /// Returns false if we have seen this state before, or if a list is no longer a prefix of a
  /// future read.
  bool is_worth_trying() {
    step_count_ += cost_;

    std::string state;
    for (const Run& run : runs_) state += static_cast<char>(run.phase);
    for (std::size_t key = 0; key < keys_.size(); ++key) {
      bool will_be_read = false;
      for (const auto& [step_id, values] : keys_[key].reads) {
        if (runs_[step_id.transaction].phase != Phase::waiting) continue;
        if (keys_[key].is_list && !starts_with(values, store_[key])) return false;
        will_be_read = true;
      }
      if (!will_be_read) continue;
      for (const std::uint64_t value : store_[key]) state += std::to_string(value) + ' ';
      state += ';';
    }

    step_count_ += state.size();
    return tried_.insert(std::move(state)).second;
  }

  const Transactions& history_;
  const std::vector<Accesses>& keys_;
  Level level_;
  std::vector<Run> runs_;                                           // by transaction
  std::vector<std::vector<std::uint64_t>> store_;                   // by key
  std::vector<bool> is_locked_ = std::vector<bool>(store_.size());  // held by a running writer
  std::unordered_set<std::string> tried_;
  // Steps charged for each state, roughly its size in bytes, so that the budget also limits memory.
  std::uint64_t cost_ = 64 + runs_.size() + 24 * store_.size();
  std::uint64_t step_count_ = 0;
  std::uint64_t budget_ = 0;
};

}  // namespace

Isolation search_by_replay(const Transactions& history, const std::vector<Accesses>& keys,
                           Level level, std::uint64_t budget) {
  // Try strict serializability first, since it allows few orders and implies every other level.
  Isolation strict = Replay(history, keys, Level::strict_serializable).run(budget);
  if (level == Level::strict_serializable || strict.verdict == Isolation::Verdict::yes) {
    return strict;
  }
  return Replay(history, keys, level).run(budget);
}

}  // namespace octet::checker
