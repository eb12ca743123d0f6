#include <algorithm>
#include <chrono>

#include "graders/harness/cost.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/counters/counter_types.h"
#include "graders/stage7-crdt-bft/counters/histories.h"

namespace octet::crdt::model {

using namespace std::chrono_literals;

struct TimedWrite {
  std::string value;
  Duration time{};  // since 1970, on the writer's clock
};

struct LastWriterWinsType {
  using Operation = TimedWrite;
  static auto make(ReplicaId id) { return make_last_writer_wins(id); }
  static void update(AnyLastWriterWins& cell, const TimedWrite& what) {
    cell.write(what.value, WallTime(what.time));
  }
  static std::string query(const AnyLastWriterWins& cell) { return cell.read(); }

  /// With clock skew, any of the concurrent writes can win.
  static std::vector<std::string> allowed_values(const std::string&,
                                                 const std::vector<Operation>& writes) {
    std::vector<std::string> values;
    for (const TimedWrite& write : writes) values.push_back(write.value);
    return values;
  }
  static bool supersedes(const TimedWrite&, const TimedWrite&) { return true; }

  static TimedWrite random(grading::Random& random) {
    return {random_word(random, /*count=*/8), std::chrono::milliseconds(random.below(5))};
  }

  static constexpr bool commutes = false;
  static Citation rule() { return cite("7a.3"); }
};

/// Variant with perfect clocks, in which each write is later than the previous one.
struct SynchronizedClocksType : LastWriterWinsType {
  static std::vector<std::string> allowed_values(const std::string&,
                                                 const std::vector<Operation>& writes) {
    return {writes.back().value};
  }

  TimedWrite random(grading::Random& random) {
    // Gaps range from one tick to days, to catch solutions that round timestamps.
    const std::uint64_t max_gap = std::uint64_t{1} << (10 * random.below(6));
    now += Duration(1 + random.below(max_gap));
    return {random_word(random, /*count=*/4), now};
  }

  static constexpr bool commutes = true;
  Duration now = std::chrono::years(56);
};

struct Write {
  std::string value;
};

struct MultiValueType {
  using Operation = Write;
  using Values = std::set<std::string>;
  static auto make(ReplicaId id) { return make_multi_value(id); }
  static void update(AnyMultiValue& cell, const Write& what) { cell.write(what.value); }
  static Values query(const AnyMultiValue& cell) { return cell.read(); }

  static std::vector<Values> allowed_values(const Values&, const std::vector<Operation>& writes) {
    Values values;
    for (const Write& write : writes) values.insert(write.value);
    return {values};
  }

  static bool supersedes(const Write&, const Write&) { return true; }
  static Write random(grading::Random& random) { return {random_word(random, /*count=*/4)}; }

  static constexpr bool commutes = false;
  static Citation rule() { return cite("7a.4"); }
};

namespace {

GRADED_TEST(Registers, TheLatestWriteWins, 2,
            "a LastWriterWins register shows the latest write that has reached it" + cite("7a.3")) {
  const Duration today = std::chrono::years(56);
  for (const Duration gap : {Duration(1s), Duration(1)}) {
    std::vector<TimedWrite> writes = {{"z", today - gap}, {"a", today}, {"latest", today + gap}};
    do {
      Replicas<LastWriterWinsType> replicas(/*ids=*/{0, 300, ReplicaId{1} << 63});
      for (int i = 3; i > 0; --i) replicas.update(ann, {"early", today - gap - i * 1ms});
      for (const std::size_t site : {ann, bob, cem}) replicas.update(site, writes[site]);
      replicas.exchange();
      replicas.expect("latest");
    } while (std::ranges::next_permutation(writes, {}, &TimedWrite::time).found);
  }

  run_random_histories<SynchronizedClocksType>(/*runs=*/100);
}

/// Most of these writes have tied or out-of-order timestamps.
GRADED_TEST(Registers, ClockSkew, 1,
            "a write replaces the current value even if the clock is behind, and all replicas pick "
            "the same winner among concurrent writes" +
                cite("7a.3", "7a.5")) {
  run_all_histories<LastWriterWinsType>({{"a", 5s}, {"b", 5s}}, {.steps = 4});
  run_random_histories<LastWriterWinsType>(/*runs=*/100);

  const auto cell = make_last_writer_wins(1);
  cell->write("a", WallTime(5s));
  grading::log_cost("register_bytes", cell->state().size());
}

GRADED_TEST(
    Registers, ConcurrentValues, 2,
    "a MultiValue register shows the values of all writes that no later write has replaced" +
        cite("7a.4")) {
  run_all_histories<MultiValueType>({{"a"}, {drawn("b")}}, {.steps = 4});
}

GRADED_TEST(Registers, EqualConcurrentValues, 1,
            "two concurrent writes of the same value can be replaced one at a time" +
                cite("7a.4")) {
  Replicas<MultiValueType> replicas(/*ids=*/{1, 2, 3});
  for (const std::size_t site : {ann, bob}) {
    replicas.update(site, {drawn("same")});
    replicas.merge(cem, replicas.save(site));
  }

  replicas.update(ann, {"a"});
  replicas.update(bob, {"b"});

  replicas.exchange();
  replicas.expect({"a", "b"});
}

GRADED_TEST(
    Registers, RandomHistories, 1,
    "a MultiValue shows the right values after any sequence of writes, late states and crashes" +
        cite("7a.4", "7a.5", "7a.6")) {
  grading::require_further_seeds(2);
  run_random_histories<MultiValueType>(/*runs=*/200);
  run_final_updates<MultiValueType>({{"a"}, {"b"}, {"c"}});
}

GRADED_TEST(Registers, ManyRestores, 1,
            "a replaced value stays replaced, however many replicas have written since" +
                cite("7a.4", "7a.6")) {
  Replicas<MultiValueType> replicas(/*ids=*/{2});
  for (ReplicaId id = 3; id < 100; ++id) {
    replicas.update(ann, {drawn("value") + std::to_string(id)});
    replicas.restore(ann, replicas.save(ann), id);
    replicas.merge(ann, 0);  // the oldest saved state
  }
}

GRADED_TEST(Registers, RandomWorkloads, 1,
            "both registers show only writes that no other has replaced, however long the history" +
                cite("7a.3", "7a.4", "7a.5", "7a.6")) {
  grading::require_further_seeds(4);
  run_drawn_histories<SynchronizedClocksType>(/*runs=*/30);
  run_drawn_histories<LastWriterWinsType>(/*runs=*/50);
  run_drawn_histories<MultiValueType>(/*runs=*/40);
  run_drawn_histories<MultiValueType>(/*runs=*/30, {{"a"}, {"b"}});
}

}  // namespace
}  // namespace octet::crdt::model
