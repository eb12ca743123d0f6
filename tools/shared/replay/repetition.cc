#include "tools/shared/replay/repetition.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

namespace octet::replay {
namespace {

using explain::Kind;
using explain::Number;

/// If a node shows none of its state, only its messages can reveal progress.
auto key_of(const trace::Event& step) {
  return std::tuple(step.kind, step.node, step.peer, std::string_view(step.name),
                    step.state == "{}" ? std::string_view(step.json) : "");
}

/// Whether the step changes, writes, emits or prints anything, or shows the violation.
bool has_result(const explain::Run& run, Number step) {
  const auto is_result = [&](Number effect) {
    return run.at(effect).kind == Kind::persist || run.at(effect).kind == Kind::emit;
  };
  const trace::Event& event = run.at(step);
  return event.kind == Kind::start || event.state.empty() || run.changes_state(step) ||
         !event.printed.empty() || std::ranges::contains(run.trace().witnesses, step) ||
         std::ranges::any_of(run.effects_of(step), is_result);
}

}  // namespace

std::vector<bool> repeated_events(const explain::Run& run) {
  std::vector<bool> repeated(run.size() + 1);
  std::set<decltype(key_of({}))> seen;
  std::set<std::uint64_t> folded_messages;

  for (Number number = 1; number <= run.size(); ++number) {
    const trace::Event& event = run.at(number);
    if (run.is_step(number) && !has_result(run, number)) {
      repeated[number] = !seen.insert(key_of(event)).second;
    } else if (run.is_step(number) || event.kind >= Kind::crash) {
      seen.clear();
    } else if (event.kind == Kind::lose || event.kind == Kind::duplicate) {
      repeated[number] = folded_messages.contains(event.id);
    } else if (event.cause < number && repeated[event.cause]) {
      repeated[number] = true;
      if (event.kind == Kind::send) folded_messages.insert(event.id);
    }
  }
  return repeated;
}

}  // namespace octet::replay
