// Part 7a: mergeable counters and registers. Start with this file, followed by registers_test.cc.
// Many tests enumerate all short histories (histories.h), while replicas.h checks the rules after
// each step.

#include <array>
#include <cstdint>

#include "graders/harness/cost.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage7-crdt-bft/counters/counter_types.h"
#include "graders/stage7-crdt-bft/counters/histories.h"

namespace octet::crdt::model {
namespace {

GRADED_TEST(Counters, OneReplica, 1,
            "a single replica counts like an ordinary integer" + cite("7a.1")) {
  const std::array<std::uint64_t, 4> amounts = {1, 4 + grading::seed() % 1'000, 0,
                                                1'000'000'000'000};
  {
    Replicas<GCounterType> replicas(/*ids=*/{42});
    for (const std::uint64_t by : amounts) replicas.update(ann, {by});
  }

  Replicas<PnCounterType> replicas(/*ids=*/{42});
  for (const std::uint64_t by : amounts) {
    replicas.update(ann, Increment{by});
    replicas.update(ann, Decrement{2 * by});
  }
}

GRADED_TEST(Counters, EveryShortHistory, 2,
            "a GCounter counts each increment exactly once, whichever states the replicas merge" +
                cite("7a.2", "7a.5")) {
  run_all_histories<GCounterType>({Increment{1 + (grading::seed() - 1) % 1'000}}, {.steps = 4});
}

GRADED_TEST(Counters, IncrementsAndDecrements, 1,
            "a PnCounter counts each increment and each decrement once, even if an older state "
            "arrives later" +
                cite("7a.2", "7a.5")) {
  run_all_histories<PnCounterType>({Increment{1}, Decrement{1}}, {.steps = 4});
}

GRADED_TEST(
    Counters, OldBackups, 1,
    "a counter restored from an old backup loses no increment that other replicas have seen" +
        cite("7a.6")) {
  // Each increment has a digit of its own, so a wrong total shows which one was lost.
  Replicas<GCounterType> replicas(/*ids=*/{7, 8});
  replicas.update(ann, {1});
  const std::size_t backup = replicas.save(ann);

  replicas.update(ann, {10});
  replicas.merge(bob, replicas.save(ann));

  replicas.restore(ann, backup, /*id=*/9);
  replicas.update(ann, {100});
  replicas.merge(bob, replicas.save(ann));

  replicas.restore(ann, backup, /*id=*/6);
  replicas.update(ann, {1'000});

  replicas.exchange();
  replicas.expect(1'111);

  replicas.update(bob, {std::uint64_t{1} << 63});  // too large for a signed number
  replicas.restore(ann, replicas.save(bob), /*id=*/5);
}

/// Every crash adds a replica (7a.6), so an old counter has heard from any number of them.
template <class Type>
void count_at_many_replicas() {
  const auto collector = Type::make(0);
  for (ReplicaId id = 1; id <= grading::large_count; ++id) {
    const auto counter = Type::make(id);
    counter->increment(1);
    collector->merge(counter->state());
  }

  const auto reader = Type::make(grading::large_count + 1);
  for (int copy = 0; copy < 2; ++copy) reader->merge(collector->state());
  if (reader->value() == grading::large_count) return;
  grading::fail(fmt::format("{} replicas have each added 1, but a replica that has merged all of "
                            "their increments twice shows {}",
                            grading::large_count, reader->value()) +
                cite("7a.2", "7a.6"));
}

GRADED_TEST(Counters, RandomHistories, 1,
            "counters show the right value after any sequence of updates, late states and crashes" +
                cite("7a.2", "7a.5", "7a.6")) {
  grading::require_further_seeds(3);
  run_random_histories<GCounterType>(/*runs=*/100);
  run_random_histories<PnCounterType>(/*runs=*/100);
  count_at_many_replicas<GCounterType>();
  count_at_many_replicas<PnCounterType>();

  // No rule limits the size of a state, but ./lab compare shows it.
  const auto counter = GCounterType::make(1);
  for (int i = 0; i < 500; ++i) counter->increment(1);
  grading::log_cost("counter_bytes", counter->state().size());
}

}  // namespace
}  // namespace octet::crdt::model
