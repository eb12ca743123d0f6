#include "tools/student/quiz/excerpts.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <utility>

#include "runtime/trace/changes.h"

namespace octet::quiz {
namespace {

using nlohmann::json;
using trace::Event;
using Kind = Event::Kind;

constexpr std::size_t max_json_size = 600;
constexpr std::size_t max_effects = 10;
constexpr std::size_t max_earlier = 3;
// How many earlier steps we search for context, which bounds the time that a huge run can take.
constexpr std::size_t max_lookback = 200;

struct History {
  std::vector<Step> steps;
  std::string state;
  std::set<std::uint64_t> complete;  // steps whose effects have all been released
  std::vector<std::uint64_t> open;   // steps whose effects might not all be released yet
  int pending_writes = 0;            // effects are held until these are durable

  void settle() {
    if (pending_writes > 0) return;
    complete.insert(open.begin(), open.end());
    open.clear();
  }
};

/// Whether a JSON value is a lowercase word and thus looks like an enumerator.
bool is_word(const std::string& text) {
  const json value = json::parse(text, nullptr, /*allow_exceptions=*/false);
  const std::string word = value.is_string() ? value.get<std::string>() : "";
  return !word.empty() && word.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == word.npos;
}

/// Whether a message has a flag that is false, such as `granted` or `success`.
bool is_rejection(const Event& message) {
  const json fields = json::parse(message.json, nullptr, /*allow_exceptions=*/false);
  return fields.is_object() && std::count(fields.begin(), fields.end(), json(false)) > 0;
}

class Finder {
 public:
  explicit Finder(const trace::Trace& run) : run_(run) {
    for (std::uint64_t number = 1; number <= run.events.size(); ++number) read(number);
    for (auto& [node, history] : histories_) {
      history.settle();
      for (const Step& step : history.steps) {
        if (acts(step)) acted_on_.insert(at(step.number).name);
      }
    }
  }

  std::vector<Excerpt> excerpts() const {
    std::map<std::string, Excerpt> first;
    for (const auto& [node, history] : histories_) {
      for (std::size_t i = 1; i < history.steps.size(); ++i) {
        const Step& step = history.steps[i];
        if (!history.complete.contains(step.number) || !is_readable(step)) continue;
        const auto past = std::span(history.steps).first(i).last(std::min(i, max_lookback));
        if (repeats(step, past)) continue;  // the earlier, identical step would reveal the answer

        Excerpt excerpt = excerpt_of(step, past);
        if (excerpt.topic == Topic::other && !acts(step)) continue;
        const auto known = first.find(excerpt.situation);
        if (known != first.end() && known->second.step.number < step.number) continue;
        add_earlier(excerpt, past);
        first.insert_or_assign(excerpt.situation, excerpt);
      }
    }

    std::vector<Excerpt> all;
    for (auto& [situation, excerpt] : first) all.push_back(std::move(excerpt));
    return all;
  }

 private:
  const Event& at(std::uint64_t number) const { return run_.events[number - 1]; }

  void read(std::uint64_t number) {
    const Event& event = at(number);
    if (event.is_client_event()) return;
    History& node = histories_[event.node];
    switch (event.kind) {
      case Kind::start:
      case Kind::deliver:
      case Kind::fire:
      case Kind::input:
        if (!node.open.empty() && event.at > at(node.open.back()).at) node.settle();
        node.open.push_back(number);
        node.steps.push_back({number, std::exchange(node.state, event.state)});
        break;
      case Kind::persist:
        ++node.pending_writes;
        [[fallthrough]];
      case Kind::send:
      case Kind::set_timer:
      case Kind::cancel_timer:
      case Kind::emit:
        add_effect(number, node);
        break;
      case Kind::durable:
        --node.pending_writes;
        break;
      case Kind::lose:
        losses_.emplace(event.id, number);
        break;
      case Kind::crash:
      case Kind::fail:
        node.open.clear();
        node.pending_writes = 0;
        node.steps.push_back({number});
        break;
      default:
        break;
    }
  }

  void add_effect(std::uint64_t number, History& node) const {
    const Event& effect = at(number);
    const auto step = std::ranges::lower_bound(node.steps, effect.cause, {}, &Step::number);
    if (step == node.steps.end() || step->number != effect.cause) return;
    step->effects.push_back(number);
    const bool is_reply = effect.kind == Kind::send && effect.peer == at(step->number).peer;
    if (is_reply && is_rejection(effect)) step->rejects = true;
  }

  bool acts(const Step& step) const {
    return !step.effects.empty() || step.before != at(step.number).state;
  }

  bool is_readable(const Step& step) const {
    return step.effects.size() <= max_effects && step.before.size() <= max_json_size &&
           at(step.number).json.size() <= max_json_size;
  }

  /// Returns the old and new values of an enum-like field that the step changes, or an empty
  /// string.
  std::string changed_words(const Step& step) const {
    if (step.before == at(step.number).state) return {};
    std::string words;
    for (const trace::Change& change : trace::changes(step.before, at(step.number).state)) {
      if (is_word(change.before) && is_word(change.after)) words = change.before + change.after;
    }
    return words;
  }

  /// Summarizes a step by the names of its effects, for comparison with other steps.
  std::string reaction(const Step& step) const {
    std::set<std::string> names;
    for (const std::uint64_t number : step.effects) names.insert(at(number).name);
    std::string text = step.rejects ? "no" : "";
    for (const std::string& name : names) text += ' ' + name;
    return text;
  }

  /// Finds the latest step with an event or effect of type `kind` that matches the peer, name and
  /// payload of `event`.
  const Step* last_with(Kind kind, const Event& event, std::span<const Step> past) const {
    const auto fits = [&](std::uint64_t number) {
      const Event& other = at(number);
      return other.kind == kind && other.peer == event.peer && other.name == event.name &&
             other.json == event.json;
    };
    const auto found = std::find_if(past.rbegin(), past.rend(), [&](const Step& step) {
      return fits(step.number) || std::ranges::any_of(step.effects, fits);
    });
    return found == past.rend() ? nullptr : &*found;
  }

  bool repeats(const Step& step, std::span<const Step> past) const {
    const Step* const last = last_with(Kind::deliver, at(step.number), past);
    return last != nullptr && reaction(*last) == reaction(step);
  }

  /// Returns the number of an event before `end` in which a request sent by `step` was lost, or 0.
  std::uint64_t loss_of(const Step& step, std::uint64_t end) const {
    for (const std::uint64_t number : step.effects) {
      if (at(number).kind != Kind::send || at(number).peer == at(step.number).peer) continue;
      const auto loss = losses_.find(at(number).id);
      if (loss != losses_.end() && loss->second < end) return loss->second;
    }
    return 0;
  }

  Excerpt excerpt_of(const Step& step, std::span<const Step> past) const {
    const Event& event = at(step.number);
    const bool is_message = event.kind == Kind::deliver;
    const std::string words = changed_words(step);
    const auto excerpt = [&](Topic topic, std::vector<Step> earlier = {}) {
      const std::string situation = std::to_string(static_cast<int>(topic)) + event.name + words;
      return Excerpt{topic, situation + reaction(step), step, std::move(earlier)};
    };

    if (event.kind == Kind::start) return excerpt(Topic::restart);
    const Step* const origin = last_with(is_message ? Kind::deliver : Kind::set_timer, event, past);
    if (origin != nullptr && event.kind == Kind::fire && acts(step)) {
      if (const auto loss = loss_of(*origin, step.number))
        return excerpt(Topic::loss, {*origin, {loss}});
    }
    if (origin != nullptr && is_message) return excerpt(Topic::duplicate, {*origin});

    if (is_message && (acts(step) ? step.rejects : acted_on_.contains(event.name))) {
      return excerpt(Topic::refusal);
    }
    return excerpt(words.empty() ? Topic::other : Topic::change);
  }

  /// Adds context from the latest steps that changed the node's state and the last one involving
  /// the same peer.
  void add_earlier(Excerpt& excerpt, std::span<const Step> past) const {
    const NodeId peer = at(excerpt.step.number).peer;
    std::vector<Step>& earlier = excerpt.earlier;
    const std::size_t wanted = earlier.size() + max_earlier;
    bool needs_peer = peer != NodeId();

    for (auto step = past.rbegin(); step != past.rend() && earlier.size() < wanted; ++step) {
      const Event& event = at(step->number);
      const auto is_with_peer = [&](std::uint64_t number) { return at(number).peer == peer; };
      const bool has_peer =
          needs_peer && (event.peer == peer || std::ranges::any_of(step->effects, is_with_peer));
      if (has_peer) needs_peer = false;
      const bool matters = has_peer || event.kind == Kind::crash || step->before != event.state;
      if (matters && !std::ranges::contains(earlier, step->number, &Step::number))
        earlier.push_back(*step);
    }

    std::ranges::sort(earlier, {}, &Step::number);
    add_outages(earlier, past);
  }

  /// Ensures that a crash never appears without its restart or vice versa, and that the latest
  /// outage since the first of the `earlier` steps is among them.
  void add_outages(std::vector<Step>& earlier, std::span<const Step> past) const {
    if (earlier.empty()) return;
    const std::uint64_t first = earlier.front().number;
    const auto is_shown = [&](const Step& step) {
      return std::ranges::contains(earlier, step.number, &Step::number);
    };

    bool is_latest = true;
    for (std::size_t end = past.size(); end > 0; --end) {
      const Step& crash = past[end - 1];
      if (at(crash.number).kind != Kind::crash) continue;

      // The next step is the restart, unless that is what the question is about.
      const auto outage = past.subspan(end - 1, end < past.size() ? 2 : 1);
      const bool is_needed =
          (is_latest && crash.number > first) || std::ranges::any_of(outage, is_shown);
      is_latest = false;

      for (const Step& step : outage) {
        if (is_needed && !is_shown(step)) earlier.push_back(step);
      }
    }

    std::ranges::sort(earlier, {}, &Step::number);
  }

  const trace::Trace& run_;
  std::map<NodeId, History> histories_;
  std::map<std::uint64_t, std::uint64_t> losses_;  // message id to loss event number
  std::set<std::string> acted_on_;                 // event names to which some node has reacted
};

}  // namespace

std::vector<Excerpt> find_excerpts(const trace::Trace& run) {
  return Finder(run).excerpts();
}

}  // namespace octet::quiz
