#include "runtime/model_checker/counterexample.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "runtime/model_checker/explore.h"
#include "runtime/model_checker/handler.h"
#include "runtime/setup_error.h"
#include "runtime/text/count_of.h"

namespace octet::model_checker {
namespace {

std::string headline(const Event& event, const AnyNode* node) {
  std::string who = "node " + std::to_string(event.node.value);
  const std::string from = " from " + std::to_string(event.from.value);
  switch (event.kind) {
    case Event::Kind::start:
      return who + " starts";
    case Event::Kind::deliver:
      return who + " receives " + shown(node, List::message, event.bytes) + from +
             (event.is_duplicated ? "; a copy stays in flight" : "");
    case Event::Kind::fire:
      return who + "'s timer " + shown(node, List::timer, event.bytes) + " fires" +
             (event.late_by > 0 ? " " + std::to_string(event.late_by) + " ms later" : "");
    case Event::Kind::input:
      return who + " is asked for " + shown(node, List::input, event.bytes);
    case Event::Kind::crash:
      return who + " crashes";
    case Event::Kind::restart:
      return who + " starts again";
    case Event::Kind::lose:
      return shown(node, List::message, event.bytes) + from + " to " + who + " is lost";
  }
  return who;
}

std::string to_sentence(const AnyEffect& effect, const AnyNode* node) {
  switch (effect.kind) {
    case AnyEffect::Kind::send:
      return "sends " + shown(node, List::message, effect.bytes) + " to " +
             std::to_string(effect.to.value);
    case AnyEffect::Kind::set_timer:
      return "sets " + shown(node, List::timer, effect.bytes);
    case AnyEffect::Kind::cancel_timer:
      return "cancels " + shown(node, List::timer, effect.bytes);
    case AnyEffect::Kind::persist:
      return "saves " + shown(node, List::record, effect.bytes);
    case AnyEffect::Kind::compact:
      break;
    case AnyEffect::Kind::emit:
      return "emits " + shown(node, List::output, effect.bytes);
  }
  std::string all = "saves instead of its records:";
  for (const Bytes& record : effect.records) all += " " + shown(node, List::record, record);
  return all;
}

/// Formats the node's view, or the error if view() throws.
std::string describe_view(const AnyNode& node) {
  try {
    return "shows " +
           guarded([&] { return node.view_json(); }, [] { return std::string("view()"); });
  } catch (const Breakdown& breakdown) {
    return breakdown.what();
  }
}

std::string line(const std::string& text) {
  return "\n       " + text;
}

std::string first_lines(const Event& event, const AnyNode* node) {
  std::string text = headline(event, node);
  for (const std::uint64_t choice : event.choices)
    text += line("chooses " + std::to_string(choice));
  return text;
}

std::string_view to_sentence(Result::End end) {
  constexpr std::string_view in_order[] = {
      "ended by a violation", "ended by the last of the goals", "exhausted", "ended by max_states",
      "ended by max_depth",   "exhausted but for max_choices",  "not begun"};
  static_assert(std::size(in_order) == static_cast<std::size_t>(Result::End::prefix) + 1);
  return in_order[static_cast<std::size_t>(end)];
}

trace::Event named(trace::Event entry, Shown content) {
  entry.name = std::move(content.name);
  entry.json = std::move(content.json);
  return entry;
}

}  // namespace

std::string to_sentence(const Event& event, const Catalog& catalog) {
  return first_lines(event, fresh_node(catalog, event.node).get());
}

std::string to_sentence(const Event& event, const Host& host, const Catalog& catalog) {
  const auto node = fresh_node(catalog, event.node);
  std::string text = first_lines(event, node.get());
  if (event.kind == Event::Kind::lose || event.kind == Event::Kind::crash) return text;

  Choices choices(host, event);
  const Run run = run_handler(catalog, host, event, choices);
  const std::size_t performed = event.crash_after.value_or(run.effects.size());
  for (std::size_t i = 0; i < performed; ++i) text += line(to_sentence(run.effects[i], node.get()));

  if (!event.crash_after) return text + line(describe_view(*run.node));
  if (performed == run.effects.size()) return text + line("crashes");
  return text + line("crashes before it " + to_sentence(run.effects[performed], node.get()));
}

bool Result::exhausted() const {
  if (doubts) doubts->cut_off = {};
  return end == End::exhausted;
}

bool Result::reached(std::string_view goal, std::source_location site) const {
  const auto found = std::ranges::find(goals, goal, &Goal::name);
  if (found == goals.end())
    throw SetupError("the model has no goal \"" + std::string(goal) + "\"", site);

  if (doubts) doubts->unreached_goals.erase(found->name);
  return found->reached;
}

std::string Result::report() const {
  std::string text;
  if (!violation.empty()) text += violation.text + "\n";
  for (std::size_t i = 0; i < trace_lines.size(); ++i) {
    const std::string number = std::to_string(i + 1);
    text += std::string(number.size() < 4 ? 4 - number.size() : 0, ' ');
    text += number + ". " + trace_lines[i] + "\n";
  }
  return text + summary() + "\n";
}

std::string Result::summary() const {
  std::string text = "search " + std::string(to_sentence(end)) + ": " + count_of(states, "state") +
                     ", " + count_of(transitions, "transition") + ", depth " +
                     std::to_string(depth);
  if (pruned > 0) text += ", " + count_of(pruned, "state") + " pruned";
  for (const Goal& goal : goals) {
    if (!goal.reached) text += ", never reached: " + goal.name;
  }
  return text;
}

trace::Event entry_of(const Event& event, const AnyNode* node) {
  using Kind = trace::Event::Kind;
  trace::Event entry{.node = event.node, .peer = event.from};
  for (const std::uint64_t choice : event.choices) {
    entry.text += (entry.text.empty() ? "chooses " : ", ") + std::to_string(choice);
  }

  const auto with_content = [&](Kind kind, List list) {
    entry.kind = kind;
    return named(entry, show(node, list, event.bytes));
  };
  switch (event.kind) {
    case Event::Kind::deliver:
      return with_content(Kind::deliver, List::message);
    case Event::Kind::fire:
      return with_content(Kind::fire, List::timer);
    case Event::Kind::input:
      return with_content(Kind::input, List::input);
    case Event::Kind::lose:  // the content appears in the send event
      return {.kind = Kind::lose, .node = event.from, .peer = event.node};
    case Event::Kind::crash:
      entry.kind = Kind::crash;
      return entry;
    case Event::Kind::start:
    case Event::Kind::restart:
      entry.kind = Kind::start;
      return entry;
  }
  return entry;
}

trace::Event entry_of(const AnyEffect& effect, NodeId id, const AnyNode* node) {
  using Kind = trace::Event::Kind;
  const auto with_content = [&](Kind kind, List list) {
    return named({.kind = kind, .node = id, .peer = effect.to}, show(node, list, effect.bytes));
  };
  switch (effect.kind) {
    case AnyEffect::Kind::send:
      return with_content(Kind::send, List::message);
    case AnyEffect::Kind::set_timer:
      return with_content(Kind::set_timer, List::timer);
    case AnyEffect::Kind::cancel_timer:
      return with_content(Kind::cancel_timer, List::timer);
    case AnyEffect::Kind::persist:
      return with_content(Kind::persist, List::record);
    case AnyEffect::Kind::emit:
      return with_content(Kind::emit, List::output);
    case AnyEffect::Kind::compact:
      break;
  }
  return {.kind = Kind::persist,
          .node = id,
          .name = "compact",
          .text = "to " + count_of(effect.records.size(), "record")};
}

}  // namespace octet::model_checker
