#include <fmt/format.h>

#include <array>
#include <bit>

#include "graders/harness/cost.h"
#include "graders/harness/further_seeds.h"
#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/counters/histories.h"
#include "graders/stage7-crdt-bft/sets/old_removal.h"

namespace octet::crdt::model {

struct AddValue {
  std::string key;
  std::string value;
};
struct RemoveValue {
  std::string key;
  std::string value;
};
struct RemoveKey {
  std::string key;
};
struct WriteKey {
  std::string key;
  std::string value;
};

struct MapType {
  using Operation = std::variant<AddValue, RemoveValue, RemoveKey, WriteKey>;
  using Contents = std::map<std::string, std::set<std::string>>;
  static auto make(ReplicaId id) { return make_map(id); }

  static void update(AnyMap& map, const Operation& what) {
    if (const auto* add = std::get_if<AddValue>(&what)) map.add(add->key, add->value);
    if (const auto* drop = std::get_if<RemoveValue>(&what)) map.remove(drop->key, drop->value);
    if (const auto* drop = std::get_if<RemoveKey>(&what)) map.remove_key(drop->key);
    if (const auto* write = std::get_if<WriteKey>(&what)) map.write(write->key, write->value);
  }

  static Contents query(const AnyMap& map) { return map.contents(); }

  /// Applies removals before concurrent additions, treating a write as a key removal plus an
  /// addition.
  static std::vector<Contents> allowed_values(Contents map, const std::vector<Operation>& updates) {
    for (const Operation& what : updates) {
      if (const auto* drop = std::get_if<RemoveValue>(&what)) map[drop->key].erase(drop->value);
      if (const auto* drop = std::get_if<RemoveKey>(&what)) map.erase(drop->key);
      if (const auto* write = std::get_if<WriteKey>(&what)) map.erase(write->key);
    }

    for (const Operation& what : updates) {
      if (const auto* add = std::get_if<AddValue>(&what)) map[add->key].insert(add->value);
      if (const auto* write = std::get_if<WriteKey>(&what)) map[write->key].insert(write->value);
    }

    std::erase_if(map, [](const auto& key) { return key.second.empty(); });
    return {map};
  }

  static bool supersedes(const Operation& later, const Operation& earlier) {
    const auto key_of = [](const auto& update) -> const std::string& { return update.key; };
    if (std::visit(key_of, later) != std::visit(key_of, earlier)) return false;

    const auto* drop = std::get_if<RemoveValue>(&later);
    if (drop == nullptr) return !std::holds_alternative<AddValue>(later);
    if (const auto* add = std::get_if<AddValue>(&earlier)) return add->value == drop->value;
    const auto* write = std::get_if<WriteKey>(&earlier);
    return write == nullptr || write->value == drop->value;
  }

  static Operation random(grading::Random& random) {
    // We choose among only a few words, so that updates often conflict.
    const std::uint64_t words = grading::one_in(random, 4) ? 8 : 3;
    const std::string key = random.below(2) == 0 ? "k" : random_word(random, words);
    const std::string value = random_word(random, words);

    // Of 10 updates, 5 add a value, 2 remove one, 1 removes a key, and 2 are writes.
    const std::uint64_t what = random.below(10);
    if (what < 5) return AddValue{key, value};
    if (what < 7) return RemoveValue{key, value};
    if (what < 8) return RemoveKey{key};
    return WriteKey{key, value};
  }

  static constexpr bool commutes = false;
  static Citation rule() { return cite("7b.4"); }
};

namespace {

GRADED_TEST(Maps, OneReplica, 1,
            "a key holds the values that were added to it, and a write replaces them" +
                cite("7b.1", "7b.4")) {
  Replicas<MapType> replicas(/*ids=*/{42});
  replicas.update(ann, AddValue{"fruit", "apple"});
  replicas.update(ann, AddValue{"fruit", drawn("pear")});
  replicas.update(ann, AddValue{"fruits", "plum"});
  replicas.update(ann, AddValue{"", drawn("pear")});

  replicas.update(ann, RemoveValue{"fruit", "apple"});
  replicas.update(ann, RemoveValue{"fruit", "plum"});
  replicas.update(ann, RemoveKey{"fruit"});
  replicas.update(ann, WriteKey{"fruits", "fig"});
  replicas.update(ann, WriteKey{"fruit", "kiwi"});
  replicas.update(ann, RemoveKey{""});

  for (const char separator : {':', '/', '|', '=', ',', ' ', '\n', '\0'}) {  // all legal in a key
    const std::string longer = std::string("a") + separator + "b";
    replicas.update(ann, AddValue{longer, "a"});
    replicas.update(ann, AddValue{"a", longer});
    replicas.update(ann, RemoveValue{"a", "a"});
    replicas.update(ann, RemoveKey{"a"});
    replicas.update(ann, RemoveKey{longer});
  }
}

GRADED_TEST(Maps, UpdatesInARemovedKey, 2,
            "a key that is concurrently removed and updated keeps only the update" + cite("7b.4")) {
  Replicas<MapType> replicas(/*ids=*/{1, 2});
  replicas.update(ann, AddValue{"fruit", "apple"});
  replicas.update(ann, AddValue{"fruit", drawn("pear")});
  replicas.exchange();

  replicas.update(ann, RemoveKey{"fruit"});
  replicas.update(bob, AddValue{"fruit", "plum"});
  replicas.exchange();
  replicas.expect({{"fruit", {"plum"}}});

  replicas.update(ann, RemoveKey{"fruit"});
  replicas.update(ann, AddValue{"fruit", "fig"});
  replicas.update(bob, RemoveValue{"fruit", "plum"});
  replicas.exchange();
  replicas.expect({{"fruit", {"fig"}}});
}

GRADED_TEST(Maps, EveryShortHistory, 2,
            "two replicas agree on a key after every short sequence of updates and merges" +
                cite("7b.4", "7b.5")) {
  run_all_histories<MapType>({AddValue{"k", "a"}, RemoveKey{"k"}, WriteKey{"k", drawn("b")}},
                             {.replicas = 2, .steps = 4});
}

void expect_small(const Bytes& state, std::size_t updates) {
  constexpr std::size_t limit = 2'000;  // bytes (7b.7)
  if (state.size() <= limit) return;
  grading::fail(fmt::format("after {} updates, the state of a map with at most 3 short values must "
                            "have at most {} bytes, but it has {}",
                            updates, limit, state.size()) +
                cite("7b.7"));
}

GRADED_TEST(Maps, NoTombstones, 2,
            "the state of a map does not grow with the number of updates" + cite("7b.7")) {
  const std::array<std::unique_ptr<AnyMap>, 3> maps = {make_map(1), make_map(2), make_map(3)};
  grading::log_step("three replicas take turns to add, write and remove values and keys");
  for (std::size_t round = 0; round < 3'000; ++round) {
    AnyMap& map = *maps[round % 3];
    const std::string before = std::to_string(round);  // added in the previous round
    const std::string next = std::to_string(round + 1);

    const auto remove = [&](const std::string& key, const std::string& value) {
      if (round % 2 == 0) {
        map.remove_key(key);
      } else {
        map.remove(key, value);
      }
    };

    remove(before, "once");
    map.add("long", next);
    map.remove("long", next);
    map.add("long", drawn("lived"));
    map.write("often", round < 500 ? next : "written");
    if (round % 4 < 2) {
      map.add(next, "once");
    } else {
      map.write(next, "once");
    }
    remove("no " + next, next);

    maps[(round + 1) % 3]->merge(map.state());
    constexpr std::size_t updates_per_round = 7;
    const std::size_t updates = updates_per_round * (round + 1);
    if (std::has_single_bit(round + 1)) {
      grading::log_step(
          fmt::format("after {} updates, the state has {} bytes", updates, map.state().size()));
    }
    expect_small(map.state(), updates);
  }

  const MapType::Contents expected = {
      {"3000", {"once"}}, {"long", {drawn("lived")}}, {"often", {"written"}}};
  EXPECT_EQ(maps.front()->contents(), expected)
      << "a small map must still show all updates that it has merged" << cite("7b.4", "7b.5");
  grading::log_cost("map_bytes", maps.front()->state().size());
}

GRADED_TEST(Maps, RandomHistories, 1,
            "maps show the right contents after any sequence of updates, late states and crashes" +
                cite("7b.1", "7b.2", "7b.3", "7b.4", "7b.5", "7b.6")) {
  grading::require_further_seeds(1);
  run_random_histories<MapType>(/*runs=*/200);
  run_final_updates<MapType>({WriteKey{"k", "a"}, WriteKey{"k", "b"}, RemoveKey{"k"}});
}

/// Passes a map around three replicas, which add drawn values and remove all but three.
void churn_a_small_map(bool writes) {
  grading::Random random(grading::seed(), "churn");
  grading::DrawnWorkload workload(grading::seed(), {.keys = 100});
  const std::array<std::unique_ptr<AnyMap>, 3> maps = {make_map(1), make_map(2), make_map(3)};
  std::vector<AddValue> added;

  for (std::size_t step = 0; step < 1'500; ++step) {
    AnyMap& map = *maps[step % 3];
    if (added.size() == 3) {
      const AddValue old = added.back();
      if (grading::one_in(random, 2)) {
        map.remove_key(old.key);
      } else {
        map.remove(old.key, old.value);
      }
      added.pop_back();
    }

    const std::string next =
        grading::one_in(random, 4) ? workload.key(random) : workload.unique_value(random);
    added.push_back({next, workload.value(random)});
    for (const auto& [key, value] : added) {
      if (writes) {
        map.write(key, value);
      } else {
        map.add(key, value);
      }
    }

    maps[(step + 1) % 3]->merge(map.state());
    constexpr std::size_t updates_per_step = 4;  // one removal and three additions
    expect_small(map.state(), updates_per_step * step);
  }
}

GRADED_TEST(Maps, RandomWorkloads, 1,
            "a map shows exactly the values that no update has removed and stays small, however "
            "long the history" +
                cite("7b.4", "7b.5", "7b.6", "7b.7")) {
  grading::require_further_seeds(3);
  run_drawn_histories<MapType>(/*runs=*/30);
  run_drawn_histories<MapType>(
      /*runs=*/30, {AddValue{"k", "a"}, AddValue{"k", "b"}, RemoveValue{"k", "a"}, RemoveKey{"k"},
                    WriteKey{"k", "b"}});

  // A key can look like another key and a value that were joined into one string.
  for (const char separator : {':', '/', '|', ',', '\0'}) {
    const std::string joined = std::string("k") + separator + "a";
    run_drawn_histories<MapType>(
        /*runs=*/3, {AddValue{"k", "a"}, AddValue{joined, "b"}, RemoveKey{"k"}, RemoveKey{joined}});
  }

  for (const bool writes : {false, true}) churn_a_small_map(writes);
  expect_an_old_removal_to_last<MapType>(
      [](const std::string& value) { return AddValue{"k", value}; },
      [](const std::string& value) { return RemoveValue{"k", value}; });
}

}  // namespace
}  // namespace octet::crdt::model
