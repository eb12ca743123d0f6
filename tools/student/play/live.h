#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/student/play/child.h"
#include "tools/student/play/game.h"
#include "tools/student/play/table.h"

namespace octet::play {

/// Moves that replay a trace from the model checker.
struct Opening {
  std::vector<std::string> starts = {};
  std::vector<std::string> moves = {};
};

/// An unbounded game that runs each handler on demand.
///
/// All nodes share one clock, which advances to a timer's deadline when that timer fires, or by 100
/// ms for the move "wait.100". If a timer only rearms itself, we keep firing it until something
/// else happens. Move names accept these suffixes, in this order:
///
///     @20?0,1  as in the model checker: the node's clock advances by 20 ms, and it draws 0 and 1
///     ~1       the node draws different random numbers
///     !2       the node crashes after two effects
///
/// A prefix such as "250:" makes a move happen 250 ms into the game, and fires a timer just once.
/// The move "run.1000" lets the game play itself until that time, and is recorded as the ordinary
/// moves that it makes. During such a run, a node loses its messages between "isolate.4" and
/// "reconnect.4". Between "pause.4" and "resume.4", it receives nothing and its timers wait.
class LiveGame {
 public:
  /// Starts the nodes, as in `opening` if it is given. `death` describes the handler, if any,
  /// that killed the previous child process (child.h).
  explicit LiveGame(const model_checker::Model& model, Death death = {}, Opening opening = {},
                    InputOrder order = InputOrder::as_listed);

  /// Makes a move, or returns false if the game is over or the move is impossible.
  bool play(const std::string& move);

  /// Takes back all moves from the first that differs from `moves`, and returns how many remain.
  std::size_t rewind_to(const std::vector<std::string>& moves);

  /// The moves that the model allows now, without waits and suffixes.
  std::vector<std::string> moves() const;

  /// Returns the violated invariant or handler failure that ended the game, or "".
  const std::string& verdict() const { return state_.verdict; }

  /// Returns a table (table.h) of the moves so far, extended with "moves", their "times",
  /// "verdict", "pruned_by", "other_moves" and each host's "timers". We add a new host entry after
  /// every step, even for a state seen before, because the same state can behave differently at a
  /// later time. Later calls leave out the hosts, entries and rows that an earlier one has
  /// returned.
  nlohmann::json table();

 private:
  struct Countdown {
    std::uint32_t set = 0;
    std::uint32_t due = 0;
  };
  struct Turn {
    Move move;
    std::string suffix;
    Step step;
    std::map<Id, Countdown> timers;              // of the node, after the step
    std::optional<std::size_t> row_target = {};  // the new host's index, once it is in the table
  };

  /// Everything that taking back a move has to restore.
  struct State {
    Position position;
    std::size_t turn_count = 0;
    std::uint32_t now = 0;                              // in milliseconds, like all times here
    std::vector<std::uint32_t> arrivals = {};           // parallel to the messages in flight
    std::map<Id, std::map<Id, Countdown>> timers = {};  // by node and timer
    std::set<NodeId> isolated = {};
    std::set<NodeId> paused = {};
    /// Messages that the player has dropped although the model assumes a lossless network. When
    /// checking the invariants, we pretend that these messages are still in flight.
    std::vector<Id> unlost = {};
    std::string pruned_by = {};  // the pruning condition met, if any; it stops invariant checks
    std::string verdict = {};
    bool is_in_opening = false;  // all moves so far are those of the counterexample
  };

  void run_until(std::uint32_t end);
  std::optional<std::pair<std::uint32_t, std::string>> next_due();
  bool switch_fault(const std::string& text);
  nlohmann::json timers_after(const Turn& turn);
  nlohmann::json other_moves();
  void add_new_rows();
  void check_invariants();
  bool wait(const std::string& text);
  bool make(const std::string& text, bool is_timed = false);
  Step run(const Move& move, std::uint64_t seed);
  Step run_now(Move move, std::uint64_t seed);
  Step run_when_due(Move& move, std::uint64_t seed);
  bool is_idle(const Move& move, const Step& step);
  Id timer_of(const Move& move) { return game_.catalog().bytes.id_of(move.event.bytes); }

  Game game_;
  Table table_;
  State state_;
  Death death_;
  Opening opening_;
  std::vector<std::string> starts_;
  std::vector<std::string> made_;
  std::vector<State> history_;  // the state after the starts, and after each move in made_
  std::vector<Turn> turns_;     // the moves that changed a host
};

Opening opening_of(const model_checker::Model& model,
                   const std::vector<model_checker::Event>& trace);

}  // namespace octet::play
