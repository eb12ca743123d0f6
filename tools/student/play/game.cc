#include "tools/student/play/game.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "runtime/model_checker/counterexample.h"
#include "runtime/model_checker/handler.h"
#include "runtime/random.h"
#include "runtime/trace/text.h"

namespace octet::play {
namespace {

using model_checker::Event;
using model_checker::Host;

/// Supplies the time and random numbers for a single handler call.
class Dice final : public Environment {
 public:
  Dice(const Host& host, const Event& event, std::uint64_t seed)
      : event_(event), now_(host.clock + event.late_by), seed_(seed) {}

  NodeId id() const override { return event_.node; }
  Time now() const override { return Time(now_); }
  WallTime wall_clock() const override { return seed_ == 0 ? WallTime() : WallTime(now_); }
  std::uint64_t choose(std::uint64_t options) override {
    if (options == 0) throw std::invalid_argument("choose(0) leaves nothing to choose from");
    if (drawn_++ < event_.choices.size()) return event_.choices[drawn_ - 1] % options;
    return seed_ == 0 ? 0 : mix(mix(seed_) + drawn_) % options;
  }
  bool has_drawn() const { return drawn_ > 0; }

 private:
  const Event& event_;
  std::chrono::milliseconds now_;
  std::uint64_t seed_;
  std::size_t drawn_ = 0;
};

std::vector<Move> with_different_names(std::vector<Move> moves) {
  std::map<std::string, int> counts;
  for (Move& move : moves) {
    if (const int count = ++counts[move.name]; count > 1) move.name += fmt::format(".{}", count);
  }
  return moves;
}

model_checker::State state_of(const Position& position) {
  model_checker::State state(position.hosts, {});
  for (const Id message : position.flight) state.add_message(message, position.flight.size());
  return state;
}

/// Unlike a grader, a game reports unimplemented code as the failure of a single handler.
model_checker::Run run_or_fail(const model_checker::Catalog& catalog, const Host& host,
                               const Event& event, Dice& dice) try {
  return model_checker::run_handler(catalog, host, event, dice);
} catch (const NotWritten& unwritten) {
  return {.node = nullptr, .effects = {}, .failure = unwritten.what(), .printed = {}};
}

}  // namespace

std::vector<Id> Step::sent() const {
  std::vector<Id> messages;
  for (const Line& line : lines) {
    if (line.message != none) messages.push_back(line.message);
  }
  return messages;
}

Game::Game(const model_checker::Model& model, InputOrder order)
    : catalog_(model), input_queues_(model.nodes.size()) {
  for (const NodeId id : model.nodes) decoders_.push_back(fresh_node(catalog_, id));
  if (order == InputOrder::as_listed) return;

  for (Id index = 0; index < decoders_.size(); ++index) {
    for (const Id input : catalog_.inputs[index]) {
      const Event event{.kind = Event::Kind::input, .bytes = catalog_.bytes[input]};
      input_queues_[index].add(input, entry_of(event, decoder(index)));
    }
  }
}

Position Game::first_position() {
  Position position;
  for (Id index = 0; index < decoders_.size(); ++index) {
    Host unstarted;
    unstarted.index = index;
    input_queues_[index].offer_first(unstarted);
    position.hosts.push_back(catalog_.hosts.id_of(unstarted));
  }
  return position;
}

Move Game::move_of(Id index, std::string_view verb, Event event) const {
  event.node = catalog_.model.nodes[index];
  std::string name(verb);
  if (event.kind == Event::Kind::deliver) name += fmt::format(".{}", event.from.value);
  name += fmt::format(".{}", event.node.value);
  const std::string what = entry_of(event, decoder(index)).name;
  if (!what.empty()) name += "." + what.substr(0, what.find_first_of(" <"));
  return {.name = std::move(name), .index = index, .event = std::move(event)};
}

std::vector<Move> Game::moves_of(Id id) const {
  const Host& own = host(id);
  std::vector<Move> moves;
  const auto add = [&](std::string_view verb, Event::Kind kind, Id bytes = none) -> Move& {
    const Event event{.kind = kind, .bytes = bytes == none ? Bytes() : catalog_.bytes[bytes]};
    return moves.emplace_back(move_of(own.index, verb, event));
  };

  if (own.status == Host::Status::unstarted) return {add("start", Event::Kind::start)};
  if (own.status == Host::Status::down) return {add("restart", Event::Kind::restart)};

  const std::vector<Id>& inputs = catalog_.inputs[own.index];
  if (own.inputs_given < inputs.size()) add("input", Event::Kind::input, inputs[own.inputs_given]);
  for (const Id answer : own.answers)
    add("input", Event::Kind::input, answer).event.is_answer = true;
  for (const Id timer : own.timers) add("fire", Event::Kind::fire, timer);
  add("crash", Event::Kind::crash);
  return with_different_names(std::move(moves));
}

Move Game::delivery_of(Id id) const {
  const model_checker::Message& message = catalog_.messages[id];
  Move move = move_of(message.receiver, "deliver",
                      {.kind = Event::Kind::deliver,
                       .from = catalog_.model.nodes[message.sender],
                       .bytes = catalog_.bytes[message.bytes]});
  move.message = id;
  return move;
}

std::vector<Move> Game::moves_in(const Position& position) const {
  std::vector<Move> moves;
  for (const Id each : position.hosts) std::ranges::move(moves_of(each), std::back_inserter(moves));
  for (const Id message : position.flight) {
    Move move = delivery_of(message);
    const std::string rest = move.name.substr(move.name.find('.'));
    if (host(position.hosts[move.index]).is_up()) moves.push_back(move);
    moves.push_back({"duplicate" + rest, move.index, move.event, message, /*is_copy=*/true});
    move.event.kind = Event::Kind::lose;
    moves.push_back({"lose" + rest, move.index, move.event, message});
  }
  return with_different_names(std::move(moves));
}

std::optional<Move> Game::find(const Position& position, std::string_view name) const {
  const std::vector<Move> moves = moves_in(position);
  const auto found = std::ranges::find(moves, name, &Move::name);
  return found == moves.end() ? std::nullopt : std::optional(*found);
}

/// Applies one effect and logs it in `step`. Records become durable immediately in a game, so we
/// log a write as a single `durable` entry, without a `persist` entry before it.
void Game::perform(const AnyEffect& effect, Host& own, Step& step) {
  std::vector<Id> sent;
  model_checker::perform(std::span(&effect, 1), own, sent, catalog_);
  if (effect.kind == AnyEffect::Kind::set_timer) {
    step.timers.push_back({catalog_.bytes.id_of(effect.bytes), effect.min, effect.max});
  }

  trace::Event entry =
      model_checker::entry_of(effect, catalog_.model.nodes[own.index], decoder(own.index));
  using enum trace::Event::Kind;
  if (entry.kind == set_timer || entry.kind == cancel_timer) return;
  if (entry.kind == persist) entry.kind = durable;
  if (effect.kind == AnyEffect::Kind::compact) entry.name = "new records in place of all old ones";
  if (entry.kind == send && sent.empty()) entry.text = "there is no such node";
  step.lines.push_back({std::move(entry), sent.empty() ? none : sent.front()});
}

Step Game::step(Id before, const Move& move, std::uint64_t seed) {
  const Event& event = move.event;
  Host own = host(before);
  Step step{.lines = {{entry_of(event, decoder(move.index))}}};

  const auto stop = [&](trace::Event::Kind kind, const std::string& text) {
    if (event.kind != Event::Kind::crash) {
      step.lines.push_back({{.kind = kind, .node = event.node, .text = text}});
    }
    input_queues_[move.index].crash(own);
    step.host = catalog_.hosts.id_of(own);
    return step;
  };
  const auto fail = [&](const std::string& why) {
    return stop(trace::Event::Kind::fail, step.failure = why);
  };
  if (event.kind == Event::Kind::crash) return stop(trace::Event::Kind::crash, {});

  Dice dice(own, event, seed);
  model_checker::Run run = run_or_fail(catalog_, own, event, dice);
  step.lines.front().entry.printed = run.printed;
  step.has_drawn = dice.has_drawn();
  if (!run.failure.empty()) return fail(run.failure);
  if (!run.is_decoded) step.lines.front().entry.kind = trace::Event::Kind::undecodable;

  own = begin_event(own, event, catalog_);
  if (event.is_answer) input_queues_[move.index].offer_next(own, catalog_.bytes.id_of(event.bytes));

  for (std::size_t done = 0; done < run.effects.size(); ++done) {
    if (event.crash_after == done) {
      trace::Event next = model_checker::entry_of(run.effects[done], {}, decoder(move.index));
      next.json.clear();
      return stop(trace::Event::Kind::crash, "before it " + trace::to_sentence(next));
    }
    const std::size_t line = step.lines.size();
    perform(run.effects[done], own, step);
    // The node can crash between any two effects that the player sees.
    if (line > 1 && step.lines.size() > line && !event.crash_after)
      step.cuts.push_back({done, line});
  }
  if (event.crash_after) return stop(trace::Event::Kind::crash, {});

  try {
    own.node = catalog_.nodes.id_of(own.index, std::move(run.node));
    catalog_.nodes.view(own.node);
  } catch (const std::exception& error) {
    return fail(error.what());
  }
  step.host = catalog_.hosts.id_of(own);
  return step;
}

void Game::advance(Position& position, const Move& move, const Step& step) {
  if (move.is_copy) {
    position.flight.push_back(move.message);
    return;
  }

  if (move.message != none) position.flight.erase(std::ranges::find(position.flight, move.message));
  if (!move.changes_host()) return;
  position.hosts[move.index] = step.host;
  std::ranges::copy(step.sent(), std::back_inserter(position.flight));
}

std::string Game::verdict(const Position& position, std::string_view goal) {
  const model_checker::State state = state_of(position);
  const model_checker::Snapshot at(catalog_, state);
  for (const auto& [name, broken, site] : catalog_.model.invariants) {
    if (!goal.empty() && name != goal) continue;
    if (const Violation violation = broken(at); !violation.empty()) return violation.text;
  }
  for (const auto& [name, is_met, site] : catalog_.model.goals) {
    if (name == goal && is_met(at)) return name;
  }
  return {};
}

std::string Game::prune_met_in(const Position& position) {
  const model_checker::State state = state_of(position);
  for (const auto& [name, is_met, site] : catalog_.model.prunes) {
    if (is_met(model_checker::Snapshot(catalog_, state))) return name;
  }
  return {};
}

}  // namespace octet::play
