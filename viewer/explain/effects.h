#pragma once

#include <functional>
#include <string>
#include <vector>

#include "viewer/explain/explain.h"
#include "viewer/explain/phrases.h"

namespace octet::explain {

struct EffectStyle {
  bool has_room = false;  // for the contents of outputs and records that nobody has asked for
  bool shows_timers = false;
  std::function<std::string(const std::string& action, const trace::Event& effect)> with_contents;
};

/// Words what a finding's step does, as in "writes Vote" and "sends Reply to 4, 9 (lost)".
std::vector<Phrase> effect_phrases(const Run& run, const Finding& finding,
                                   const EffectStyle& style);

}  // namespace octet::explain
