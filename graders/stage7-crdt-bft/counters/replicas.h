#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <exception>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "runtime/erase/shown.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt::model {

inline constexpr std::size_t ann = 0;
inline constexpr std::size_t bob = 1;
inline constexpr std::size_t cem = 2;

/// People, each with a replica. After each step, this class ends the test if a replica is wrong:
///
/// - Replicas that have received the same updates must show the same.
/// - An update has its effect at once. So have several that were made at the same time, when they
///   meet: then `after` says what they change.
///
/// `Type` describes the replicated type:
///
///     using Operation = ...;                          // an update
///     static auto make(ReplicaId id);            // a replica
///     static void update(Replica&, const Operation&);
///     static Value shown(const Replica&);
///     // What a replica may show if it has shown `before`, and people then did all this at once.
///     static std::vector<Value> after(const Value& before, const std::vector<Operation>& updates);
///     static constexpr bool commutes;            // the order of updates never matters
///     static constexpr const char* rule = "7a.2";
template <class Type>
class Replicas {
 public:
  using Operation = typename Type::Operation;
  using Replica = decltype(Type::make(ReplicaId{}));
  using Value = decltype(Type::shown(*std::declval<Replica>()));

  explicit Replicas(const std::vector<ReplicaId>& ids) {
    const std::vector<std::string> names = {"Ann", "Bob", "Cem"};
    for (std::size_t i = 0; i < ids.size(); ++i) people_.push_back({names.at(i), ids[i]});
    for (const Person& person : people_) expect_same(person);
  }
  /// Logs the trace only if it ends with an exception, because a test plays thousands of them.
  ~Replicas() {
    if (std::uncaught_exceptions() == 0) return;
    for (const std::string& line : trace_) grading::tell(line);
  }

  void update(std::size_t person, const Operation& what) {
    Person& who = people_.at(person);
    const Shown shown = erase::shown(what);
    trace_.push_back(
        fmt::format("{} shows {}, and does {}{}", who.name, text(who), shown.name, shown.json));
    updates_.push_back({what, who.seen});
    who.seen.insert(updates_.size() - 1);
    Type::update(*who.replica, what);
    observe(who);
  }

  /// Copies the state of a replica. Returns the number of the copy.
  std::size_t save(std::size_t person) {
    const Person& who = people_.at(person);
    trace_.push_back(
        fmt::format("{} shows {}, and sends state {}", who.name, text(who), states_.size()));
    states_.push_back({who.replica->state(), who.seen});
    if (states_.back().bytes.empty()) {
      grading::fail(fmt::format(
          "{} must send a state, but it is empty: `serialize()` lists no members", who.name));
    }
    return states_.size() - 1;
  }

  void merge(std::size_t person, std::size_t state) {
    Person& who = people_.at(person);
    trace_.push_back(fmt::format("{} shows {}, and merges state {}", who.name, text(who), state));
    who.replica->merge(states_.at(state).bytes);
    who.seen.insert(states_[state].seen.begin(), states_[state].seen.end());
    observe(who);
  }

  /// The person's replica crashes. A new one, with this id, merges a copy.
  void restore(std::size_t person, std::size_t state, ReplicaId id) {
    people_.at(person) = {people_.at(person).name, id};
    trace_.push_back(fmt::format("{} crashes, and has a new replica {}", people_[person].name, id));
    merge(person, state);
  }

  /// All merge the states of all.
  void exchange() {
    const std::size_t first = states_.size();
    for (std::size_t person = 0; person < people_.size(); ++person) save(person);
    for (std::size_t person = 0; person < people_.size(); ++person) {
      for (std::size_t state = first; state < states_.size(); ++state) merge(person, state);
    }
  }

  /// Everybody must show this.
  void expect(const Value& right) const {
    for (const Person& person : people_) expect_one_of(person, {right});
  }

  std::size_t states() const { return states_.size(); }

 private:
  /// Numbers of updates.
  using Updates = std::set<std::size_t>;
  struct Update {
    Operation what;
    Updates seen;  // what its replica had seen before
  };
  struct Person {
    Person(std::string its_name, ReplicaId id)
        : name(std::move(its_name)), replica(Type::make(id)) {}
    std::string name;
    Replica replica;
    Updates seen = {};
  };
  struct State {
    Bytes bytes;
    Updates seen;
  };

  static std::string text(const Person& person) {
    return erase::to_json(Type::shown(*person.replica));
  }

  void observe(const Person& person) {
    expect_latest(person);
    expect_same(person);
  }

  /// Finds the updates that were made at the same time as the latest one. If they are all that is
  /// new since, then it is known what they change.
  void expect_latest(const Person& person) const {
    if (person.seen.empty()) return;
    const Updates before = Type::commutes ? Updates{} : updates_[*person.seen.rbegin()].seen;
    std::vector<Operation> latest;
    for (const std::size_t number : person.seen) {
      if (before.contains(number)) continue;
      if (!Type::commutes && updates_[number].seen != before) return;
      latest.push_back(updates_[number].what);
    }
    expect_one_of(person, Type::after(shown_.at(before).second, latest));
  }

  void expect_one_of(const Person& person, const std::vector<Value>& right) const {
    const Value shown = Type::shown(*person.replica);
    if (std::ranges::find(right, shown) != right.end()) return;
    std::vector<std::string> texts;
    for (const Value& value : right) texts.push_back(erase::to_json(value));
    grading::fail(fmt::format("{} must show {}, but shows {} ({})", person.name,
                              fmt::join(texts, " or "), erase::to_json(shown), Type::rule));
  }

  void expect_same(const Person& person) {
    const Value shown = Type::shown(*person.replica);
    const auto& [name, before] = shown_.try_emplace(person.seen, person.name, shown).first->second;
    if (before == shown) return;
    grading::fail(
        fmt::format("{} has seen the same updates as {} before, so it must show {}, too; but it "
                    "shows {} ({})",
                    person.name, name, erase::to_json(before), erase::to_json(shown), Type::rule));
  }

  std::vector<std::string> trace_;
  std::vector<Person> people_;
  std::vector<Update> updates_;
  std::vector<State> states_;
  std::map<Updates, std::pair<std::string, Value>> shown_;  // who showed what after these updates
};

}  // namespace octet::crdt::model
