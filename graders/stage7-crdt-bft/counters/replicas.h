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

#include "graders/harness/graded_test.h"
#include "runtime/codec/shown.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt::model {

inline constexpr std::size_t ann = 0;
inline constexpr std::size_t bob = 1;
inline constexpr std::size_t cem = 2;

/// Drives one replica per site, failing the test as soon as a step violates either property:
///
/// - Replicas that have received the same updates show the same value.
/// - Local updates take effect immediately, and concurrent updates to a common state merge to one
///   of the `allowed_values`.
///
/// `Type` describes the replicated type:
///
///     using Operation = ...;                     // an update
///     static auto make(ReplicaId id);            // a replica
///     static void update(Replica&, const Operation&);
///     static Value query(const Replica&);
///     // Possible results of applying the operations concurrently to `before`.
///     static std::vector<Value> allowed_values(Value before, const std::vector<Operation>&);
///     static constexpr bool commutes;            // the order of updates never matters
///     static Citation rule() { return cite("7a.2"); }
template <class Type>
class Replicas {
 public:
  using Operation = typename Type::Operation;
  using Replica = decltype(Type::make(ReplicaId{}));
  using Value = decltype(Type::query(*std::declval<Replica>()));

  explicit Replicas(const std::vector<ReplicaId>& ids) : first_ids_(ids) {
    const std::vector<std::string> names = {"Ann", "Bob", "Cem"};
    for (std::size_t i = 0; i < ids.size(); ++i) sites_.push_back({names.at(i), ids[i]});
    for (const Site& site : sites_) expect_convergence(site);
  }
  /// Logs the trace only on failure, because a test runs thousands of histories.
  ~Replicas() {
    if (std::uncaught_exceptions() == 0) return;
    for (const std::string& line : trace_) grading::log_step(line);

    // The ids come last so that they are never cut off. Large ones can be the cause of a failure.
    std::vector<std::string> ids;
    for (std::size_t i = 0; i < sites_.size(); ++i) {
      ids.push_back(fmt::format("{} {}", sites_[i].name, first_ids_[i]));
    }
    grading::log_step(fmt::format("(initial replica ids: {})", fmt::join(ids, ", ")));
  }

  void update(std::size_t site, const Operation& what) {
    Site& actor = sites_.at(site);
    const Shown shown = codec::shown(what);
    trace_.push_back(
        fmt::format("{} shows {}, and does {}{}", actor.name, text(actor), shown.name, shown.json));

    updates_.push_back({what, actor.seen});
    actor.seen.insert(updates_.size() - 1);
    Type::update(*actor.replica, what);
    observe(actor);
  }

  /// Snapshots a replica's state and returns a handle for merge() or restore().
  std::size_t save(std::size_t site) {
    const Site& actor = sites_.at(site);
    trace_.push_back(
        fmt::format("{} shows {}, and sends state {}", actor.name, text(actor), states_.size()));
    states_.push_back({actor.replica->state(), actor.seen});

    if (states_.back().bytes.empty()) {
      grading::fail(
          fmt::format("{} must send a state, but it is empty: `serialize()` lists no members",
                      actor.name) +
          Type::rule());
    }
    return states_.size() - 1;
  }

  void merge(std::size_t site, std::size_t state) {
    Site& actor = sites_.at(site);
    trace_.push_back(
        fmt::format("{} shows {}, and merges state {}", actor.name, text(actor), state));

    actor.replica->merge(states_.at(state).bytes);
    actor.seen.insert(states_[state].seen.begin(), states_[state].seen.end());
    observe(actor);
  }

  /// Simulates a crash by replacing the site's replica with a new one that merges `state`.
  void restore(std::size_t site, std::size_t state, ReplicaId id) {
    sites_.at(site) = {sites_.at(site).name, id};
    has_restored_ = true;
    trace_.push_back(fmt::format("{} crashes, and has a new replica {}", sites_[site].name, id));
    merge(site, state);
  }

  /// Merges every site's state into every site.
  void exchange() {
    const std::size_t first = states_.size();
    for (std::size_t site = 0; site < sites_.size(); ++site) save(site);
    for (std::size_t site = 0; site < sites_.size(); ++site) {
      for (std::size_t state = first; state < states_.size(); ++state) merge(site, state);
    }
  }

  /// Checks that every site shows the expected value.
  void expect(const Value& expected) const {
    for (const Site& site : sites_) expect_one_of(site, {expected});
  }

  /// Checks that the site shows exactly the effect of the updates that no later one has superseded.
  /// `Type::supersedes(later, earlier)` says whether an update undoes another one that it has seen.
  void expect_surviving_updates(std::size_t site) const {
    const Updates& seen = sites_.at(site).seen;
    std::vector<Operation> surviving;
    for (const std::size_t earlier : seen) {
      const auto undoes_it = [&](std::size_t later) {
        return Type::supersedes(updates_[later].what, updates_[earlier].what) &&
               updates_[later].seen.contains(earlier);
      };
      if (std::none_of(seen.upper_bound(earlier), seen.end(), undoes_it)) {
        surviving.push_back(updates_[earlier].what);
      }
    }

    if (!seen.empty()) expect_one_of(sites_[site], Type::allowed_values({}, surviving));
  }

  std::size_t states() const { return states_.size(); }

 private:
  /// Indexes into updates_.
  using Updates = std::set<std::size_t>;
  struct Update {
    Operation what;
    Updates seen;  // updates that causally precede this one
  };
  struct Site {
    Site(std::string site_name, ReplicaId id)
        : name(std::move(site_name)), replica(Type::make(id)) {}
    std::string name;
    Replica replica;
    Updates seen = {};
  };
  struct State {
    Bytes bytes;
    Updates seen;
  };

  static std::string text(const Site& site) { return codec::to_json(Type::query(*site.replica)); }

  /// Returns the rules to cite in a failure. In both 7a and 7b, rule 1 is about local updates, rule
  /// 5 about convergence and rule 6 about backups.
  Citation rules(const Site& site) const {
    Citation cited = Type::rule();
    std::vector<std::string>& rules = cited.rules;
    const std::string part = rules.front().substr(0, 2);
    if (states_.empty()) {
      rules.insert(rules.begin(), part + ".1");
      return cited;
    }

    if (values_.contains(site.seen)) rules.push_back(part + ".5");
    if (has_restored_) rules.push_back(part + ".6");
    return cited;
  }

  void observe(const Site& site) {
    expect_latest_updates(site);
    expect_convergence(site);
  }

  /// If the site's newest updates were all made concurrently from one earlier state, checks the
  /// result against allowed_values().
  void expect_latest_updates(const Site& site) const {
    if (site.seen.empty()) return;

    const Updates before = Type::commutes ? Updates{} : updates_[*site.seen.rbegin()].seen;
    std::vector<Operation> latest;
    for (const std::size_t number : site.seen) {
      if (before.contains(number)) continue;
      if (!Type::commutes && updates_[number].seen != before) return;
      latest.push_back(updates_[number].what);
    }

    expect_one_of(site, Type::allowed_values(values_.at(before).second, latest));
  }

  void expect_one_of(const Site& site, const std::vector<Value>& expected) const {
    const Value shown = Type::query(*site.replica);
    if (std::ranges::find(expected, shown) != expected.end()) return;

    // We derive expectations from the initial value, so they mean nothing if that value is wrong.
    if (const auto& [name, initial] = values_.at({}); initial != Value{}) {
      grading::fail(fmt::format("{} must show {} before any update, but showed {}", name,
                                codec::to_json(Value{}), codec::to_json(initial)) +
                    rules(site));
    }

    std::vector<std::string> texts;
    for (const Value& value : expected) texts.push_back(codec::to_json(value));
    grading::fail(fmt::format("{} must show {}, but shows {}", site.name, fmt::join(texts, " or "),
                              codec::to_json(shown)) +
                  rules(site));
  }

  void expect_convergence(const Site& site) {
    const Value shown = Type::query(*site.replica);
    const auto& [name, before] = values_.try_emplace(site.seen, site.name, shown).first->second;
    if (before == shown) return;

    grading::fail(
        fmt::format("{} has seen the same updates as {} had earlier, so it must also show {}, but "
                    "it shows {}",
                    site.name, name, codec::to_json(before), codec::to_json(shown)) +
        rules(site));
  }

  std::vector<ReplicaId> first_ids_;
  std::vector<std::string> trace_;
  std::vector<Site> sites_;
  std::vector<Update> updates_;
  std::vector<State> states_;
  bool has_restored_ = false;
  /// For each set of updates, the first site that saw exactly this set and the value that it
  /// showed.
  std::map<Updates, std::pair<std::string, Value>> values_;
};

}  // namespace octet::crdt::model
