#include "viewer/explain/stall.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <tuple>

#include "viewer/explain/ending.h"
#include "viewer/explain/narrator.h"
#include "viewer/explain/subject.h"

namespace octet::explain {
namespace {

/// Orders groups of like steps, with the greatest shown first.
struct Relevance {
  bool repeats_subject = false;
  bool repeats_with_named_node = false;
  bool repeats_an_exchange = false;
  std::ptrdiff_t count = 0;
  Number last = 0;

  auto operator<=>(const Relevance&) const = default;
};

class Stall {
 public:
  Stall(const Run& run, Search& search) : run_(run), search_(search), subject_(run) {
    const Mentions& about = run.trace().violation.mentions;
    named_ = about.nodes;
    for (const Mentions::ViewField& field : about.fields) named_.push_back(field.node);
    for (const Number call : run.open_calls()) named_.push_back(run.at(call).peer);

    const auto running = std::ranges::find_if(named_, [&](NodeId node) {
      return std::ranges::contains(run.trace().nodes, node) && run.outage_of(node) == 0;
    });
    if (running != named_.end()) awaited_ = *running;

    calm_ = run.find_last(end(), [](const trace::Event& event) {
      return Kind::crash <= event.kind && event.kind <= Kind::heal;
    });
  }

  /// Adds the named nodes' last crash or restart, the unanswered request, and the last progress.
  void add_beginning() {
    for (const NodeId node : std::set(named_.begin(), named_.end())) {
      const Number start = run_.find_last(end(), [&](const trace::Event& event) {
        return event.kind == Kind::start && event.node == node;
      });
      search_.add(3, {.event = std::max(start, run_.outage_of(node))});
    }

    if (!awaited_) return;
    const Numbers calls = run_.open_calls();
    const auto call = std::ranges::find_if(calls, [&](Number each) {
      return run_.at(each).peer == *awaited_ && !has_restarted_since(each);
    });
    if (call != calls.end()) {
      search_.add(2, {.event = *call, .remark = "never answered"});
      calm_ = std::max(calm_, *call);
    }

    progress_ = run_.states_of(*awaited_, run_.size()).last_change(*awaited_, "", end());
    if (progress_ > 0 && run_.changes_state(progress_))
      search_.add(2, {.event = progress_, .remark = "last change of its state"});

    const Number change = run_.views().last_change(*awaited_, "", end());
    const bool has_field = !run_.trace().violation.mentions.fields.empty();
    if (change > 0 && run_.views().is_changed_by(*awaited_, change))
      search_.add(has_field ? 7 : 4, {.event = change, .remark = "last change of its view"});
  }

  /// Adds a round of each exchange, beginning with the one that matters most.
  void add_exchanges() {
    int distance = 3;
    for (const Numbers& steps : groups_of_steps()) {
      if (shown_.contains(step_type_of(run_.at(steps.back())))) continue;
      const Numbers round = add_round(example_of(steps), distance, repetitions_of(steps));
      if (first_round_.empty()) first_round_ = round;
      distance += 5;
    }
  }

  void add_ending() {
    search_.add_fact(5, describe_faults_at_end(run_));
    search_.add_fact(awaited_ ? 8 : 1, describe_nodes_without_timers(run_, awaited_));
    if (!awaited_) return;
    add_state_of(*awaited_, 6);
    search_.add_fact(5, describe_timers_of(run_, *awaited_));

    const auto other = std::ranges::find_if(named_, [&](NodeId node) { return node != *awaited_; });
    if (other != named_.end()) add_state_of(*other, 8);
  }

 private:
  Number end() const { return run_.size() + 1; }

  /// A step that changes nothing comes with its node's state, which we needn't repeat soon.
  void add_state_of(NodeId node, int distance) {
    const bool is_shown = std::ranges::any_of(first_round_, [&](Number step) {
      return run_.at(step).node == node && !run_.changes_state(step);
    });
    search_.add_ending(is_shown ? distance + 4 : distance, node);
  }

  bool has_restarted_since(Number call) const {
    const NodeId node = run_.at(call).peer;
    return call < run_.find_last(
                      end(),
                      [&](const trace::Event& event) {
                        return event.kind == Kind::crash && event.node == node;
                      });
  }

  /// Groups the steps of the awaited node, or of all nodes if the check has named none.
  std::vector<Numbers> groups_of_steps() const {
    std::map<StepType, Numbers> alike;
    for (Number step = 1; step <= run_.size(); ++step) {
      const trace::Event& event = run_.at(step);
      const bool is_candidate = run_.is_step(step) && event.kind != Kind::start;
      if (is_candidate && event.node == awaited_.value_or(event.node))
        alike[step_type_of(event)].push_back(step);
    }

    std::multimap<Relevance, Numbers, std::greater<>> ranked;
    for (const auto& [type, steps] : alike) ranked.emplace(relevance_of(steps), steps);

    std::vector<Numbers> groups;
    for (auto& [rank, steps] : ranked) groups.push_back(std::move(steps));
    return groups;
  }

  Relevance relevance_of(const Numbers& steps) const {
    const Number example = example_of(steps);
    const trace::Event& event = run_.at(example);
    const std::ptrdiff_t count = repetitions_in(steps);

    const Number receiver = receiver_of(example);
    const bool is_with_named =
        (event.kind == Kind::deliver && std::ranges::contains(named_, event.peer)) ||
        (receiver > 0 && std::ranges::contains(named_, run_.at(receiver).node));
    const bool is_exchange = event.kind == Kind::deliver || receiver > 0 || loss_in(example) > 0;
    return {.repeats_subject = count > 0 && subject_.is_in(event),
            .repeats_with_named_node = count > 0 && is_with_named,
            .repeats_an_exchange = count > 0 && is_exchange,
            .count = count,
            .last = steps.back()};
  }

  /// Returns how many of the steps follow the last fault, or 0 if they are too few for a pattern.
  std::ptrdiff_t repetitions_in(const Numbers& steps) const {
    constexpr std::ptrdiff_t min_count = 3;
    if (run_.at(steps.front()).kind == Kind::input) return 0;  // the test repeats those

    const std::ptrdiff_t count = steps.end() - std::ranges::upper_bound(steps, calm_);
    return count >= min_count ? count : 0;
  }

  /// Picks one of several alike steps to show. The first one after the last progress shows how the
  /// stall began. If the node keeps changing, we take the last step whose messages have arrived.
  Number example_of(const Numbers& steps) const {
    const auto is_about_subject = [&](Number step) { return subject_.is_in(run_.at(step)); };
    const auto stalled = std::ranges::subrange(
        std::ranges::upper_bound(steps, std::max(calm_, progress_)), steps.end());
    if (stalled.size() > 1) {
      const auto first = std::ranges::find_if(stalled, is_about_subject);
      return first == stalled.end() ? stalled.front() : *first;
    }

    const auto last = std::find_if(steps.rbegin(), steps.rend(), is_about_subject);
    if (last != steps.rend() && last != steps.rbegin()) return *last;

    const Numbers& effects = run_.effects_of(steps.back());
    const bool is_cut_short = std::ranges::any_of(effects, [&](Number effect) {
      return run_.at(effect).kind == Kind::send && run_.deliveries_of(effect).empty() &&
             !run_.is_lost(effect);
    });
    return is_cut_short && steps.size() > 1 ? steps.end()[-2] : steps.back();
  }

  std::string repetitions_of(const Numbers& steps) const {
    const std::ptrdiff_t count = repetitions_in(steps);
    if (count == 0) return {};
    return fmt::format("one of {} since {}", count, time_text(run_.at(steps.end()[-count]).at));
  }

  /// Adds `step` with the messages that lead to it and away from it, as far as they are new.
  Numbers add_round(Number step, int distance, std::string remark) {
    constexpr int max_hops = 2;
    shown_.insert(step_type_of(run_.at(step)));
    search_.add(distance, {.event = step, .remark = std::move(remark), .effect = loss_in(step)});

    const auto is_new = [&](Number each) {
      return each > 0 && run_.is_step(each) && shown_.insert(step_type_of(run_.at(each))).second;
    };
    Numbers round = {step};
    Number later = step;
    for (int hop = 1; hop <= max_hops && is_new(later = receiver_of(later)); ++hop) {
      search_.add(distance + hop, {.event = later, .effect = loss_in(later)});
      round.push_back(later);
    }

    Number earlier = step;
    for (int hop = 1; hop <= max_hops && run_.at(earlier).kind == Kind::deliver; ++hop) {
      earlier = run_.step_of(run_.trigger_of(earlier));
      if (!is_new(earlier)) break;
      search_.add(distance + hop, {.event = earlier});
      round.push_back(earlier);
    }
    return round;
  }

  /// Returns a step that gets a message from this one, preferably at a named node, or 0.
  Number receiver_of(Number step) const {
    Numbers receivers;
    for (const Number effect : run_.effects_of(step)) {
      if (!run_.deliveries_of(effect).empty()) receivers.push_back(run_.deliveries_of(effect)[0]);
    }
    if (receivers.empty()) return 0;
    return std::ranges::min(receivers, {}, [&](Number receiver) {
      return std::ranges::find(named_, run_.at(receiver).node);
    });
  }

  /// Returns the first message that the step has sent, if none of them has arrived.
  Number loss_in(Number step) const {
    if (receiver_of(step) > 0) return 0;
    const Numbers& effects = run_.effects_of(step);
    const auto lost =
        std::ranges::find_if(effects, [&](Number each) { return run_.is_lost(each); });
    return lost == effects.end() ? 0 : *lost;
  }

  const Run& run_;
  Search& search_;
  Subject subject_;
  std::vector<NodeId> named_;
  std::optional<NodeId> awaited_;
  Number calm_ = 0;      // the last fault or unanswered call
  Number progress_ = 0;  // the last step that has changed the awaited node
  std::set<StepType> shown_;
  Numbers first_round_;
};

}  // namespace

void add_stall(const Run& run, Search& search) {
  Stall stall(run, search);
  stall.add_beginning();
  stall.add_exchanges();
  stall.add_ending();
}

}  // namespace octet::explain
