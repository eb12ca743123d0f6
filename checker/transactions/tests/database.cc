#include "checker/transactions/tests/database.h"

#include <algorithm>
#include <map>
#include <random>

namespace octet::checker {
namespace {

class Database {
 public:
  Database(const Workload& workload, std::uint64_t seed) : workload_(workload), random_(seed) {}

  Transactions run() {
    enum class Phase : std::uint8_t { idle, called, executed };
    std::vector<Phase> phases(workload_.client_count, Phase::idle);
    std::vector<std::size_t> running(workload_.client_count);

    for (std::size_t returns = 0; returns < workload_.transaction_count; ++now_) {
      const std::size_t client = below(workload_.client_count);
      Phase& phase = phases[client];
      if (phase == Phase::called) {
        execute(history_[running[client]]);
        phase = Phase::executed;
      } else if (phase == Phase::executed) {
        history_[running[client]].returned = now_;
        ++returns;
        phase = Phase::idle;
      } else if (history_.size() < workload_.transaction_count) {
        running[client] = call(client);
        phase = Phase::called;
      }
    }
    return std::move(history_);
  }

 private:
  struct Key {
    std::shared_ptr<std::vector<std::uint64_t>> values =
        std::make_shared<std::vector<std::uint64_t>>();
    std::vector<std::size_t> times;  // commit time of each value
    std::uint64_t last_value = 0;
  };

  std::size_t below(std::size_t count) { return random_() % count; }
  bool has_fault() { return below(100) < workload_.fault_percent; }

  std::size_t call(std::size_t client) {
    Transaction transaction{.client = client,
                            .outcome = Transaction::Outcome::committed,
                            .called = now_,
                            .steps = {},
                            .number = history_.size()};

    for (std::size_t count = 1 + below(workload_.max_steps); count > 0; --count) {
      Step& step = transaction.steps.emplace_back();
      step.key = std::to_string(below(workload_.key_count));
      if (below(2) == 0) continue;
      const std::uint64_t repeats = workload_.value_count;
      step.kind = workload_.writes;
      step.values = {repeats > 0 ? below(repeats) : ++keys_[step.key].last_value};
    }

    history_.push_back(transaction);
    return transaction.number;
  }

  /// Stale snapshots are allowed for any transaction under snapshot isolation, but only for
  /// read-only ones under serializability.
  std::size_t snapshot_of(const Transaction& transaction) {
    if (workload_.level == Level::strict_serializable) return now_;
    const bool only_reads = std::ranges::all_of(
        transaction.steps, [](const Step& step) { return step.kind == Step::Kind::read; });
    if (workload_.level == Level::serializable && !only_reads) return now_;
    return now_ - below(std::min(now_, 6 * workload_.client_count));
  }

  void execute(Transaction& transaction) {
    const std::size_t snapshot = snapshot_of(transaction);
    std::map<std::string, std::vector<std::uint64_t>> written;
    bool commits = below(10) > 0;  // one transaction in ten aborts for no reason

    for (Step& step : transaction.steps) {
      const Key& key = keys_[step.key];
      if (step.kind == Step::Kind::read) {
        read(step, has_fault() ? below(now_) : snapshot, written[step.key]);
        continue;
      }
      written[step.key].push_back(step.values.front());
      if (!key.times.empty() && key.times.back() > snapshot && !has_fault()) commits = false;
    }

    if (!commits) transaction.outcome = Transaction::Outcome::aborted;
    // Independently of that, one client in ten never learns the outcome.
    if (below(10) == 0) transaction.outcome = Transaction::Outcome::unknown;

    for (const auto& [name, values] : written) {
      for (const std::uint64_t value : values) {
        // A double fault loses a committed write, or applies an aborted one.
        const bool is_flipped = has_fault() && has_fault();
        if (commits == is_flipped) continue;
        Key& key = keys_[name];
        key.values->push_back(value);
        key.times.push_back(now_);
      }
    }
  }

  void read(Step& step, std::size_t time, const std::vector<std::uint64_t>& own) {
    const Key& key = keys_[step.key];
    step.shared = key.values;
    step.shared_count = std::ranges::upper_bound(key.times, time) - key.times.begin();
    const bool is_list = workload_.writes == Step::Kind::append;
    if (is_list && own.empty() && workload_.fault_percent == 0) return;

    std::vector<std::uint64_t> values(step.seen().begin(), step.seen().end());
    values.insert(values.end(), own.begin(), own.end());
    // A double fault corrupts one of the elements.
    if (!values.empty() && has_fault() && has_fault()) values[below(values.size())] = below(4);
    if (!is_list && !values.empty()) values = {values.back()};
    step = {step.kind, step.key, values};
  }

  Workload workload_;
  std::mt19937_64 random_;
  std::size_t now_ = 1;
  std::map<std::string, Key> keys_;
  Transactions history_;
};

}  // namespace

Transactions run_database(const Workload& workload, std::uint64_t seed) {
  return Database(workload, seed).run();
}

}  // namespace octet::checker
