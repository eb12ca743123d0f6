#include "testing/counterexample.h"

#include <algorithm>
#include <utility>

#include "runtime/random.h"
#include "runtime/support/builtin_properties.h"

namespace octet::grading {
namespace {

/// Limits the total number of events that we simulate while shrinking a failing run.
constexpr std::uint64_t shrink_event_budget = 300'000;

std::size_t max_runs(std::uint64_t events) {
  constexpr std::uint64_t fewest = 1;  // to see whether the failure repeats
  constexpr std::uint64_t most = 2'000;
  return static_cast<std::size_t>(std::clamp(shrink_event_budget / (events + 1), fewest, most));
}

/// If a nemesis run took long to fail, tries other seeds to find one that fails the same way
/// sooner. Shrinking alone can't do this, since it can't change choices derived from the seed, such
/// as the cluster size. Returns the shortest failing experiment and its number of events.
std::pair<Experiment, std::uint64_t> shortest_failure(Experiment best, const sim::World& failed) {
  constexpr std::uint64_t short_run = 300;
  std::uint64_t events = failed.events();
  const auto is_injected = [](const sim::Fault& fault) { return fault.number != 0; };
  if (events > best.options.max_events.value_or(events) ||
      std::ranges::none_of(failed.faults(), is_injected))
    return {best, events};

  Random seeds(best.seed, "other runs");
  for (std::uint64_t spent = events; events > short_run && spent < shrink_event_budget / 2;
       spent += events) {
    sim::WorldOptions options = best.options;
    options.max_events = events - 1;
    sim::World world(seeds.next(), options);
    best.play(world);
    if (!world.violation().is_like(failed.violation())) continue;

    best.seed = world.seed();
    events = world.events();
  }
  return {best, events};
}

/// Limits each shrinking run to slightly more than `events`, the length of the failing run. A
/// passing run can be many times longer.
Experiment with_short_runs(Experiment experiment, std::uint64_t events) {
  const std::uint64_t enough = events + events / 4 + 100;
  experiment.options.max_events = std::min(experiment.options.max_events.value_or(enough), enough);
  return experiment;
}

/// Traces the last `max_events` of a run whose length is `events`.
trace::Trace traced_end(Experiment experiment, const sim::Plan& plan, std::uint64_t events,
                        std::uint64_t max_events, std::uint64_t stop_at) {
  experiment.options.trace_after = events - std::min(events, max_events);
  return traced(experiment, plan, events + max_events, stop_at);
}

std::uint64_t count_events(const Experiment& experiment, const sim::Plan& plan) {
  sim::World world(experiment.seed, experiment.options);
  world.apply(plan);
  experiment.play(world);
  return world.events();
}

/// Whether the failure would be wrong under any schedule.
bool can_shrink_steps(const Minimized& smallest, const sim::World& failed) {
  const std::vector<std::string>& rules = failed.playback_rules();
  if (rules.empty() || !smallest.is_repeatable || failed.violation().is_timeout) return false;
  return smallest.failure.property == handler_property ||
         std::ranges::contains(rules, smallest.failure.rule());
}

/// Returns the shortest playback that we can find that fails the same check, or nullopt if only the
/// test's script detects the failure.
std::optional<Counterexample> shrink_steps(const Experiment& experiment, const Minimized& smallest,
                                           const ShrinkOptions& options) {
  const auto fails = [&](const sim::PlaybackResult& run) {
    return run.failure.is_like(smallest.failure);
  };
  const sim::PlaybackResult whole =
      sim::play_back(experiment, sim::record_schedule(experiment, smallest.plan));
  if (!fails(whole)) return std::nullopt;

  const std::uint64_t budget = options.has_slow_events ? 3'000 : shrink_event_budget;
  sim::Schedule steps = sim::shrink_schedule(experiment, whole.steps, fails, budget);
  trace::Trace trace = sim::traced_playback(experiment, steps, options.stop_at);
  if (trace.violation.empty()) return std::nullopt;  // the nodes are not deterministic

  const auto handlers = std::ranges::count_if(trace.events, [](const trace::Event& event) {
    return event.kind <= trace::Event::Kind::input;
  });
  return Counterexample{
      .text = trace.violation,
      .details = "\n" + std::to_string(handlers) +
                 " steps are enough if the other messages are lost and timers are late",
      .trace = std::move(trace),
      .can_shrink_steps = true,
      .steps = std::move(steps)};
}

Counterexample shrink_faults(const FinishedRun& failed, const ShrinkOptions& options) {
  const auto [experiment, events] = shortest_failure(failed.experiment, *failed.world);
  const Minimized smallest =
      minimize(options.has_slow_events ? with_short_runs(experiment, events) : experiment, {},
               max_runs(events));
  if (smallest.failure.empty()) return {.text = failed.violation().text, .is_repeatable = false};

  const Experiment shrunk{experiment.seed, smallest.options, experiment.play};
  const bool has_playback = can_shrink_steps(smallest, *failed.world);
  if (has_playback && options.shrinks_steps) {
    if (auto shortest = shrink_steps(shrunk, smallest, options)) return std::move(*shortest);
  }

  const std::string& sentence = smallest.failure.text;
  return {.text = sentence,
          .details = smallest.report().substr(sentence.size()),
          .trace = traced_end(shrunk, smallest.plan, count_events(shrunk, smallest.plan),
                              max_trace_events, options.stop_at),
          .is_repeatable = smallest.is_repeatable,
          .can_shrink_steps = has_playback};
}

}  // namespace

Counterexample shrink(const FinishedRun& failed, const ShrinkOptions& options) {
  // A livelock runs up to the limit on events, and its last few rounds show what repeats.
  constexpr std::uint64_t livelock_events = 2'000;
  if (failed.is_livelock())
    return final_events(failed.experiment, *failed.world, livelock_events, options.stop_at);

  if (failed.world->events() > shrink_event_budget)
    return final_events(failed.experiment, *failed.world, max_trace_events, options.stop_at);
  return shrink_faults(failed, options);
}

Counterexample final_events(const Experiment& experiment, const sim::World& failed,
                            std::uint64_t max_events, std::uint64_t stop_at) {
  return {.text = failed.failure(),
          .trace = traced_end(experiment, {}, failed.events(), max_events, stop_at),
          .untraced_events = failed.events() - std::min(failed.events(), max_events)};
}

}  // namespace octet::grading
