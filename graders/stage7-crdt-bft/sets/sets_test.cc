// Part 7b: mergeable sets and maps. Start with this file, followed by maps_test.cc. Both use the
// histories of part 7a (../counters/), whose Replicas class checks every step.

#include "graders/harness/cost.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/counters/histories.h"
#include "graders/stage7-crdt-bft/sets/old_removal.h"

namespace octet::crdt::model {

struct Add {
  std::string element;
};
struct Remove {
  std::string element;
};

struct SetType {
  using Operation = std::variant<Add, Remove>;
  using Elements = std::set<std::string>;
  static auto make(ReplicaId id) { return make_set(id); }

  static void update(AnySet& set, const Operation& what) {
    if (const auto* addition = std::get_if<Add>(&what)) set.add(addition->element);
    if (const auto* removal = std::get_if<Remove>(&what)) set.remove(removal->element);
  }

  static Elements query(const AnySet& set) { return set.elements(); }

  /// Applies removals first, because concurrent additions must win.
  static std::vector<Elements> allowed_values(Elements elements,
                                              const std::vector<Operation>& updates) {
    for (const Operation& what : updates) {
      if (const auto* removal = std::get_if<Remove>(&what)) elements.erase(removal->element);
    }
    for (const Operation& what : updates) {
      if (const auto* addition = std::get_if<Add>(&what)) elements.insert(addition->element);
    }
    return {elements};
  }

  static bool supersedes(const Operation& later, const Operation& earlier) {
    return std::visit(
        [](const auto& one, const auto& other) { return one.element == other.element; }, later,
        earlier);
  }

  static Operation random(grading::Random& random) {
    const std::string element = random_word(random, grading::one_in(random, 4) ? 8 : 4);
    return random.below(2) == 0 ? Operation(Add{element}) : Operation(Remove{element});
  }

  static constexpr bool commutes = false;
  static Citation rule() { return cite("7b.2", "7b.3"); }
};

namespace {

GRADED_TEST(Sets, OneReplica, 1,
            "elements can be added and removed any number of times" + cite("7b.1", "7b.3")) {
  Replicas<SetType> replicas(/*ids=*/{42});
  replicas.update(ann, Remove{"milk"});
  for (int i = 0; i < 3; ++i) {
    replicas.update(ann, Add{"milk"});
    replicas.update(ann, Add{drawn("tea")});
    replicas.update(ann, Add{"milk"});
    replicas.update(ann, Remove{"milk"});
  }

  replicas.update(ann, Add{""});
  replicas.update(ann, Add{std::string("\0\xff", 2)});
  replicas.update(ann, Remove{""});
}

GRADED_TEST(Sets, AdditionsSpread, 1,
            "a merge keeps the elements that either replica has added" + cite("7b.2", "7b.5")) {
  Replicas<SetType> replicas(/*ids=*/{1, 2, 3});
  replicas.update(ann, Add{"milk"});
  replicas.update(bob, Add{drawn("tea")});
  replicas.merge(bob, replicas.save(ann));
  replicas.merge(cem, replicas.save(bob));

  replicas.update(cem, Add{"eggs"});
  replicas.exchange();
  replicas.expect({"eggs", "milk", drawn("tea")});
}

GRADED_TEST(Sets, RemovalsSpread, 1,
            "a removed element stays removed, and disappears from the other replicas" +
                cite("7b.2", "7b.5")) {
  const std::string milk = drawn("milk");
  Replicas<SetType> replicas(/*ids=*/{1, 2, 3});
  replicas.update(ann, Add{milk});
  replicas.merge(bob, replicas.save(ann));
  const std::size_t stale = replicas.save(bob);

  replicas.update(ann, Remove{milk});
  replicas.merge(ann, stale);
  replicas.merge(bob, replicas.save(ann));

  // Cem hears of the removal only through Bob, and before he hears of the addition.
  replicas.merge(cem, replicas.save(bob));
  replicas.merge(cem, stale);
  replicas.expect({});

  replicas.update(ann, Add{milk});  // a removal must not be final
}

/// The lesson's example: Ann buys the milk while Bob asks for more.
void remove_and_add_concurrently(const std::string& milk) {
  Replicas<SetType> replicas(/*ids=*/{1, 2});
  replicas.update(ann, Add{milk});
  replicas.merge(bob, replicas.save(ann));

  replicas.update(ann, Remove{milk});
  replicas.update(bob, Add{milk});
  replicas.merge(bob, replicas.save(ann));
}

GRADED_TEST(Sets, AdditionsWin, 2,
            "a removal does not affect an addition that its replica has not seen" + cite("7b.2")) {
  const std::string milk = drawn("milk");
  remove_and_add_concurrently(milk);

  Replicas<SetType> replicas(/*ids=*/{1, 2, 3});
  replicas.update(ann, Add{milk});
  replicas.exchange();

  replicas.update(ann, Remove{milk});
  replicas.update(bob, Add{milk});
  replicas.update(cem, Remove{milk});
  replicas.exchange();
  replicas.expect({milk});

  replicas.update(cem, Remove{milk});
  replicas.exchange();
  replicas.expect({});

  replicas.update(bob, Add{milk});
  for (int i = 0; i < 3; ++i) {
    replicas.update(ann, Add{milk});
    replicas.update(ann, Remove{milk});  // removes Ann's addition, but not Bob's
  }
  replicas.exchange();
  replicas.expect({milk});
}

/// Ann and Bob each add and remove milk, while Cem's stale state still contains Ann's addition.
GRADED_TEST(Sets, StaleStates, 2,
            "a removed element does not reappear when stale states are merged" + cite("7b.2")) {
  Replicas<SetType> replicas(/*ids=*/{1, 2, 3});
  replicas.update(ann, Add{"milk"});
  replicas.update(bob, Add{"milk"});
  replicas.merge(cem, replicas.save(ann));

  replicas.update(ann, Remove{"milk"});
  replicas.merge(ann, replicas.save(bob));
  replicas.update(bob, Remove{"milk"});

  replicas.merge(ann, replicas.save(cem));
  replicas.merge(bob, replicas.save(ann));
  replicas.merge(cem, replicas.save(bob));
  replicas.merge(ann, replicas.save(cem));
  replicas.expect({});
}

GRADED_TEST(Sets, AnEmptyBackup, 1,
            "a state without elements still tells a new replica what was removed" +
                cite("7b.5", "7b.6")) {
  Replicas<SetType> replicas(/*ids=*/{1});
  replicas.update(ann, Add{drawn("milk")});
  const std::size_t stale = replicas.save(ann);
  replicas.update(ann, Remove{drawn("milk")});
  replicas.restore(ann, replicas.save(ann), /*id=*/2);
  replicas.merge(ann, stale);
}

GRADED_TEST(
    Sets, EveryShortHistory, 2,
    "two or three replicas agree on an element after every short sequence of updates and merges" +
        cite("7b.2", "7b.5")) {
  run_all_histories<SetType>({Add{drawn("a")}, Remove{drawn("a")}}, {.replicas = 2, .steps = 5});
  run_all_histories<SetType>({Add{drawn("a")}, Remove{drawn("a")}}, {.replicas = 3, .steps = 4});
}

/// Measures how much of its history a set retains, which no rule limits.
void log_set_sizes() {
  const auto emptied = make_set(1);
  const auto repeated = make_set(1);
  for (int i = 0; i < 500; ++i) {
    emptied->add(std::to_string(i));
    emptied->remove(std::to_string(i));
    repeated->add("milk");
  }

  grading::log_cost("emptied_bytes", emptied->state().size());
  grading::log_cost("repeated_bytes", repeated->state().size());
}

GRADED_TEST(Sets, RandomHistories, 1,
            "sets show the right elements after any sequence of updates, late states and crashes" +
                cite("7b.1", "7b.2", "7b.3", "7b.4", "7b.5", "7b.6")) {
  grading::require_further_seeds(2);
  run_random_histories<SetType>(/*runs=*/200);
  run_final_updates<SetType>({Add{"a"}, Remove{"a"}});
  log_set_sizes();
}

GRADED_TEST(Sets, RandomWorkloads, 1,
            "a set shows exactly the additions that no removal has seen, however long the history" +
                cite("7b.1", "7b.2", "7b.3", "7b.4", "7b.5", "7b.6")) {
  grading::require_further_seeds(4);
  run_drawn_histories<SetType>(/*runs=*/40);
  run_drawn_histories<SetType>(/*runs=*/30, {Add{"a"}, Remove{"a"}});
  expect_an_old_removal_to_last<SetType>(
      [](const std::string& element) { return Add{element}; },
      [](const std::string& element) { return Remove{element}; });
}

}  // namespace
}  // namespace octet::crdt::model
