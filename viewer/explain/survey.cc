#include "viewer/explain/survey.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include "viewer/explain/behavior.h"
#include "viewer/explain/subject.h"

namespace octet::explain {
namespace {

/// How close a step is to the failure. The distances compare with the edges in search.cc.
enum class Circle : std::uint8_t { failing_node, sender, partner, bystander };
constexpr std::array distances_of_circles = {4, 5, 6, 8};

/// What makes a step more or less likely to matter than others in its circle.
namespace adjustment {
constexpr int about_subject = -1;
constexpr int has_quoted_value = -1;  // in addition
constexpr int rare = -1;
constexpr int very_rare = -2;
constexpr int omits_effect = -4;
constexpr int routine = 4;
}  // namespace adjustment

constexpr int max_age = 4;
constexpr int min_distance = 3;  // behind the step that has sent the failing message
constexpr std::size_t max_examples_per_circle = 8;

/// Whether a step does nothing with its message but to output it, as a client does with a reply.
/// Its sender is then more likely to be at fault.
bool only_reports(const Run& run, Number step) {
  const auto is_output = [](const Handler& effect) { return effect.kind == Kind::emit; };
  const std::set<Handler> effects = behavior_of(run, step).effects;
  return run.at(step).kind == Kind::deliver && !effects.empty() &&
         std::ranges::all_of(effects, is_output);
}

class Survey {
 public:
  explicit Survey(const Run& run) : run_(run), subject_(run) {
    const trace::Trace& trace = run.trace();
    named_ = trace.violation.mentions.nodes;
    for (const Mentions::ViewField& field : trace.violation.mentions.fields)
      named_.push_back(field.node);

    const Number witness = trace.witnesses.empty() ? 0 : run.step_of(trace.witnesses.back());
    if (witness > 0 && run.is_step(witness)) {
      failing_node_ = run.at(witness).node;
      shown_.insert(behavior_of(run, witness).handler);
      if (run.at(witness).kind == Kind::deliver) sender_ = run.at(witness).peer;
      if (only_reports(run, witness)) {
        named_.push_back(*failing_node_);
        failing_node_ = std::exchange(sender_, std::nullopt);
      }
      if (const Number cause = run.step_of(run.trigger_of(witness)); cause > 0)
        shown_.insert(behavior_of(run, cause).handler);
    } else if (!named_.empty()) {
      failing_node_ = named_.front();
    }

    const Number end = witness > 0 && !trace.is_timeout ? witness - 1 : run.size();
    for (Number step = 1; step <= end; ++step) {
      if (run.is_step(step) && run.at(step).kind != Kind::start) count(step);
    }
  }

  void add_to(Search& search) const {
    for (const auto& [circle, examples] : examples_) {
      std::multimap<int, Finding> ranked;
      std::map<Number, const Behavior*, std::greater<>> latest_first;
      for (const auto& [behavior, example] : examples) latest_first[example.step] = &behavior;

      // Each handler that has run since makes a step one unit older.
      std::set<Handler> later;
      for (const auto& [step, behavior] : latest_first) {
        const auto age = static_cast<int>(later.size() - later.count(behavior->handler));
        if (!shown_.contains(behavior->handler)) later.insert(behavior->handler);

        const std::string omission = describe_omission(*behavior);
        const int distance = distances_of_circles.at(std::to_underlying(circle)) +
                             std::min(age, max_age) +
                             adjustment_for(*behavior, examples.at(*behavior)) +
                             (omission.empty() ? 0 : adjustment::omits_effect);
        ranked.emplace(distance, Finding{.event = step, .remark = omission});
      }

      for (const auto& [distance, finding] : ranked | std::views::take(max_examples_per_circle))
        search.add(std::max(distance, min_distance), finding);
    }
  }

 private:
  struct Example {
    Number step = 0;
    bool is_about_subject = false;
  };

  void count(Number step) {
    const Behavior behavior = behavior_of(run_, step);
    ++counts_[behavior];
    ++step_count_;

    Example& example = examples_[circle_of(run_.at(step))][behavior];
    const bool is_about_subject = subject_.is_in(run_.at(step));
    if (is_about_subject || !example.is_about_subject) example = {step, is_about_subject};
  }

  Circle circle_of(const trace::Event& step) const {
    if (step.node == failing_node_) return Circle::failing_node;
    if (step.node == sender_) return Circle::sender;

    const bool hears_failing_node = step.kind == Kind::deliver && step.peer == failing_node_;
    const bool is_partner = hears_failing_node || std::ranges::contains(named_, step.node);
    return is_partner || !failing_node_ ? Circle::partner : Circle::bystander;
  }

  int adjustment_for(const Behavior& behavior, const Example& example) const {
    constexpr std::size_t min_routine_count = 4;
    constexpr std::size_t steps_per_rare_one = 30;
    constexpr std::size_t steps_per_very_rare_one = 200;
    const std::size_t count = counts_.at(behavior);

    if (behavior.is_duplicate && behavior.is_idle()) return adjustment::routine;

    int total = example.is_about_subject ? adjustment::about_subject : 0;
    if (subject_.is_quoted_in(run_.at(example.step))) total += adjustment::has_quoted_value;
    if (count * steps_per_very_rare_one <= step_count_) {
      total += adjustment::very_rare;
    } else if (count * steps_per_rare_one <= step_count_) {
      total += adjustment::rare;
    } else if (behavior.is_idle() && count >= min_routine_count) {
      total += adjustment::routine;
    }
    return total;
  }

  /// If a step does nothing although its handler nearly always sends something, says so.
  std::string describe_omission(const Behavior& behavior) const {
    constexpr std::size_t min_percent = 80;
    constexpr std::size_t min_senders = 4;
    if (!behavior.effects.empty() || behavior.is_duplicate) return "";

    std::size_t all = 0;
    std::map<std::string_view, std::size_t> senders;  // by the type that they send
    for (const auto& [other, count] : counts_) {
      if (other.handler != behavior.handler || other.is_duplicate) continue;
      all += count;
      for (const Handler& effect : other.effects) {
        if (effect.kind == Kind::send) senders[effect.name] += count;
      }
    }

    for (const auto& [type, count] : senders) {
      if (count >= min_senders && 100 * count >= min_percent * all)
        return fmt::format("no {}, unlike {} other such steps", type, count);
    }
    return "";
  }

  const Run& run_;
  Subject subject_;
  std::optional<NodeId> failing_node_;
  std::optional<NodeId> sender_;  // of the failing step's message
  std::vector<NodeId> named_;
  std::set<Handler> shown_;  // those of the failing step and its cause

  std::size_t step_count_ = 0;
  std::map<Behavior, std::size_t> counts_;
  std::map<Circle, std::map<Behavior, Example>> examples_;
};

}  // namespace

void add_survey(const Run& run, Search& search) {
  Survey(run).add_to(search);
}

}  // namespace octet::explain
