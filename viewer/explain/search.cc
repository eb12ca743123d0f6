#include "viewer/explain/search.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "runtime/trace/json_text.h"
#include "viewer/explain/behavior.h"

namespace octet::explain {
namespace {

/// The lengths of the edges. The more a dependency usually explains, the shorter it is.
namespace edge {
constexpr int restart = 1;
constexpr int message = 2;
constexpr int duplicate = 2;
constexpr int removal = 2;
constexpr int variable = 3;
constexpr int fault = 6;
constexpr int timer = 5;
}  // namespace edge

/// How much farther away a step counts for each one that we show of the same handler, and for each
/// that has also done the same things.
namespace repetition {
constexpr int of_handler = 3;
constexpr int of_behavior = 4;
}  // namespace repetition

/// A step that merely passes something on, or repeats others, counts as this much farther away.
constexpr int detour = 4;
constexpr int max_repeats = 2;

bool changes_link(const trace::Event& event) {
  return event.kind == Kind::cut || event.kind == Kind::heal;
}

}  // namespace

void Search::add(int distance, Finding finding) {
  const Number step = run_.step_of(finding.event);
  if (step == 0) return;
  if (step != finding.event) finding.effect = std::exchange(finding.event, step);

  const bool is_first_start = run_.at(step).kind == Kind::start && !run_.is_restart(step);
  const bool says_nothing = run_.at(step).text.empty() && finding.remark.empty();
  if (!is_first_start || !says_nothing) queue_.emplace(distance, std::move(finding));
}

void Search::add_fact(int distance, std::string text) {
  if (!text.empty()) queue_.emplace(distance, Finding{.remark = std::move(text)});
}

void Search::add_ending(int distance, NodeId node) {
  const std::string_view state = run_.states_of(node, run_.size()).after(node, run_.size());
  if (!trace::items_of(state).empty()) queue_.emplace(distance, Finding{.ending = node});
}

Number Search::add_last_change(int distance, const States& states, NodeId node,
                               const std::string& path, Number end) {
  const Number step = states.last_change(node, path, end);
  add(distance, {.event = step, .path = path});
  return step;
}

std::vector<Finding> Search::nearest(std::size_t count) {
  std::vector<Reached> left = explore(count + count / 2);
  std::vector<Finding> found;
  std::set<Handler> handlers;
  while (!left.empty() && found.size() < count) {
    const auto next = std::ranges::min_element(left, {}, &Reached::distance);
    const Number chosen = found.emplace_back(std::move(next->finding)).event;
    left.erase(next);
    if (chosen == 0) continue;

    const Behavior shown = behavior_of(run_, chosen);
    const Number original = run_.is_step(chosen) ? run_.original_of(chosen) : 0;
    const bool is_first = handlers.insert(shown.handler).second;
    for (auto& [distance, finding] : left) {
      if (finding.event == 0) continue;

      // The step that wrote what another has overwritten, or that got the same message, is often
      // the other half of a mistake.
      const bool is_counterpart = !finding.path.empty() || finding.event == original;
      if (is_first && is_counterpart) continue;

      const Behavior behavior = behavior_of(run_, finding.event);
      if (behavior.handler == shown.handler)
        distance += behavior == shown ? repetition::of_behavior : repetition::of_handler;
    }
  }
  return found;
}

std::vector<Search::Reached> Search::explore(std::size_t count) {
  std::vector<Reached> found;
  std::set<Number> followed;
  std::map<StepType, int> like_steps;
  while (!queue_.empty() && found.size() < count) {
    auto next = queue_.extract(queue_.begin());
    const int distance = next.key();
    const Finding& finding = next.mapped();

    const auto same = std::ranges::find(found, finding.event,
                                        [](const Reached& each) { return each.finding.event; });
    if (finding.event > 0 && same != found.end()) {
      if (same->finding.remark.empty()) same->finding.remark = finding.remark;
      if (same->finding.path.empty()) same->finding.path = finding.path;
      if (same->finding.effect == 0) same->finding.effect = finding.effect;
      continue;
    }

    const bool is_step = finding.event > 0 && run_.is_step(finding.event);
    if (is_step && followed.insert(finding.event).second) {
      // A long chain of like steps, such as a periodic timer's, must not crowd out the others.
      const int earlier = like_steps[step_type_of(run_.at(finding.event))]++;
      const int repeats = finding.remark.empty() ? std::max(0, earlier - 1) : 0;
      if (repeats > max_repeats && !run_.is_minimal()) continue;

      follow(finding.event, distance + repeats * detour);
      if (const int detours = repeats + (only_passes_on(finding) ? 1 : 0); detours > 0) {
        queue_.emplace(distance + detours * detour, finding);
        continue;
      }
    }
    found.push_back({distance, finding});
  }
  return found;
}

/// Whether we came here for a message that the step has sent on a timer, without any change.
bool Search::only_passes_on(const Finding& finding) const {
  const bool is_sender = finding.effect > 0 && run_.at(finding.effect).kind == Kind::send;
  return is_sender && finding.remark.empty() && run_.at(finding.event).kind == Kind::fire &&
         !run_.changes_state(finding.event);
}

void Search::follow(Number step, int distance) {
  const trace::Event& event = run_.at(step);
  const int to_trigger = event.kind == Kind::fire ? edge::timer : edge::message;
  add(distance + to_trigger, {.event = run_.trigger_of(step)});

  const Number original = run_.original_of(step);
  if (original > 0 && (run_.is_minimal() || run_.changes_state(step)))
    add(distance + edge::duplicate, {.event = original});

  if (event.kind == Kind::start) {
    follow_restart(step, distance);
  } else {
    follow_addressed(step, distance);
    follow_overwritten(step, distance);
  }
  follow_faults(step, distance);
}

/// A step has usually read the variables that it overwrites, and an entry that it adds may replace
/// one that an earlier step has removed. If there are none, we can only say where its node's state
/// as a whole has come from.
void Search::follow_overwritten(Number step, int distance) {
  constexpr std::size_t max_variables = 8;
  const NodeId node = run_.at(step).node;
  const States& states = run_.states_of(node, step - 1);

  std::vector<trace::Change> changes = states.changes_in(node, step);
  std::ranges::stable_partition(changes, [](const auto& change) { return !change.before.empty(); });
  changes.resize(std::min(changes.size(), max_variables));

  std::map<Number, std::string, std::greater<>> writers;
  for (const trace::Change& change : changes) {
    const Number writer = states.last_change(node, change.field, step);
    if (writer == 0) continue;

    writers.emplace(writer, change.field);

    // If the failing step brings an entry back, its removal may have come too early.
    if (distance == 0 && change.before.empty())
      add(edge::removal, {.event = writer, .path = change.field});
  }
  if (writers.empty()) writers.emplace(states.last_change(node, "", step), "");

  for (const auto& [writer, path] : writers) {
    add(distance += edge::variable, {.event = writer, .path = path});
  }
}

/// It has usually also read the map entries for its sender, or for a value in its message.
void Search::follow_addressed(Number step, int distance) {
  const NodeId node = run_.at(step).node;
  for (const std::string& path : run_.entries_addressed_by(step)) {
    add_last_change(distance + edge::variable, run_.members(), node, path, step);
    ++distance;
  }
}

/// A restart depends on the records that the node has written, and has lost whatever else it knew.
void Search::follow_restart(Number step, int distance) {
  if (!run_.is_restart(step)) return;
  const NodeId node = run_.at(step).node;
  const auto last_of = [&](Kind kind) {
    return run_.find_last(
        step, [&](const trace::Event& event) { return event.kind == kind && event.node == node; });
  };

  // The restart implies the crash, whose text matters only if it has cut a handler short.
  const Number crash = last_of(Kind::crash);
  if (crash > 0 && !run_.at(crash).text.empty()) add(distance + 1, {crash});
  add(distance + edge::variable, {.event = last_of(Kind::persist)});
  follow_overwritten(step, distance);
}

void Search::follow_faults(Number step, int distance) {
  const NodeId node = run_.at(step).node;
  const Number start = run_.find_last(step, [&](const trace::Event& event) {
    return event.kind == Kind::start && event.node == node;
  });
  add(distance + edge::restart, {.event = start});

  // A crash right after a handler may have kept some of its effects from happening.
  Number next = step + 1;
  while (next <= run_.size() && run_.at(next).cause == step) ++next;
  const bool is_cut_short = next <= run_.size() && run_.at(next).kind == Kind::crash &&
                            run_.at(next).node == node && run_.at(next).at == run_.at(step).at;
  if (is_cut_short && !run_.at(step).state.empty()) add(distance + 1, {.event = next});

  const Number own_fault = run_.find_last(step, [&](const trace::Event& event) {
    const bool is_fault = event.kind == Kind::pause || event.kind == Kind::clock ||
                          event.kind == Kind::disk || event.kind == Kind::undecodable;
    return is_fault && event.node == node;
  });
  if (own_fault > start) add(distance + edge::fault, {.event = own_fault});

  // A partition consists of many cuts, and its last one stands for all of them.
  Number link = run_.find_last(step, [&](const trace::Event& event) {
    return changes_link(event) && (event.node == node || event.peer == node);
  });
  while (link > 0 && changes_link(run_.at(link + 1)) && run_.at(link + 1).at == run_.at(link).at) {
    ++link;
  }
  add(distance + edge::fault, {.event = link});

  const auto is_note = [](const trace::Event& event) { return event.kind == Kind::note; };
  add(distance + edge::fault, {.event = run_.find_last(step, is_note)});
}

}  // namespace octet::explain
