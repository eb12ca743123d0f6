#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/counters/difference.h"
#include "runtime/codec/shown.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt::model {

inline constexpr std::size_t ann = 0;
inline constexpr std::size_t bob = 1;
inline constexpr std::size_t cem = 2;

enum class Action : std::uint8_t { update, save, merge, merge_current, restore };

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

  /// Records one call, so that shrink.h can repeat it.
  struct Step {
    Action action;
    std::size_t site = 0;
    Operation what = {};     // for update
    std::size_t state = 0;   // for save, merge and restore
    std::size_t sender = 0;  // for merge_current
    ReplicaId id = 0;        // for restore
  };
  struct History {
    std::vector<ReplicaId> ids;  // of each site's first replica
    std::vector<Step> steps = {};
  };

  explicit Replicas(const std::vector<ReplicaId>& ids) : history_{ids} {
    const std::vector<std::string> names = {"Ann", "Bob", "Cem"};
    for (std::size_t i = 0; i < ids.size(); ++i) sites_.push_back({names.at(i), ids[i]});
    for (Site& site : sites_) observe(site);
  }
  /// Logs the trace only on failure, because a test runs thousands of histories.
  ~Replicas() {
    if (std::uncaught_exceptions() == 0) return;
    for (const std::string& line : replacement_.value_or(lines())) grading::log_step(line);
  }

  void update(std::size_t site, const Operation& what) {
    Site& actor = sites_.at(site);
    const Shown shown = codec::shown(what);
    history_.steps.push_back({.action = Action::update, .site = site, .what = what});
    narrate(actor, fmt::format("does {}{}", shown.name, shown.json));
    ++actor.version;

    updates_.push_back({what, actor.seen});
    actor.seen.insert(updates_.size() - 1);
    Type::update(*actor.replica, what);
    observe(actor);
  }

  /// Snapshots a replica's state and returns a handle for merge() or restore().
  std::size_t save(std::size_t site) {
    const Site& actor = sites_.at(site);
    history_.steps.push_back({.action = Action::save, .site = site, .state = states_.size()});
    narrate(actor, fmt::format("sends state {}", states_.size()));
    states_.push_back({.bytes = actor.replica->state(),
                       .seen = actor.seen,
                       .sender = site,
                       .version = actor.version,
                       .line = trace_.size() - 1});

    if (states_.back().bytes.empty()) {
      grading::fail(
          fmt::format("{} must send a state, but it is empty: `serialize()` lists no members",
                      actor.name) +
          Type::rule());
    }

    trace_.back().is_shown = false;  // until the state is merged late
    return states_.size() - 1;
  }

  void merge(std::size_t site, std::size_t state) {
    history_.steps.push_back({.action = Action::merge, .site = site, .state = state});
    deliver(sites_.at(site), state);
  }

  /// Simulates a crash by replacing the site's replica with a new one that merges `state`.
  void restore(std::size_t site, std::size_t state, ReplicaId id) {
    history_.steps.push_back({.action = Action::restore, .site = site, .state = state, .id = id});
    Site& actor = sites_.at(site);
    actor.replica = Type::make(id);
    actor.shown = Type::query(*actor.replica);
    actor.seen.clear();
    ++actor.version;
    has_restored_ = true;

    trace_.push_back({fmt::format("{} crashes, and has a new replica {}", actor.name, id)});
    deliver(actor, state);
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
  void expect(const Value& expected) {
    for (Site& site : sites_) {
      site.shown = Type::query(*site.replica);
      expect_one_of(site, {expected});
    }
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
  const History& history() const { return history_; }

  /// Returns the trace of the steps so far.
  std::vector<std::string> lines() const {
    std::vector<std::string> lines;
    for (const Line& line : trace_) {
      if (line.is_shown) lines.push_back(line.text);
    }

    // The ids come last so that they are never cut off. Large ones can be the cause of a failure.
    std::vector<std::string> ids;
    for (std::size_t i = 0; i < sites_.size(); ++i) {
      ids.push_back(fmt::format("{} {}", sites_[i].name, history_.ids[i]));
    }
    lines.push_back(fmt::format("(initial replica ids: {})", fmt::join(ids, ", ")));
    return lines;
  }

  /// Makes a failure log these lines in place of the trace.
  void log_instead(std::vector<std::string> lines) { replacement_ = std::move(lines); }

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
    Value shown = {};         // the latest query's result, since sealing makes queries costly
    std::size_t version = 0;  // counts the steps that may have changed the state
  };
  struct State {
    Bytes bytes;
    Updates seen;
    std::size_t sender = 0;
    std::size_t version = 0;  // the sender's, when it sent this state
    std::size_t line = 0;     // index into trace_
  };
  struct Line {
    std::string text;
    bool is_shown = true;
  };

  void narrate(const Site& actor, const std::string& action) {
    const std::string value = codec::to_json(actor.shown);
    trace_.push_back({fmt::format("{} shows {}, and {}", actor.name, value, action)});
  }

  void deliver(Site& actor, std::size_t number) {
    const State& state = states_.at(number);
    const Site& sender = sites_[state.sender];
    if (sender.version == state.version) {
      narrate(actor, fmt::format("merges {}'s current state", sender.name));
    } else {
      trace_[state.line].is_shown = true;
      narrate(actor, fmt::format("merges {}'s state {}", sender.name, number));
    }
    ++actor.version;

    actor.replica->merge(state.bytes);
    actor.seen.insert(state.seen.begin(), state.seen.end());
    observe(actor);
  }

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

  void observe(Site& site) {
    site.shown = Type::query(*site.replica);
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
    const Value& shown = site.shown;
    if (std::ranges::find(expected, shown) != expected.end()) return;

    // We derive expectations from the initial value, so they mean nothing if that value is wrong.
    if (const auto& [name, initial] = values_.at({}); initial != Value{}) {
      grading::fail(fmt::format("{} must show {} before any update, but showed {}", name,
                                codec::to_json(Value{}), codec::to_json(initial)) +
                    rules(site));
    }

    std::vector<std::string> texts;
    for (const Value& value : expected) texts.push_back(codec::to_json(value));
    grading::fail(fmt::format("{} must show {}, but shows {}{}", site.name,
                              fmt::join(texts, " or "), codec::to_json(shown),
                              difference(expected.front(), shown)) +
                  rules(site));
  }

  void expect_convergence(const Site& site) {
    const Value& shown = site.shown;
    const auto& [name, before] = values_.try_emplace(site.seen, site.name, shown).first->second;
    if (before == shown) return;

    grading::fail(
        fmt::format("{} has seen the same updates as {} had earlier, so it must also show {}, but "
                    "it shows {}{}",
                    site.name, name, codec::to_json(before), codec::to_json(shown),
                    difference(before, shown)) +
        rules(site));
  }

  History history_;
  std::vector<Line> trace_;
  std::optional<std::vector<std::string>> replacement_;
  std::vector<Site> sites_;
  std::vector<Update> updates_;
  std::vector<State> states_;
  bool has_restored_ = false;
  /// For each set of updates, the first site that saw exactly this set and the value that it
  /// showed.
  std::map<Updates, std::pair<std::string, Value>> values_;
};

}  // namespace octet::crdt::model
