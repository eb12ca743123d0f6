#include "runtime/model_checker/transitions.h"

#include <algorithm>

#include "runtime/model_checker/mistakes.h"
#include "runtime/support/builtin_properties.h"

namespace octet::model_checker {
namespace {

using Kind = Event::Kind;

constexpr std::uint32_t max_late_ms = 20'000;  // longer than any timeout in the model checker

/// Whether the handler had no effects other than possibly rearming the timer that fired.
bool only_rearms_timer(const Run& run, const Event& event) {
  return run.failure.empty() && std::ranges::all_of(run.effects, [&](const AnyEffect& effect) {
           return effect.kind == AnyEffect::Kind::set_timer && effect.bytes == event.bytes;
         });
}

bool may_crash(const Model& model, NodeId node) {
  return model.max_crashes > 0 && !std::ranges::contains(model.reliable, node);
}

}  // namespace

/// During startup, the only enabled event is starting the next node.
void Transitions::list(const State& state, std::vector<Transition>& all) {
  all.clear();
  const auto count = static_cast<Id>(state.hosts().size());
  for (Id index = 0; index < count; ++index) {
    const Host& host = catalog_.hosts[state.host(index)];
    if (host.status == Host::Status::unstarted) {
      list_local(state, index, all);
      return;
    }
  }

  for (Id index = 0; index < count; ++index) list_local(state, index, all);
  Id last = none;
  for (const Id message : state.messages()) {
    if (std::exchange(last, message) != message) list_message(state, message, all);
  }
}

void Transitions::list_local(const State& state, Id index, std::vector<Transition>& all) {
  append(local_changes(state.host(index)), {.index = index}, state, all);
}

void Transitions::list_message(const State& state, Id message, std::vector<Transition>& all) {
  const Id receiver = catalog_.messages[message].receiver;
  if (catalog_.hosts[state.host(receiver)].is_up()) {
    const Range arrivals = delivery(state.host(receiver), message);
    append(arrivals, {.index = receiver, .message = message}, state, all);
    if (state.budgets().duplicates > 0) {
      append(arrivals, {.index = receiver, .message = message, .is_duplicated = true}, state, all);
    }
  }
  if (state.budgets().losses > 0) all.push_back({.index = receiver, .message = message});
}

void Transitions::append(Range changes, Transition transition, const State& state,
                         std::vector<Transition>& all) const {
  for (Id i = 0; i < changes.count; ++i) {
    transition.change = changes.first + i;
    if (!crashes(transition) || state.budgets().crashes > 0) all.push_back(transition);
  }
}

void Transitions::take(const Transition& transition, const State& before, State& after) const {
  after = before;
  Budgets left = before.budgets();
  if (transition.is_duplicated) {
    --left.duplicates;
  } else if (transition.message != none) {
    after.remove_message(transition.message);
  }

  if (transition.change == none) {
    --left.losses;
  } else {
    const HostChange& change = changes_[transition.change];
    if (change.crashes) --left.crashes;
    after.set_host(transition.index, change.host);
    if (catalog_.model.clients.contains(catalog_.model.nodes[transition.index])) {
      extend_history(catalog_.hosts[before.host(transition.index)], catalog_.hosts[change.host],
                     after);
    }
    for (const Id message : std::span(sent_).subspan(change.sent.first, change.sent.count)) {
      after.add_message(message, catalog_.model.max_copies);
    }
  }
  after.set_budgets(left);
}

void Transitions::extend_history(const Host& before, const Host& after, State& state) const {
  const auto append = [&](Id bytes, bool is_result) {
    state.set_history(
        catalog_.histories.id_of(History{state.history(), after.index, bytes, is_result}));
  };

  if (after.inputs_given > before.inputs_given)
    append(catalog_.inputs[after.index][before.inputs_given], /*is_result=*/false);
  for (const Id output : std::span(after.outputs).subspan(before.outputs.size()))
    append(output, /*is_result=*/true);
}

Event Transitions::event(const Transition& transition) const {
  if (transition.change != none) {
    Event event = catalog_.events[changes_[transition.change].event];
    event.is_duplicated = transition.is_duplicated;
    return event;
  }
  const Message& lost = catalog_.messages[transition.message];
  return {.kind = Kind::lose,
          .node = catalog_.model.nodes[lost.receiver],
          .from = catalog_.model.nodes[lost.sender],
          .bytes = catalog_.bytes[lost.bytes]};
}

Range Transitions::local_changes(Id host) {
  if (host >= local_changes_.size()) local_changes_.resize(host + 1, {.first = none});
  if (local_changes_[host].first == none) {
    const std::size_t first = changes_.size();
    add_local(catalog_.hosts[host]);
    local_changes_[host] = since(first);
  }
  return local_changes_[host];
}

Range Transitions::delivery(Id host, Id message) {
  if (const Range* known = deliveries_.find(host, message)) return *known;

  const std::size_t first = changes_.size();
  const Message& arriving = catalog_.messages[message];
  add_runs(catalog_.hosts[host], {.kind = Kind::deliver,
                                  .node = catalog_.model.nodes[arriving.receiver],
                                  .from = catalog_.model.nodes[arriving.sender],
                                  .bytes = catalog_.bytes[arriving.bytes]});
  deliveries_.insert(host, message, since(first));
  return since(first);
}

void Transitions::add_local(const Host& host) {
  const NodeId node = catalog_.model.nodes[host.index];
  const auto bytes = [&](Id id) { return catalog_.bytes[id]; };
  if (!host.is_up()) {
    const bool is_first = host.status == Host::Status::unstarted;
    add_runs(host, {.kind = is_first ? Kind::start : Kind::restart, .node = node});
    return;
  }

  for (const Id timer : host.timers) {
    if (!catalog_.model.fires_timers) break;
    add_fire(host, {.kind = Kind::fire, .node = node, .bytes = bytes(timer)});
  }

  const std::vector<Id>& inputs = catalog_.inputs[host.index];
  if (host.inputs_given < inputs.size() && !host.has_open_call) {
    const Id next = inputs[host.inputs_given];
    add_runs(host, {.kind = Kind::input, .node = node, .bytes = bytes(next)});
  }

  Id last = none;
  for (const Id answer : host.answers) {
    if (std::exchange(last, answer) == answer) continue;
    add_runs(host, {.kind = Kind::input, .node = node, .bytes = bytes(answer), .is_answer = true});
  }

  if (!may_crash(catalog_.model, node)) return;
  Host crashed = host;
  crashed.crash();
  add({.kind = Kind::crash, .node = node}, catalog_.hosts.id_of(std::move(crashed)), {});
}

/// A handler that merely rearms its timer might be waiting for a deadline, so we also fire the
/// timer after exponentially longer delays until the handler does something else.
void Transitions::add_fire(const Host& before, Event event) {
  add_runs(before, event);
  const auto waits = [&] {
    Choices choices(before, event);
    return only_rearms_timer(run_handler(catalog_, before, event, choices), event);
  };
  while (waits()) {
    event.late_by = std::max(10U, 2 * event.late_by);
    if (event.late_by > max_late_ms) return;
  }
  if (event.late_by > 0) add_runs(before, event);
}

/// Runs the event's handler once for each sequence of choices.
void Transitions::add_runs(const Host& before, Event event) {
  Choices choices(before, event);
  for (std::size_t runs = 0; runs < max_choices_; ++runs) {
    Run run = run_handler(catalog_, before, event, choices);
    event.choices = choices.taken();
    if (auto mistake = find_mistake(catalog_, before, event, run)) {
      add_failure(event, std::move(*mistake));
      return;
    }

    add_whole_run(before, event, run);
    add_crashes_in_run(before, event, run);
    if (!choices.next()) return;
  }
  truncated_choices_ = true;
}

void Transitions::add_whole_run(const Host& before, const Event& event, Run& run) {
  if (!run.failure.empty()) {
    add_failure(event, Breakdown(run.failure, handler_property));
    return;
  }

  Host host = begin_event(before, event, catalog_);
  std::vector<Id> sent;
  perform(run.effects, host, sent, catalog_);

  try {
    host.node = catalog_.nodes.id_of(host.index, std::move(run.node));
  } catch (const Breakdown& breakdown) {
    add_failure(event, breakdown);
    return;
  }
  add(event, catalog_.hosts.id_of(std::move(host)), sent);
}

/// Adds a crash after each effect, skipping crash points with the same outcome as the previous one.
///
/// Crashing before the first effect is equivalent to crashing before the event, since a message can
/// remain in flight forever and timers are lost anyway. The exception is an input, which is
/// consumed and won't be given a second time.
void Transitions::add_crashes_in_run(const Host& before, Event event, const Run& run) {
  if (!may_crash(catalog_.model, event.node) || event.kind == Kind::start) return;
  if (!run.failure.empty()) return;

  Host host = begin_event(before, event, catalog_);
  host.crash();
  std::vector<Id> sent;
  Id last = catalog_.hosts.id_of(host);

  const auto add_crash = [&](std::size_t performed) {
    event.crash_after = performed;
    add(event, last, sent);
  };
  if (event.kind == Kind::input) add_crash(0);

  for (std::size_t i = 0; i < run.effects.size(); ++i) {
    const std::size_t sent_before = sent.size();
    perform(std::span(run.effects).subspan(i, 1), host, sent, catalog_);
    host.timers.clear();
    host.answers.clear();
    const Id now = catalog_.hosts.id_of(host);
    if (std::exchange(last, now) != now || sent.size() != sent_before) add_crash(i + 1);
  }
}

void Transitions::add(const Event& event, Id host, std::span<const Id> sent) {
  changes_.push_back({.event = catalog_.events.id_of(event),
                      .host = host,
                      .sent = {static_cast<Id>(sent_.size()), static_cast<Id>(sent.size())},
                      .crashes = event.kind == Kind::crash || event.crash_after});
  sent_.insert(sent_.end(), sent.begin(), sent.end());
}

void Transitions::add_failure(const Event& event, Breakdown breakdown) {
  changes_.push_back(
      {.event = catalog_.events.id_of(event), .failure = static_cast<Id>(failures_.size())});
  failures_.push_back(std::move(breakdown));
}

Range Transitions::since(std::size_t first) const {
  return {static_cast<Id>(first), static_cast<Id>(changes_.size() - first)};
}

}  // namespace octet::model_checker
