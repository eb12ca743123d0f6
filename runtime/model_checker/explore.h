#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/model_checker/model.h"

/// Bounded model checker, which explores every order of events that a model allows and checks the
/// invariants in each reachable state.
///
///     Model model{.nodes = {1, 2}, .make = ..., .inputs = {...}, .max_crashes = 1};
///     model.invariant("no entry is lost", [](const Snapshot& at) -> std::string { ... });
///     const Result result = explore(model, {.max_depth = 30});
///     EXPECT_TRUE(result.ok()) << result.report();
///
/// Terminology used in this folder:
/// - A *host* is a node together with its timers, disk and outputs.
/// - A *state* consists of the hosts, the messages in flight and the remaining fault budgets. We
///   compare states by their 128-bit fingerprints.
/// - An *event* is one step with all nondeterminism resolved: for example, a message arrives, a
///   timer fires, or a node crashes after its second effect.
/// - A *transition* applies an event to a state.
/// - A *violation* is a message describing a failure.
/// - A *trace* is the sequence of events from startup to a violation or a goal.
///
/// Besides broken invariants, we report a violation if:
/// - a check, a handler or another member of a node's class throws, or
/// - two nodes with the same state() differ according to operator==, which means that serialize()
///   omits a field and distinct states would be merged.
namespace octet::model_checker {

/// Search limits, expressed as counts rather than time so that results don't depend on the machine.
struct Bounds {
  std::uint64_t max_states = 1'000'000;  // must be less than 2^32
  std::size_t max_depth = 1'000;         // transitions after startup
  std::size_t max_choices = 1'000;       // choose() sequences per handler call
  bool until_goals = false;              // stop as soon as every goal has been met
  bool may_be_cut_off = false;           // a test can pass although a limit has ended the search
};

/// Reasons why a search without a violation may still prove nothing. A test resolves one by asking
/// about it.
struct Doubts {
  Violation cut_off;
  std::map<std::string, Violation, std::less<>> unreached_goals;
};

/// Outcome and statistics of a search.
struct Result {
  enum class End : std::uint8_t {
    violation,    // see `violation` and `trace`
    goals,        // all goals were met (Bounds::until_goals); `trace` leads to the last one
    exhausted,    // visited every state that pruning left reachable
    max_states,   // there are more states than the bound
    max_depth,    // some states are deeper than the bound
    max_choices,  // exhausted, except that a handler exceeded Bounds::max_choices
    prefix,       // Model::prefix can't be executed; see `violation`
  };
  struct Goal {
    std::string name;
    bool reached = false;
    std::size_t depth = 0;  // depth at which the goal was first met
  };

  bool ok() const { return violation.empty(); }
  bool exhausted() const;
  /// Whether the search was exhaustive apart from the bound on choices, in which case we treat any
  /// unreached goal as unreachable.
  bool is_complete() const { return exhausted() || end == End::max_choices; }
  /// Throws SetupError if the model has no such goal.
  bool reached(std::string_view goal,
               std::source_location site = std::source_location::current()) const;

  /// Formats the violation, the events leading to it (with effects and views), and the summary.
  std::string report() const;

  /// One line: "search exhausted: 57 states, 140 transitions, depth 9".
  std::string summary() const;

  End end = End::exhausted;
  Violation violation = {};       // its property is the name of the violated invariant, if any
  std::vector<Event> trace = {};  // includes every node's start event
  std::vector<std::string> trace_lines = {};  // a paragraph for each event
  std::vector<Goal> goals = {};
  std::uint64_t states = 0;       // distinct states visited
  std::uint64_t transitions = 0;  // counts start events and transitions to known states too
  std::uint64_t pruned = 0;       // states that met a prune condition
  std::size_t depth = 0;          // greatest depth reached, in transitions after startup
  std::vector<std::uint64_t> states_by_depth = {};
  std::shared_ptr<Doubts> doubts = {};  // see testing/search.h
};

/// Searches breadth first, which guarantees that any counterexample is as short as possible.
///
/// To replay a counterexample, use its trace as the model's prefix:
///
///     model.prefix = result.trace;
///     explore(model, {.max_depth = 0});
Result explore(const Model& model, const Bounds& bounds = {});

}  // namespace octet::model_checker
