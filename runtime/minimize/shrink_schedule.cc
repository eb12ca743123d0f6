#include <algorithm>
#include <exception>
#include <set>
#include <utility>

#include "runtime/minimize/schedule.h"

namespace octet::sim {
namespace {

/// Makes a delivery take the newest message of its type.
void take_newest(Step& step) {
  if (step.kind == Step::Kind::deliver) step.bytes.resize(1);
}

/// Estimates the effort of a playback, in ordinary steps.
std::uint64_t cost_of(const Schedule& schedule) {
  constexpr std::uint64_t setup = 10;
  constexpr std::uint64_t bytes_per_step = 1'000;
  std::uint64_t cost = setup;
  for (const Step& step : schedule) cost += 1 + step.bytes.size() / bytes_per_step;
  return cost;
}

class ScheduleShrinker {
 public:
  ScheduleShrinker(const Experiment& experiment, Schedule schedule,
                   const std::function<bool(const PlaybackResult&)>& fails, std::uint64_t budget)
      : experiment_(experiment), fails_(fails), budget_(budget), current_(std::move(schedule)) {}

  Schedule run() {
    remove_steps();
    tidy_up();
    return current_;
  }

 private:
  /// Adopts the steps that the candidate's playback takes, provided that it still fails.
  bool attempt(const Schedule& candidate) try {
    spent_ += cost_of(candidate);
    PlaybackResult result = play_back(experiment_, candidate);
    if (!fails_(result)) return false;
    current_ = std::move(result.steps);
    return true;
  } catch (const std::exception&) {
    return false;  // for example, the new run has reached code that is not written yet
  }

  void attempt_without(const std::function<bool(std::size_t)>& is_removed) {
    if (spent_ > budget_) return;
    Schedule rest;
    for (std::size_t i = 0; i < current_.size(); ++i) {
      if (!is_removed(i)) rest.push_back(current_[i]);
    }

    if (rest.size() == current_.size() || attempt(rest)) return;
    std::ranges::for_each(rest, take_newest);
    attempt(rest);
  }

  /// Removes whole nodes and ever smaller chunks, until no step or pair of steps can go.
  void remove_steps() {
    for (std::size_t before = SIZE_MAX; current_.size() < before;) {
      before = current_.size();

      std::set<NodeId> nodes;
      for (const Step& step : current_) nodes.insert(step.node);
      for (const NodeId id : nodes)
        attempt_without([&](std::size_t i) { return current_[i].node == id; });

      for (std::size_t size = current_.size(); size > 0; size /= 2) remove_chunks(size);
      if (current_.size() == before) remove_pairs();
    }
  }

  void remove_chunks(std::size_t size) {
    for (std::size_t end = current_.size(); end > 0; end -= std::min(end, size)) {
      const auto is_in_chunk = [&](std::size_t i) { return i < end && i + size >= end; };
      attempt_without(is_in_chunk);
      if (size == 1) continue;
      attempt_without(
          [&](std::size_t i) { return is_in_chunk(i) && current_[i].kind == Step::Kind::input; });
    }
  }

  /// Some steps can only go together, such as one election at each of two rivals.
  void remove_pairs() {
    for (std::size_t one = 0; one < current_.size() && spent_ < budget_; ++one) {
      for (std::size_t other = one + 1; other < current_.size(); ++other)
        attempt_without([&](std::size_t i) { return i == one || i == other; });
    }
  }

  /// Removes the details that the failure doesn't depend on, which would mislead the reader.
  void tidy_up() {
    const auto attempt_with = [&](void (*simplify)(Step&)) {
      Schedule simpler = current_;
      std::ranges::for_each(simpler, simplify);
      attempt(simpler);
    };
    attempt_with([](Step& step) { step.is_duplicate = false; });
    attempt_with([](Step& step) { step.crash_after.reset(); });
    attempt_with([](Step& step) { step.writes_kept.reset(); });
    attempt_with([](Step& step) { step.at = {}; });
  }

  const Experiment& experiment_;
  const std::function<bool(const PlaybackResult&)>& fails_;
  const std::uint64_t budget_;
  std::uint64_t spent_ = 0;
  Schedule current_;
};

}  // namespace

Schedule shrink_schedule(const Experiment& experiment, Schedule schedule,
                         const std::function<bool(const PlaybackResult&)>& fails,
                         std::uint64_t budget) {
  return ScheduleShrinker(experiment, std::move(schedule), fails, budget).run();
}

}  // namespace octet::sim
