#include "viewer/explain/stall.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <tuple>

#include "runtime/contains.h"
#include "runtime/trace/json_text.h"
#include "viewer/explain/narrator.h"

namespace octet::explain {
namespace {

/// Steps are alike if one node handles the same type, from the same sender.
using Likeness = std::tuple<NodeId, Kind, std::string_view, NodeId>;

Likeness likeness_of(const trace::Event& step) {
  return {step.node, step.kind, step.name, step.peer};
}

class Stall {
 public:
  Stall(const Run& run, Search& search)
      : run_(run), search_(search), narrator_(run), values_(quoted_values(run.trace())) {
    const Mentions& about = run.trace().violation.mentions;
    named_ = about.nodes;
    for (const Mentions::ViewField& field : about.fields) named_.push_back(field.node);
    for (const Number call : run.open_calls()) named_.push_back(run.at(call).peer);

    const auto running = std::ranges::find_if(named_, [&](NodeId node) {
      return contains(run.trace().nodes, node) && run.outage_of(node) == 0;
    });
    if (running != named_.end()) awaited_ = *running;

    calm_ = run.find_last(end(), [](const trace::Event& event) {
      return Kind::crash <= event.kind && event.kind <= Kind::heal;
    });
  }

  /// Adds the request that has no answer, or else the last thing that the node has achieved.
  void add_beginning() {
    if (!awaited_) return;
    const Numbers calls = run_.open_calls();
    const auto call = std::ranges::find_if(calls, [&](Number each) {
      return run_.at(each).peer == *awaited_ && !has_restarted_since(each);
    });
    if (call != calls.end()) {
      search_.add(1, {.event = *call, .remark = "never answered"});
      calm_ = std::max(calm_, *call);
    }

    const Number change = run_.views().last_change(*awaited_, "", end());
    const bool has_field = !run_.trace().violation.mentions.fields.empty();
    if (change > 0 && run_.views().is_changed_by(*awaited_, change))
      search_.add(has_field ? 6 : 3, {.event = change, .remark = "last change of its view"});
  }

  /// Adds one round of each exchange that goes on to the end, and the last of each that doesn't.
  void add_exchanges() {
    int next_round = 1;
    int next_stopped = 2;
    for (const Numbers& steps : groups_of_steps()) {
      if (shown_.contains(likeness_of(run_.at(steps.back())))) continue;

      if (goes_on(steps)) {
        // The end of the run may have cut the last round short.
        add_round(steps.end()[-2], next_round, repetitions_of(steps));
        next_round += 6;
      } else {
        add_round(steps.back(), next_stopped, steps.size() > 1 ? "for the last time" : "");
        next_stopped += 4;
      }
    }
  }

  void add_ending() {
    search_.add_fact(3, narrator_.describe_faults_at_end());
    if (!awaited_) return;
    search_.add_fact(2, narrator_.describe_end_of(*awaited_));
    search_.add_fact(3, narrator_.describe_timers_of(*awaited_));

    const auto other = std::ranges::find_if(named_, [&](NodeId node) { return node != *awaited_; });
    if (other != named_.end()) search_.add_fact(7, narrator_.describe_end_of(*other));
  }

 private:
  Number end() const { return run_.size() + 1; }

  bool has_restarted_since(Number call) const {
    const NodeId node = run_.at(call).peer;
    return call < run_.find_last(
                      end(),
                      [&](const trace::Event& event) {
                        return event.kind == Kind::crash && event.node == node;
                      });
  }

  bool has_quoted_value(const trace::Event& event) const {
    return std::ranges::any_of(
        values_, [&](const std::string& value) { return trace::has_value(event.json, value); });
  }

  /// Groups the steps of the awaited node, or of all nodes if the check has named none. Those that
  /// involve what the check has named come first, and then the latest.
  std::vector<Numbers> groups_of_steps() const {
    std::map<Likeness, Numbers> alike;
    for (Number step = 1; step <= run_.size(); ++step) {
      const trace::Event& event = run_.at(step);
      const bool is_candidate = run_.is_step(step) && event.kind != Kind::start;
      if (is_candidate && event.node == awaited_.value_or(event.node))
        alike[likeness_of(event)].push_back(step);
    }

    std::vector<Numbers> groups;
    for (auto& [likeness, steps] : alike) groups.push_back(std::move(steps));
    std::ranges::sort(groups, std::greater(), [&](const Numbers& steps) {
      const trace::Event& last = run_.at(steps.back());
      const bool is_named = last.kind != Kind::deliver || contains(named_, last.peer);
      return std::tuple(has_quoted_value(last), goes_on(steps) && is_named, steps.back());
    });
    return groups;
  }

  /// Whether these steps keep their pace from the last fault to the end.
  bool goes_on(const Numbers& steps) const {
    if (steps.size() < 3 || steps.end()[-2] < calm_) return false;
    const Duration last = run_.at(steps.back()).at;
    const Duration two_rounds = last - run_.at(steps.end()[-3]).at;
    return std::max(run_.trace().end, run_.at(run_.size()).at) - last <= 2 * two_rounds;
  }

  std::string repetitions_of(const Numbers& steps) const {
    const auto first = std::ranges::upper_bound(steps, calm_);
    return fmt::format("{} times from {} on", steps.end() - first, time_text(run_.at(*first).at));
  }

  /// Adds `step` with the messages that lead to it and away from it, as far as they are new.
  void add_round(Number step, int distance, std::string remark) {
    constexpr int max_hops = 2;
    shown_.insert(likeness_of(run_.at(step)));
    search_.add(distance, {.event = step, .remark = std::move(remark), .effect = loss_in(step)});

    const auto is_new = [&](Number each) {
      return each > 0 && run_.is_step(each) && shown_.insert(likeness_of(run_.at(each))).second;
    };
    Number later = step;
    for (int hop = 1; hop <= max_hops && is_new(later = receiver_of(later)); ++hop) {
      search_.add(distance + hop - 1, {.event = later, .effect = loss_in(later)});
    }

    Number earlier = step;
    for (int hop = 1; hop <= max_hops && run_.at(earlier).kind == Kind::deliver; ++hop) {
      if (!is_new(earlier = run_.step_of(run_.trigger_of(earlier)))) break;
      search_.add(distance + hop - 1, {.event = earlier});
    }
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
  const Narrator narrator_;
  std::vector<std::string> values_;
  std::vector<NodeId> named_;
  std::optional<NodeId> awaited_;
  Number calm_ = 0;  // the last fault or unanswered call
  std::set<Likeness> shown_;
};

}  // namespace

void add_stall(const Run& run, Search& search) {
  Stall stall(run, search);
  stall.add_beginning();
  stall.add_exchanges();
  stall.add_ending();
}

}  // namespace octet::explain
