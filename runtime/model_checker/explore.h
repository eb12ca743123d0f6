#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/model_checker/model.h"

/// The bounded search: explores every order of events that a model allows, and checks every state
/// that it reaches.
///
///     Model model{.nodes = {1, 2}, .make = ..., .inputs = {...}, .max_crashes = 1};
///     model.invariant("what is counted is stored", [](const Snapshot& at) -> std::string { ... });
///     const Result result = explore(model, {.max_depth = 30});
///     EXPECT_TRUE(result.ok()) << result.report();
///
/// All files of this folder use these words:
/// - A *state* is the whole world between two events: the hosts, the messages in flight, and how
///   many faults may still happen. A *host* is a node with its timers, disk and outputs.
/// - An *event* is what can happen in a state, with all that the world decides in it: a message
///   arrives, a timer fires, a node crashes after its second effect.
/// - A *transition* is an event taken from one state to the next.
/// - A *violation* is a sentence that says what is wrong.
/// - A *trace* is the list of events from the nodes' start to a violation or a goal.
///
/// Two states are equal when their fingerprints of 128 bits are.
///
/// These are violations, too:
/// - A handler, another member of a node's class, or a check throws.
/// - A node's operator== tells two nodes apart whose state() is equal. Then serialize() forgets a
///   field, and the model checker would merge different states.
namespace octet::model_checker {

/// These bounds are counts and not seconds, so the model checker has the same result on every
/// machine.
struct Bounds {
  std::uint64_t max_states = 1'000'000;  // below 2^32
  std::size_t max_depth = 1'000;         // transitions after the nodes' start
  std::size_t max_choices = 1'000;       // ways in which one handler can run, by its choices
  bool until_goals = false;              // end as soon as every goal has been met
};

/// What the model checker found, and how many states it saw.
struct Result {
  enum class End : std::uint8_t {
    violation,    // something is wrong: `violation` and `trace` say what and how
    goals,        // Bounds::until_goals, and every goal was met: `trace` leads to the last of them
    exhausted,    // the model checker saw every state, except those behind prunes
    max_states,   // there are more states than the bound
    max_depth,    // some states are deeper than the bound
    max_choices,  // some handler can run in more ways than the bound; all other states were seen
    prefix,       // Model::prefix is impossible: `violation` says where
  };
  struct Goal {
    std::string name;
    bool reached = false;
    std::size_t depth = 0;  // of the first state that met it
  };

  bool ok() const { return violation.empty(); }
  bool exhausted() const { return end == End::exhausted; }
  /// Whether it saw all that can happen within the bound on choices. Then a goal that it has not
  /// reached is out of reach.
  bool is_complete() const { return exhausted() || end == End::max_choices; }
  bool reached(std::string_view goal) const;

  /// For people: the violation, the events that lead to it with what each node did and showed, and
  /// the summary.
  std::string report() const;

  /// One line: "search exhausted: 57 states, 140 transitions, depth 9".
  std::string summary() const;

  End end = End::exhausted;
  Description violation = {};
  std::string invariant = {};  // the name of the one that does not hold, if that is the violation
  std::vector<Event> trace = {};              // starts with the start of every node
  std::vector<std::string> trace_lines = {};  // a paragraph for each event
  std::vector<Goal> goals = {};
  std::uint64_t states = 0;       // different ones
  std::uint64_t transitions = 0;  // including those to known states, and the nodes' start
  std::uint64_t pruned = 0;       // states that met a prune
  std::size_t depth = 0;          // of the deepest state, in transitions after the nodes' start
  std::vector<std::uint64_t> states_by_depth = {};
};

/// Searches breadth first, so no run to a violation is shorter than the trace of the result.
///
/// To see a run again, up to its violation, open the model with its trace:
///
///     model.prefix = result.trace;
///     explore(model, {.max_depth = 0});
Result explore(const Model& model, const Bounds& bounds = {});

}  // namespace octet::model_checker
