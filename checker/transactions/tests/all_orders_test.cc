// These tests compare the checker with the definitions of the levels, on random histories. Read
// anomalies_test.cc first: it has one small history for each anomaly.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "checker/transactions/tests/database.h"

namespace octet::checker {
namespace {

constexpr Level all_levels[] = {Level::snapshot_isolation, Level::serializable,
                                Level::strict_serializable};

/// Tries every order of commits, and for snapshot isolation every snapshot.
struct AllOrders {
  using Store = std::map<std::string, std::vector<std::uint64_t>>;

  const Transactions& history;
  Level level;
  std::vector<const Transaction*> order = {};
  std::vector<Store> stores = {{}};  // before and after each commit

  static bool run(const Transaction& transaction, Store& store) {
    bool fits = true;
    for (const Step& step : transaction.steps) {
      auto& values = store[step.key];
      if (step.kind == Step::Kind::read) fits &= std::ranges::equal(values, step.seen());
      if (step.kind == Step::Kind::write) values.clear();
      if (step.kind != Step::Kind::read) values.push_back(step.values.front());
    }
    return fits || transaction.outcome == Transaction::Outcome::unknown;
  }

  static bool write_the_same_key(const Transaction& one, const Transaction& other) {
    const auto clash = [](const Step& a, const Step& b) {
      return a.key == b.key && a.kind != Step::Kind::read && b.kind != Step::Kind::read;
    };
    return std::ranges::find_first_of(one.steps, other.steps, clash) != one.steps.end();
  }

  bool is_missing(const Transaction& one) const {
    return one.outcome == Transaction::Outcome::committed && !std::ranges::contains(order, &one);
  }

  bool can_be_next(const Transaction& next) const {
    if (next.outcome == Transaction::Outcome::aborted || std::ranges::contains(order, &next)) {
      return false;
    }
    for (const Transaction& other : history) {
      if (level == Level::strict_serializable && is_missing(other) &&
          other.returned < next.called) {
        return false;
      }
    }

    for (std::size_t seen = order.size();; --seen) {
      if (Store snapshot = stores[seen]; run(next, snapshot)) return true;
      if (level != Level::snapshot_isolation || seen == 0 ||
          write_the_same_key(next, *order[seen - 1]))
        return false;
    }
  }

  bool exists() {
    if (std::ranges::none_of(history, [&](const auto& one) { return is_missing(one); })) {
      return true;
    }

    for (const Transaction& next : history) {
      if (!can_be_next(next)) continue;
      order.push_back(&next);
      run(next, stores.emplace_back(Store(stores.back())));
      if (exists()) return true;
      order.pop_back();
      stores.pop_back();
    }
    return false;
  }
};

void expect_the_verdicts_of_all_orders(Workload workload) {
  constexpr std::uint64_t history_count = 3000;
  std::map<Level, std::uint64_t> valid;
  for (std::uint64_t seed = 0; seed < history_count; ++seed) {
    // The seeds cycle through all combinations, since 3, 4 and 5 are coprime.
    workload.level = all_levels[seed % 3];
    workload.key_count = 1 + seed % 4;
    workload.fault_percent = seed % 5 * 10;
    const Transactions history = run_database(workload, seed);

    for (const Level level : all_levels) {
      const bool exists = AllOrders{history, level}.exists();
      const Isolation found = check_isolation(history, level);
      ASSERT_EQ(found.verdict, exists ? Isolation::Verdict::yes : Isolation::Verdict::no)
          << "seed " << seed << ", level " << static_cast<int>(level) << ": " << found.anomaly;

      for (std::size_t i = 0; i < found.cycle.size(); ++i) {
        ASSERT_EQ(found.cycle[i].to.transaction,
                  found.cycle[(i + 1) % found.cycle.size()].from.transaction);
      }

      // A reported anomaly must rule out even the weakest level that forbids it.
      if (!found.cycle.empty() && !found.phenomenon.ends_with("-realtime")) {
        const Level weakest =
            found.phenomenon == "G2-item" ? Level::serializable : Level::snapshot_isolation;
        ASSERT_TRUE(level >= weakest && !(AllOrders{history, weakest}.exists()))
            << "seed " << seed << ": the history has no " << found.anomaly;
      }
      valid[level] += exists;
    }
  }

  // The comparison proves little unless both verdicts are common.
  EXPECT_GT(valid[Level::strict_serializable], history_count / 5);
  EXPECT_LT(valid[Level::snapshot_isolation], history_count * 9 / 10);
}

TEST(AllOrders, AgreeOnLists) {
  expect_the_verdicts_of_all_orders({});
}

TEST(AllOrders, AgreeOnRegisters) {
  expect_the_verdicts_of_all_orders({.writes = Step::Kind::write});
}

TEST(AllOrders, AgreeOnListsWithRepeatedValues) {
  expect_the_verdicts_of_all_orders({.value_count = 2});
}

TEST(AllOrders, AgreeOnRegistersWithRepeatedValues) {
  expect_the_verdicts_of_all_orders({.writes = Step::Kind::write, .value_count = 3});
}

/// Returns true if `rest` can commit in an order in which every read sees some previously committed
/// state.
bool is_read_committed(const Transactions& rest,
                       std::vector<std::map<std::string, std::vector<std::uint64_t>>> states) {
  for (std::size_t i = 0; i < rest.size(); ++i) {
    auto views = states;  // with the writes of this transaction
    bool fits = rest[i].outcome != Transaction::Outcome::aborted;
    for (const Step& step : rest[i].steps) {
      bool is_explained =
          step.kind != Step::Kind::read || rest[i].outcome == Transaction::Outcome::unknown;
      for (auto& view : views) {
        if (step.kind == Step::Kind::write) view[step.key].clear();
        if (step.kind != Step::Kind::read) view[step.key].push_back(step.values.front());
        is_explained |= std::ranges::equal(view[step.key], step.seen());
      }
      fits &= is_explained;
    }

    Transactions others = rest;
    others.erase(others.begin() + i);
    states.push_back(views.back());
    if (fits && is_read_committed(others, states)) return true;
    states.pop_back();
  }
  return !std::ranges::contains(rest, Transaction::Outcome::committed, &Transaction::outcome);
}

TEST(AllOrders, AgreeOnReadCommitted) {
  std::map<bool, int> counts;  // histories that violate snapshot isolation, by verdict
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    const Step::Kind writes = seed % 2 == 0 ? Step::Kind::append : Step::Kind::write;
    const Transactions history = run_database({.writes = writes, .fault_percent = 40}, seed);
    const bool exists = is_read_committed(history, {{}});

    ASSERT_EQ(check_isolation(history, Level::read_committed).verdict,
              exists ? Isolation::Verdict::yes : Isolation::Verdict::no)
        << "seed " << seed;
    counts[exists] += !check_isolation(history, Level::snapshot_isolation).anomaly.empty();
  }

  EXPECT_GT(std::min(counts[true], counts[false]), 100);
}

TEST(Isolation, AcceptsConcatenatedClientLogs) {
  Transactions history = run_database({.level = Level::strict_serializable,
                                       .writes = Step::Kind::write,
                                       .transaction_count = 5000,
                                       .client_count = 20,
                                       .key_count = 5000,
                                       .max_steps = 15},
                                      /*seed=*/1);

  std::ranges::stable_sort(history, {}, &Transaction::client);
  for (std::size_t now = 0; Transaction& transaction : history) {
    transaction.called = now++;
    transaction.returned = now++;
  }

  EXPECT_EQ(check_isolation(history, Level::serializable, /*budget=*/10'000'000).verdict,
            Isolation::Verdict::yes);
}

TEST(Isolation, AcceptsLongHistoriesOfACorrectDatabase) {
  for (const Step::Kind writes : {Step::Kind::append, Step::Kind::write}) {
    for (const Level level : all_levels) {
      const Transactions history = run_database({.level = level,
                                                 .writes = writes,
                                                 .transaction_count = 2000,
                                                 .client_count = 10,
                                                 .key_count = 20},
                                                /*seed=*/1);
      EXPECT_EQ(check_isolation(history, level).verdict, Isolation::Verdict::yes);
    }
  }
}

}  // namespace
}  // namespace octet::checker
