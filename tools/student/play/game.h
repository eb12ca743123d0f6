#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/model_checker/catalog.h"
#include "runtime/trace/event.h"
#include "tools/student/play/input_queues.h"

/// Turns a model into a game in which the player chooses each event (see docs/learn/play.md).
namespace octet::play {

using model_checker::Id;
using model_checker::none;

struct Position {
  std::vector<Id> hosts;        // indexes into Catalog::hosts, one per node
  std::vector<Id> flight = {};  // messages in flight, oldest first (see Catalog::messages)
};

/// A named event. We leave payloads out of the name so that it also applies to other solutions:
///
///     start.1  crash.1  restart.1  fire.1.ElectionTimeout  input.1.Propose
///     deliver.1.2.RequestVote  lose.1.2.RequestVote  duplicate.1.2.RequestVote    from 1 to 2
///
/// Duplicate names are distinguished by appending ".2", ".3" and so on.
struct Move {
  std::string name;
  Id index = 0;  // the affected node's index in Model::nodes
  model_checker::Event event = {};
  Id message = none;     // the message delivered, lost or duplicated
  bool is_copy = false;  // duplicates the message without delivering it

  bool changes_host() const { return !is_copy && event.kind != model_checker::Event::Kind::lose; }
};

/// Result of applying a move to a host.
struct Step {
  struct Line {
    trace::Event entry;
    Id message = none;  // the message sent, if any
  };
  /// Point between two effects at which the node can crash.
  struct Cut {
    std::size_t effects;  // number of effects performed so far
    std::size_t line;     // index of the next effect in `lines`
  };
  struct Timer {
    Id id;
    Duration min;
    Duration max;
  };

  Id host = none;                  // the resulting host state
  std::vector<Line> lines = {};    // the event and its effects, without timers
  std::vector<Timer> timers = {};  // timers set by the handler
  std::vector<Cut> cuts = {};
  bool has_drawn = false;    // whether the handler drew a random number
  std::string failure = {};  // why the handler failed, leaving the node down

  std::vector<Id> sent() const;
};

class Game {
 public:
  /// The model must outlive the game.
  explicit Game(const model_checker::Model& model, InputOrder order = InputOrder::as_listed);

  /// Returns the position before any node has started.
  Position first_position();

  /// Returns a host's moves that involve no message: starting, timers, inputs and crashing.
  std::vector<Move> moves_of(Id host) const;

  /// Returns the move that delivers `message`, named as if no other message were in flight.
  Move delivery_of(Id message) const;

  std::vector<Move> moves_in(const Position& position) const;
  std::optional<Move> find(const Position& position, std::string_view name) const;

  /// Runs the handler for `move`. Calls to ctx.choose() return the choices stored in the move's
  /// event and, once those run out, values derived from `seed`. If `seed` is 0, the derived values
  /// are 0 and the wall clock is frozen, as in the model checker.
  Step step(Id host, const Move& move, std::uint64_t seed = 0);

  /// Applies `move` to `position`, using the result of step() if the move changes a host.
  static void advance(Position& position, const Move& move, const Step& step);

  /// Returns the message of the first violated invariant, or "". If `goal` is not empty, we check
  /// only the invariant or goal with that name.
  std::string verdict(const Position& position, std::string_view goal = {});

  /// Returns the name of a pruning condition that holds in `position`, or "".
  std::string prune_met_in(const Position& position);

  /// Returns a fresh node for decoding bytes, or null if its constructor threw.
  const AnyNode* decoder(Id index) const { return decoders_[index].get(); }

  /// Returns the node's view as JSON, or "" while the host is down.
  std::string view_of(Id id) const {
    return host(id).is_up() ? catalog_.nodes[host(id).node].view_json() : "";
  }

  const model_checker::Model& model() const { return catalog_.model; }
  model_checker::Catalog& catalog() { return catalog_; }
  const model_checker::Host& host(Id id) const { return catalog_.hosts[id]; }

 private:
  Move move_of(Id index, std::string_view verb, model_checker::Event event) const;
  void perform(const AnyEffect& effect, model_checker::Host& host, Step& step);

  model_checker::Catalog catalog_;
  std::vector<std::unique_ptr<AnyNode>> decoders_;
  std::vector<InputQueues> input_queues_;  // by node; empty queues if inputs come as listed
};

}  // namespace octet::play
