#include "viewer/explain/explain.h"

#include <algorithm>
#include <ranges>

#include "runtime/trace/json_text.h"
#include "viewer/explain/counts.h"
#include "viewer/explain/ending.h"
#include "viewer/explain/search.h"
#include "viewer/explain/stall.h"
#include "viewer/explain/survey.h"

namespace octet::explain {
namespace {

constexpr std::size_t max_findings = 40;
constexpr std::size_t max_subjects = 3;  // of each kind; a check mentions the main ones first

/// Hands what the check has looked at to a search. The distances say how directly that shows the
/// failure, and compare with the edges in search.cc.
class Sources {
 public:
  Sources(const Run& run, Search& search)
      : run_(run), about_(run.trace().violation.mentions), search_(search), end_(run.size() + 1) {}

  void add_witnesses(bool is_stall) {
    const trace::Trace& trace = run_.trace();
    const bool has_faults_as_witnesses = trace.world == "search";
    int distance = 0;
    for (const Number witness : trace.witnesses | std::views::reverse) {
      const bool is_wrong = distance == 0 && !is_stall;
      search_.add(distance, {.event = witness, .remark = is_wrong ? "fails here" : ""});
      distance = has_faults_as_witnesses ? 7 : 1;
    }
  }

  void add_fields(int distance) {
    const Number end = last_witness() > 0 ? last_witness() + 1 : end_;
    for (const auto& [node, field] : about_.fields) {
      // A long trace drops its oldest views, but may still have a member that is named like the
      // field.
      const bool has_view = run_.views().last_change(node, field, end) > 0;
      const States& states = has_view ? run_.views() : run_.members();
      const std::string path = has_view ? field : field + '_';

      const Number step = states.last_change(node, path, end);
      if (step == 0 || !states.is_changed_by(node, step)) continue;

      // In a long run, it is news that nothing has touched the field since.
      const std::string remark = run_.is_minimal() ? "" : "last change of " + path;
      search_.add(distance++, {.event = step, .remark = remark, .path = path});
    }
  }

  /// Without a field to go by, we look at the other nodes for those that the last witness changes.
  void add_nodes() {
    const Number witness = last_witness();
    std::vector<trace::Change> changes;
    if (witness > 0) changes = run_.views().changes_in(run_.at(witness).node, witness);

    int distance = 3;
    for (const NodeId node : about_.nodes | std::views::take(max_subjects)) {
      if (std::ranges::contains(about_.fields, node, &Mentions::ViewField::node)) continue;
      if (witness > 0 && run_.at(witness).node == node) continue;

      const std::string path = changes.empty() ? "" : changes.front().field;
      if (search_.add_last_change(distance, run_.views(), node, path, end_) == 0)
        search_.add_last_change(distance, run_.states_of(node, end_), node, "", end_);
      ++distance;
    }
  }

  void add_values() {
    int distance = 1;
    const std::vector<std::string> values = run_.quoted_values();
    for (const std::string& value : values | std::views::take(max_subjects)) {
      add_value(value, distance++);
    }
  }

  /// In a minimal run, every step is necessary.
  void add_remaining_steps() {
    constexpr int last_resort = 1'000;
    if (!run_.is_minimal()) return;
    for (Number event = run_.size(); event > 0; --event) {
      if (run_.is_step(event) || run_.at(event).kind >= Kind::crash)
        search_.add(last_resort, {.event = event});
    }
  }

  void add_final_states(bool is_stall) {
    std::vector<NodeId> nodes = about_.nodes;
    if (const Number witness = last_witness();
        witness > 0 && !std::ranges::contains(nodes, run_.at(witness).node))
      nodes.push_back(run_.at(witness).node);
    nodes.resize(std::min(nodes.size(), max_subjects));

    search_.add_fact(is_stall ? 3 : 5, describe_logs(run_, nodes));
    if (is_stall) return;

    // A minimal run shows how a state has come about, whereas a long one can only show the result.
    int distance = run_.is_minimal() ? 11 : 8;
    for (const NodeId node : nodes) {
      // A step that fails without returning already shows the state before it.
      const Number witness = last_witness();
      const bool is_shown =
          witness > 0 && run_.at(witness).node == node && run_.at(witness).state.empty();
      if (!is_shown) search_.add_ending(distance++, node);
    }
  }

 private:
  Number last_witness() const {
    const Numbers& witnesses = run_.trace().witnesses;
    const Number step = witnesses.empty() ? 0 : run_.step_of(witnesses.back());
    return step > 0 && run_.is_step(step) ? step : 0;
  }

  /// Adds where a value has entered the system and left it, and where a node has dropped it.
  void add_value(const std::string& value, int distance) {
    const Number witness = last_witness();
    const Number end = witness > 0 ? witness : end_;
    const auto last_with_value = [&](Kind kind) {
      return run_.find_last(end, [&](const trace::Event& event) {
        return event.kind == kind && trace::has_value(event.json, value);
      });
    };
    search_.add(distance + 4, {.event = last_with_value(Kind::input)});
    search_.add(distance + 5, {.event = last_with_value(Kind::emit)});
    search_.add(distance + 6, {.event = last_with_value(Kind::deliver)});

    // Many nodes can have a copy. We take the first to get it, and the last to drop it.
    Number first_gain = end_;
    Number last_loss = 0;
    for (const NodeId node : run_.trace().nodes) {
      const States& states = run_.states_of(node, end);
      const Number step = states.last_move(node, value, end);
      if (step == 0) continue;

      if (trace::has_value(states.after(node, step), value)) {
        first_gain = std::min(first_gain, step);
      } else {
        last_loss = std::max(last_loss, step);
      }
      const bool is_involved = std::ranges::contains(about_.nodes, node) ||
                               (witness > 0 && run_.at(witness).node == node);
      if (is_involved) search_.add(distance + 3, {.event = step});
    }
    search_.add(distance + 3, {.event = first_gain});
    search_.add(distance + 2, {.event = last_loss});
  }

  const Run& run_;
  const Mentions& about_;
  Search& search_;
  Number end_;
};

/// Whether the test has waited in vain, rather than seen something wrong.
bool is_stall(const trace::Trace& trace) {
  return trace.is_timeout || (trace.kind == FailureKind::progress && trace.witnesses.empty());
}

}  // namespace

std::vector<Finding> findings_of(const Run& run) {
  if (run.trace().violation.empty() || run.size() == 0) return {};

  Search search(run);
  Sources sources(run, search);
  const bool has_stalled = is_stall(run.trace());

  add_counts(run, search);
  sources.add_witnesses(has_stalled);
  if (has_stalled) {
    add_stall(run, search);
    sources.add_fields(2);
  } else {
    sources.add_fields(1);
    sources.add_nodes();
  }
  sources.add_values();
  add_survey(run, search);
  sources.add_final_states(has_stalled);
  sources.add_remaining_steps();

  // If the check has marked no event, the end of the run may be all that we have.
  constexpr int far = 12;
  const auto is_step = [](const trace::Event& event) { return event.kind <= Kind::input; };
  if (run.trace().witnesses.empty())
    search.add(far, {.event = run.find_last(run.size() + 1, is_step)});
  return search.nearest(max_findings);
}

}  // namespace octet::explain
