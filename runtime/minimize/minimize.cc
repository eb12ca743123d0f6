#include "runtime/minimize/minimize.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "runtime/minimize/ddmin.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/steps.h"

namespace octet {
namespace {

using sim::Fault;
using sim::Plan;

void shrink_partition(Fault& fault) {
  auto* const partition = std::get_if<sim::faults::Partition>(&fault.what);
  if (partition != nullptr && partition->group.size() > 1) partition->group.pop_back();
}

/// Applies `changed` to the fault's severity parameter, if there is one.
void change_magnitude(Fault& fault, const std::function<std::int64_t(std::int64_t)>& changed) {
  if (auto* const crash = std::get_if<sim::faults::CrashInHandler>(&fault.what)) {
    crash->effects = changed(crash->effects);
  } else if (auto* const drift = std::get_if<sim::faults::ClockDrift>(&fault.what)) {
    drift->parts_per_million = changed(drift->parts_per_million);
  } else if (auto* const jump = std::get_if<sim::faults::ClockJump>(&fault.what)) {
    jump->by = Duration(changed(jump->by.count()));
  } else if (auto* const disk = std::get_if<sim::faults::SlowDisk>(&fault.what)) {
    disk->latency = Duration(changed(disk->latency.count()));
  }
}

/// A nemesis may need a fault that cuts no link, because that changes its later choices. There is
/// no point in telling anyone about it.
Plan with_effect(Plan plan) {
  std::erase_if(plan, [](const Fault& fault) {
    if (const auto* const links = std::get_if<sim::faults::FaultyLinks>(&fault.what))
      return links->from.empty() || links->to.empty();

    const auto* const partition = std::get_if<sim::faults::Partition>(&fault.what);
    if (partition == nullptr) return false;
    return partition->group.empty() || (partition->others && partition->others->empty());
  });
  return plan;
}

class Minimizer {
 public:
  Minimizer(const Experiment& experiment, std::size_t max_runs)
      : experiment_(experiment), options_(experiment.options), max_runs_(max_runs) {
    options_.trace = false;
  }

  Minimized run(const Plan& plan) {
    Minimized result;
    // This first run records the network's random faults so that later runs can script them.
    sim::World world(experiment_.seed, options_);
    world.apply(plan);
    experiment_.play(world);
    if (world.failure().empty()) return result;

    failure_ = world.violation();
    result.plan = world.faults();
    result.faults_before = result.plan.size();

    options_.network.loss = options_.network.duplication = options_.network.long_delay = 0_percent;
    options_.injects_only_planned = true;
    result.is_repeatable = fails(result.plan);
    if (result.is_repeatable) {
      result.plan = as_injected(simplest(without_kinds(std::move(result.plan))));
      result.is_minimal = runs_ < max_runs_;
    }

    result.failure = failure_;
    result.runs = runs_;
    result.options = options_;
    return result;
  }

 private:
  /// Whether `plan` fails the original check, in which case we also save the failure.
  bool fails(const Plan& plan) {
    if (runs_ >= max_runs_) return false;
    ++runs_;

    sim::World world(experiment_.seed, options_);
    world.apply(plan);
    experiment_.play(world);

    if (!world.violation().is_like(failure_)) return false;
    failure_ = world.violation();
    happened_ = world.faults();
    return true;
  }

  /// Replaces the plan's injected faults with those that actually occurred in the smallest run.
  /// Their times and targets can differ from the first run's, because a nemesis reacts to events.
  Plan as_injected(Plan plan) const {
    const auto is_injected = [](const Fault& fault) { return fault.number != 0; };
    std::erase_if(plan, is_injected);
    std::ranges::copy_if(happened_, std::back_inserter(plan), is_injected);
    return plan;
  }

  Plan without_kinds(Plan plan) {
    std::set<std::size_t> kinds;
    for (const Fault& fault : plan) kinds.insert(fault.what.index());
    for (const std::size_t kind : kinds) {
      Plan fewer = plan;
      std::erase_if(fewer, [&](const Fault& fault) { return fault.what.index() == kind; });
      if (fails(fewer)) plan = std::move(fewer);
    }
    return plan;
  }

  /// Alternates between removing faults and simplifying them, since each step can enable the other.
  Plan simplest(Plan plan) {
    for (bool changed = true; changed && runs_ < max_runs_;) {
      const Plan before = plan;
      plan = ddmin<Fault>(std::move(plan), [&](const Plan& some) { return fails(some); });
      for (std::size_t i = 0; i < plan.size(); ++i) simplify(plan, i);
      changed = plan != before;
    }
    return plan;
  }

  void simplify(Plan& plan, std::size_t i) {
    const auto attempt = [&](auto change) {
      Plan simpler = plan;
      change(simpler[i]);
      if (simpler == plan || !fails(simpler)) return false;
      plan = std::move(simpler);
      return true;
    };
    if (plan[i].message() != nullptr || plan[i].number != 0) return;

    // Try rounding the times first, to make the report easier to read.
    constexpr std::array<std::int64_t, 4> grains = {1'000'000'000, 100'000'000, 10'000'000,
                                                    1'000'000};
    for (const std::int64_t grain : grains) {
      if (attempt([&](Fault& fault) { fault.at -= fault.at % Duration(grain); })) break;
    }
    for (const std::int64_t grain : grains) {
      const auto round_up = [&](Fault& fault) {
        if (fault.until > fault.at) fault.until += Duration(grain) - fault.until % Duration(grain);
      };
      if (plan[i].until % Duration(grain) == Duration(0) || attempt(round_up)) break;
    }

    while (attempt(shrink_partition)) {
    }

    for (const std::int64_t grain : grains) {
      // Avoid rounding a small magnitude to 0; we will halve it below instead.
      const auto round = [=](std::int64_t n) { return n / grain == 0 ? n : n - n % grain; };
      if (attempt([&](Fault& fault) { change_magnitude(fault, round); })) break;
    }

    const auto halve = [](std::int64_t n) { return n / 2; };
    while (attempt([&](Fault& fault) { change_magnitude(fault, halve); })) {
    }
  }

  const Experiment& experiment_;
  sim::WorldOptions options_;
  std::size_t max_runs_;
  std::size_t runs_ = 0;
  Violation failure_;  // from the latest failing run
  Plan happened_;      // faults that occurred in that run
};

}  // namespace

Minimized minimize(const Experiment& experiment, const Plan& plan, std::size_t max_runs) {
  return Minimizer(experiment, max_runs).run(plan);
}

trace::Trace trace_of(const sim::World& world) {
  trace::Trace trace{.world = "simulator",
                     .seed = world.seed(),
                     .failed_after = world.failed_after(),
                     .nodes = world.ids(),
                     .clients = world.clients(),
                     .groups = world.groups(),
                     .end = world.now(),
                     .events = world.trace()};

  trace.set_violation(world.violation());
  for (std::uint64_t& witness : trace.witnesses) witness = trace::culprit(trace, witness);
  return trace;
}

trace::Trace traced(const Experiment& experiment, const Plan& plan, std::uint64_t max_events,
                    std::uint64_t stop_at) {
  sim::WorldOptions options = experiment.options;
  options.trace = true;
  options.traces_members = true;
  options.max_events = std::min(options.max_events.value_or(max_events), max_events);
  options.stop_at = stop_at;

  sim::World world(experiment.seed, options);
  world.apply(plan);
  experiment.play(world);

  trace::Trace trace = trace_of(world);
  for (const Fault& fault : with_effect(plan)) trace.plan.push_back(to_string(fault));
  return trace;
}

trace::Trace traced(const Experiment& experiment, const Minimized& smallest,
                    std::uint64_t max_events, std::uint64_t stop_at) {
  return traced({.seed = experiment.seed, .options = smallest.options, .play = experiment.play},
                smallest.plan, max_events, stop_at);
}

std::string Minimized::report() const {
  if (failure.empty()) return "nothing failed";
  if (faults_before == 0) return failure.text;

  std::string text = failure.text + "\n" + count_of(faults_before, "fault") + " happened; ";
  if (!is_repeatable) return text + "with the same faults it does not fail again";

  const Plan shown = with_effect(plan);
  if (shown.empty()) return text + "it fails without any of them";

  const std::string count = std::to_string(shown.size());
  text += shown.size() == 1 ? "this one is enough" : "these " + count + " are enough";
  if (shown.size() > 1 && is_minimal) text += ", and all are needed";
  text += ':';

  constexpr std::size_t max_shown = 8;
  const std::size_t first = shown.size() > max_shown + 1 ? shown.size() - max_shown : 0;
  if (first > 0) text += "\n  - " + count_of(first, "fault") + " that only the trace lists";
  for (std::size_t i = first; i < shown.size(); ++i) text += "\n  - " + to_string(shown[i]);
  return text;
}

}  // namespace octet
