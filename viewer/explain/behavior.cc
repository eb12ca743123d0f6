#include "viewer/explain/behavior.h"

#include <algorithm>
#include <cctype>

namespace octet::explain {
namespace {

/// A variant is an object whose only key names a type, as in {"Put":{...}}.
std::set<std::string_view> alternatives_in(std::string_view json) {
  constexpr std::string_view opening = ":{\"";

  std::set<std::string_view> names;
  for (auto at = json.find(opening); at != json.npos; at = json.find(opening, at + 1)) {
    const std::string_view rest = json.substr(at + opening.size());
    if (!rest.empty() && std::isupper(static_cast<unsigned char>(rest.front())) != 0)
      names.insert(rest.substr(0, rest.find('"')));
  }
  return names;
}

}  // namespace

bool Behavior::is_idle() const {
  const auto is_message = [](const Handler& effect) { return effect.kind == Kind::send; };
  return !changes_state && std::ranges::all_of(effects, is_message);
}

Behavior behavior_of(const Run& run, Number event) {
  const trace::Event& step = run.at(event);
  if (!run.is_step(event)) return {.handler = {step.kind, ""}, .alternatives = {}, .effects = {}};

  Behavior behavior{.handler = {step.kind, step.name},
                    .alternatives = alternatives_in(step.json),
                    .effects = {},
                    .changes_state = run.changes_state(event)};
  if (const Number send = run.trigger_of(event); send > 0 && step.kind == Kind::deliver)
    behavior.is_duplicate = run.deliveries_of(send).front() != event;

  for (const Number number : run.effects_of(event)) {
    const trace::Event& effect = run.at(number);
    if (effect.kind == Kind::send || effect.kind == Kind::persist || effect.kind == Kind::emit)
      behavior.effects.insert({effect.kind, effect.name});
  }
  return behavior;
}

}  // namespace octet::explain
