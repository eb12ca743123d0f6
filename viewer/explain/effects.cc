#include "viewer/explain/effects.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "runtime/codec/json.h"

namespace octet::explain {
namespace {

const std::map<Kind, std::string> verbs = {{Kind::send, "sends "},
                                           {Kind::persist, "writes "},
                                           {Kind::emit, "outputs "},
                                           {Kind::set_timer, "sets "},
                                           {Kind::cancel_timer, "cancels "}};

bool is_about_timer(const trace::Event& effect) {
  return effect.kind == Kind::set_timer || effect.kind == Kind::cancel_timer;
}

/// A client's result stands for the output that has caused it.
Number effect_asked_for(const Run& run, const Finding& finding) {
  const bool is_result = finding.effect > 0 && run.at(finding.effect).kind == Kind::result;
  return is_result ? run.at(finding.effect).cause : finding.effect;
}

/// Chooses the effects whose contents we show. Those of a message appear in the step that gets it.
std::set<Number> effects_in_detail(const Run& run, const Finding& finding, bool has_room) {
  constexpr int max_of_a_type = 2;
  const Number asked_for = effect_asked_for(run, finding);

  std::set<Number> chosen;
  std::map<std::string_view, int> counts;
  for (const Number number : run.effects_of(finding.event)) {
    const trace::Event& effect = run.at(number);
    const bool is_local = effect.kind == Kind::persist || effect.kind == Kind::emit;
    const bool is_passed_on = !has_room && run.at(finding.event).json.contains(effect.json);
    if (number == asked_for && run.deliveries_of(number).empty() && !is_passed_on)
      chosen.insert(number);
    if (has_room && is_local && ++counts[effect.name] <= max_of_a_type) chosen.insert(number);
  }
  return chosen;
}

Priority priority_of(const trace::Event& effect, bool is_asked_for, bool has_room) {
  // A verdict usually repeats the output that it is about.
  if (is_asked_for && (has_room || effect.kind != Kind::emit)) return Priority::seen_by_check;
  return is_about_timer(effect) ? Priority::routine : Priority::action;
}

}  // namespace

std::vector<Phrase> effect_phrases(const Run& run, const Finding& finding,
                                   const EffectStyle& style) {
  const Number asked_for = effect_asked_for(run, finding);
  const std::set<Number> in_detail = effects_in_detail(run, finding, style.has_room);

  std::vector<Phrase> phrases;
  const trace::Event* open = nullptr;  // the last effect, if more of its type can join its phrase
  for (const Number number : run.effects_of(finding.event)) {
    const trace::Event& effect = run.at(number);
    const bool is_hidden = is_about_timer(effect) && !style.shows_timers && number != asked_for;
    if (is_hidden || !verbs.contains(effect.kind)) continue;

    const bool joins = open != nullptr && open->kind == effect.kind && open->name == effect.name &&
                       !in_detail.contains(number);
    if (!joins)
      phrases.push_back({Priority::time, verbs.at(effect.kind) + effect.name, /*is_action=*/true});

    Phrase& phrase = phrases.back();
    phrase.priority =
        std::min(phrase.priority, priority_of(effect, number == asked_for, style.has_room));
    if (effect.kind == Kind::send)
      phrase.text += (joins ? ", " : " to ") + codec::id_text(effect.peer);
    if (run.is_lost(number)) phrase.text += " (lost)";

    if (in_detail.contains(number)) phrase.text = style.with_contents(phrase.text, effect);
    open = in_detail.contains(number) ? nullptr : &effect;
  }
  return phrases;
}

}  // namespace octet::explain
