#include "graders/harness/world/report/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "graders/harness/world/report/final_states.h"
#include "graders/harness/world/report/leads.h"
#include "graders/harness/world/report/narrator.h"
#include "graders/harness/world/report/reason.h"
#include "graders/harness/world/report/stall_story.h"
#include "runtime/contains.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/clues.h"
#include "runtime/trace/idle.h"
#include "runtime/trace/summary.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

using EventKind = trace::Event::Kind;

constexpr int max_compared = 300;  // limit on states compared, since parsing them is slow

class Story {
 public:
  Story(const trace::Trace& trace, bool is_timeout) : trace_(trace), narrator_(trace) {
    for (const Description text = describe_json(trace.violation);
         const std::string& value : text.mentions.values) {
      if (!value.empty()) values_.push_back(quote(value));
    }
    if (is_timeout) return;
    witness_ = trace.witnesses.empty() ? trace::culprit(trace, 0) : trace.witnesses.back();
    if (witness_ > 0)
      culprit_ = at(witness_).kind <= EventKind::input ? witness_ : at(witness_).cause;
  }

  /// Adds the events leading up to the violation. For a timeout, we omit those that change nothing.
  void add_summary(bool is_timeout) {
    std::map<std::uint64_t, std::string> clues = trace::clues(trace_);
    for (const auto& each : trace::summary_events(trace_, trace::LinkChanges::folded)) {
      const Reason reason = general_reason(each.number, is_timeout);
      if (!is_timeout || reason != traffic || !is_idle(each.number)) nominate(each.number, reason);
    }
    for (const auto& [number, quoted] : clues) nominate(number, is_idle(number) ? nearby : clue);

    nominate_changes();
    nominate_recoveries();
    if (culprit_ > 0) {
      nominate_inputs();
      nominate_culprit();
    }

    std::map<std::uint64_t, std::string> remarks;
    for (const Lead& lead : leads(is_timeout)) {
      // A shrunk run has few steps, and those that we have already chosen matter more.
      nominate(lead.event, is_shrunk() ? fault : origin);
      remarks[lead.event] = lead.remark;
    }
    if (!trace_.witnesses.empty()) remarks[witness_] = " (the violation)";

    for (const auto& [number, reason] : reasons_) {
      if (is_implied(number)) continue;
      add(number, reason,
          narrator_.narrate(number, {.quoted = clues[number],
                                     .remark = remarks[number],
                                     .is_detailed = number == culprit_}));
    }
  }

  void add_message_faults(const sim::Plan& plan) {
    int rank = fault;
    for (auto each = plan.rbegin(); each != plan.rend() && rank < traffic; ++each) {
      if (each->message() == nullptr) continue;
      const auto after = std::ranges::upper_bound(trace_.events, each->at, {}, &trace::Event::at);
      lines_.emplace(after - trace_.events.begin(),
                     StoryLine{rank, when(each->at), to_string(*each)});
      rank += rank_step;
    }
  }

  void add_stall(const StallStory& stall) {
    for (const Lead& timer : stall.postponed_timers) add_lead(timer.event, timer, fault);
    for (const Lead& timer : stall.other_timers) add_lead(timer.event, timer, named_state);
    for (const Lead& lead : stall.leads) {
      const bool is_first_start =
          at(lead.event).kind == EventKind::start && !is_restart(lead.event);
      if (!is_first_start) add_lead(lead.event, lead, origin);
    }
    for (const Lead& lead : history_of_value(trace_)) add_lead(lead.event, lead, decisive);

    if (!stall.routine.sentence.empty())
      lines_.emplace(at_end, StoryLine{decisive, "", stall.routine.sentence});
    for (const Lead& step : stall.routine.round) add_lead(at_end, step, origin);
    for (const NodeId node : stall.without_timers)
      lines_.emplace(at_end, StoryLine{fault, "", "node " + mention(node) + " has no timer"});
  }

  void add_final_states() {
    for (StoryLine& line : final_states(trace_)) lines_.emplace(at_end, std::move(line));
  }

  std::vector<StoryLine> lines() const {
    std::vector<StoryLine> all;
    for (const auto& [number, line] : lines_) all.push_back(line);
    return all;
  }

 private:
  static constexpr std::uint64_t at_end = UINT64_MAX;

  const trace::Event& at(std::uint64_t number) const { return trace_.events[number - 1]; }

  /// Shows an event at `position`, replacing any other line about it.
  void add_lead(std::uint64_t position, const Lead& lead, Reason reason) {
    const std::string text =
        narrator_.narrate(lead.event, {.remark = lead.remark, .shows_sends = true});
    lines_.erase(lead.event);
    lines_.emplace(position, StoryLine{reason, when(at(lead.event).at), text});
  }

  bool is_shrunk() const { return trace_.world == "playback" || trace_.world == "search"; }

  bool is_restart(std::uint64_t number) const {
    return at(number).kind == EventKind::start && narrator_.state_before(number) != nullptr;
  }

  /// Whether the event is obvious, or another line already reports it.
  bool is_implied(std::uint64_t number) const {
    const trace::Event& event = at(number);
    if (number == witness_ && trace_.world != "search") return false;
    if (event.kind == EventKind::emit)
      return event.cause == culprit_ && number > witness_ && witness_ != culprit_;
    if (event.kind == EventKind::start) return !is_restart(number) && event.text.empty();
    if (event.kind == EventKind::lose)
      return event.cause > 0 && (trace_.world == "playback" || reasons_.contains(event.cause));
    return event.kind == EventKind::restart || event.kind == EventKind::fail;
  }

  bool is_quoted(const trace::Event& event) const {
    return std::ranges::any_of(trace_.violation.mentions.values, [&](const std::string& value) {
      return event.json.find(quote(value)) != std::string::npos;
    });
  }

  bool is_named(NodeId node) const {
    const std::vector<NodeId>& named = trace_.violation.mentions.nodes;
    return named.empty() || contains(named, node);
  }

  bool is_idle(std::uint64_t number) const {
    return at(number).kind == EventKind::lose ||
           (changes_nothing(at(number), narrator_.state_before(number)) &&
            !narrator_.has_effect(number, EventKind::persist));
  }

  std::vector<Lead> leads(bool is_timeout) const {
    if (is_timeout) return leads_for_deadline(trace_);
    if (culprit_ == 0) return {};
    if (trace_.kind == FailureKind::crash && !is_shrunk())
      return messages_before_crash(trace_, culprit_);
    if (is_shrunk()) return abandoned_request(trace_, culprit_);

    const bool is_on_timer = !trace_.witnesses.empty() && at(witness_).kind == EventKind::fire;
    return is_on_timer ? history_of_timer(trace_, witness_) : history_of_subject(trace_, witness_);
  }

  /// Makes the event a candidate, keeping the best of its reasons.
  void nominate(std::uint64_t number, Reason reason) {
    if (number == 0) return;
    Reason& best = reasons_.try_emplace(number, reason).first->second;
    best = std::min(best, reason);
  }

  Reason general_reason(std::uint64_t number, bool is_timeout) const {
    const trace::Event& event = at(number);
    if (event.kind >= EventKind::undecodable || is_restart(number)) return fault;
    if (!event.printed.empty()) return clue;

    // A duplicate or an input that has survived shrinking is necessary for the failure.
    if (is_shrunk() && narrator_.original_of(number) > 0) return fault;
    if (event.kind == EventKind::input) return is_shrunk() ? clue : application;
    if (event.kind == EventKind::emit)
      return event.cause == culprit_ && is_quoted(event) ? clue : application;
    if (event.kind == EventKind::fire && is_shrunk() && culprit_ > 0 &&
        event.node == at(culprit_).node)
      return clue;

    const bool matters = is_shrunk() || !is_idle(number);
    return is_named(event.node) && !is_timeout && matters ? nearby : traffic;
  }

  std::set<std::string> fields_changed_by(std::uint64_t step) const {
    std::set<std::string> fields;
    const std::string* const before = narrator_.state_before(step);
    if (before == nullptr || *before == at(step).state) return fields;
    for (const trace::Change& each : trace::changes(*before, at(step).state))
      fields.insert(each.field);
    return fields;
  }

  /// Finds the node's last step that set a field which `step` overwrites. If `step` changes no
  /// field, we take the last message of the same type instead, such as another reply of a quorum.
  std::uint64_t predecessor_of(std::uint64_t step) const {
    const std::set<std::string> fields = fields_changed_by(step);
    const auto is_overwritten = [&](const std::string& field) { return fields.contains(field); };
    for (std::uint64_t number = step - 1; number > 0 && step - number < max_compared; --number) {
      const trace::Event& event = at(number);
      if (event.node != at(step).node) continue;
      const bool is_predecessor =
          fields.empty() ? event.kind == EventKind::deliver && event.name == at(step).name
                         : std::ranges::any_of(fields_changed_by(number), is_overwritten);
      if (is_predecessor) return number;
    }
    return 0;
  }

  void nominate_culprit() {
    const std::uint64_t sender = sending_step(trace_, culprit_);
    // A node that merely passes a response on, as a client does, is seldom the one to blame.
    const bool is_relayed = sender > 0 && narrator_.changes_of(culprit_).empty() &&
                            !narrator_.changes_of(sender).empty() && !is_idle(culprit_);

    if (trace_.world != "search") {
      for (const std::uint64_t witness : trace_.witnesses) nominate(witness, decisive);
    }
    nominate(witness_, decisive);
    nominate(culprit_, is_relayed ? traffic : decisive);
    nominate(narrator_.original_of(culprit_), fault);
    nominate(predecessor_of(culprit_), is_shrunk() ? origin : clue);
    if (is_relayed) {
      nominate(sender, origin);
    } else if (sender > 0) {
      nominate(sender, is_idle(sender) ? nearby : clue);
    }
  }

  /// Nominates the inputs that share the most and rarest values with the failure, such as a write
  /// that was lost. A value that every input has, such as the only key, singles out none of them.
  void nominate_inputs() {
    constexpr int max_inputs = 2;
    std::vector<std::uint64_t> inputs;
    for (std::uint64_t number = 1; number < culprit_; ++number) {
      if (at(number).kind == EventKind::input) inputs.push_back(number);
    }

    std::map<std::uint64_t, double, std::greater<>> scores;
    for (const std::string& value : values_) {
      std::vector<std::uint64_t> with = inputs;
      std::erase_if(with, [&](auto each) { return at(each).json.find(value) == value.npos; });
      if (with.size() == inputs.size() && inputs.size() > max_inputs) continue;
      for (const std::uint64_t each : with) scores[each] += 1 / static_cast<double>(with.size());
    }

    for (int i = 0; i < max_inputs && !scores.empty(); ++i) {
      const auto best = std::ranges::max_element(scores, {}, [](auto each) { return each.second; });
      nominate(scores.extract(best).key(), origin);
    }
  }

  /// Whether a state change involves a value in the failure, or the entry for a node in it.
  bool concerns_failure(const std::string& changes) const {
    const auto has = [&](const std::string& text) { return changes.find(text) != text.npos; };
    return std::ranges::any_of(values_, has) ||
           std::ranges::any_of(trace_.violation.mentions.nodes, [&](NodeId node) {
             return has("." + mention(node) + ".") || has("." + mention(node) + " ");
           });
  }

  /// Nominates changes that often explain a much later violation: the last ones to the state that
  /// the failure is about, and the last role changes of each node involved.
  void nominate_changes() {
    constexpr int max_of_a_node = 2;
    std::map<NodeId, int> concerning;
    std::map<NodeId, int> notable;
    int compared = 0;
    int losses = 0;

    for (std::uint64_t number = trace_.events.size(); number > 0; --number) {
      const trace::Event& event = at(number);
      const std::string* const before = narrator_.state_before(number);
      if (before == nullptr || *before == event.state) continue;
      if (++compared > max_compared) return;

      const auto disappears = [&](const std::string& value) {
        return before->find(value) != value.npos && event.state.find(value) == value.npos;
      };
      if (std::ranges::any_of(values_, disappears) && losses++ == 0) nominate(number, fault);

      if (!is_named(event.node)) continue;
      if (concerns_failure(narrator_.changes_of(number))) {
        if (number != culprit_ && concerning[event.node]++ < max_of_a_node)
          nominate(number, named_state);
      } else if (!trace::notable_change(*before, event.state).empty()) {
        // In a short run, the failure usually names another node because of its latest role.
        const int later = notable[event.node]++;
        const bool explains = later == 0 && trace_.world == "search" && number != culprit_;
        if (later < max_of_a_node) nominate(number, explains ? named_state : clue);
      }
    }
  }

  /// Nominates each node's last restart. If the failure names that node, the records that it wrote
  /// last show whether it persisted the wrong thing or recovered incorrectly.
  void nominate_recoveries() {
    constexpr int max_records = 2;
    std::map<NodeId, int> wanted;  // how many more records to show for each restarted node
    for (std::uint64_t number = trace_.events.size(); number > 0; --number) {
      const trace::Event& event = at(number);
      if (is_restart(number) && wanted.try_emplace(event.node, max_records).second)
        nominate(number, fault);
      if (event.kind == EventKind::persist && is_named(event.node) && wanted.contains(event.node) &&
          wanted[event.node]-- > 0)
        nominate(number, culprit_ > 0 && is_restart(culprit_) ? named_state : nearby);
    }
  }

  void add(std::uint64_t number, Reason reason, const std::string& text) {
    // In a long run, the events that share a value with the failure are our only reliable guide.
    const bool is_essential = reason == decisive || (reason == origin && !is_shrunk());
    const int rank = reason + (is_essential ? 0 : rank_step * counts_[reason]++);
    const std::string time = predates_trace(number) ? "earlier" : when(at(number).at);
    lines_.emplace(number, StoryLine{rank, time, text});
  }

  /// A trace that begins late opens with a note, followed by the faults that are still in effect.
  bool predates_trace(std::uint64_t number) const {
    const trace::Event& first = trace_.events.front();
    const bool begins_late = first.kind == EventKind::note && first.at > Duration();
    return begins_late && at(number).at == first.at &&
           contains(std::array{EventKind::crash, EventKind::pause, EventKind::cut},
                    at(number).kind);
  }

  std::string when(Duration time) const {
    const double seconds = std::chrono::duration<double>(time).count();
    return trace_.world == "search" ? fmt::format("step {:.0f}", seconds)
                                    : fmt::format("{:.3f} s", seconds);
  }

  const trace::Trace& trace_;
  const Narrator narrator_;
  std::vector<std::string> values_;  // that the failure shows, with their quotation marks
  std::map<std::uint64_t, Reason, std::greater<>> reasons_;
  std::multimap<std::uint64_t, StoryLine> lines_;  // by the number of the event
  std::map<Reason, int> counts_;
  std::uint64_t witness_ = 0;  // the event that shows the violation, our best guess, or 0
  std::uint64_t culprit_ = 0;  // the handler that it belongs to, or 0
};

}  // namespace

std::vector<StoryLine> story_of(const trace::Trace& trace, const sim::Plan& plan, bool is_timeout) {
  Story story(trace, is_timeout);
  story.add_summary(is_timeout);
  if (is_timeout) story.add_stall(stall_story_of(trace));
  story.add_message_faults(plan);
  story.add_final_states();
  return story.lines();
}

}  // namespace octet::grading
