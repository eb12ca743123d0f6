#include <algorithm>
#include <set>

#include "runtime/minimize/schedule.h"
#include "runtime/sim/director.h"

namespace octet::sim {

/// Collects the steps of a run, starting where a playback would take over.
class Recording final : public Director {
 public:
  explicit Recording(World& world) : world_(world) { world.director_ = this; }

  const Schedule& steps() const { return steps_; }

 private:
  void on_run() override { has_begun_ = true; }

  void on_handler(const Host& host, const NodeEvent& event) override {
    add(host, {.kind = kind_of(event),
               .from = event.from,
               .bytes = Bytes(event.bytes),
               .is_duplicate = event.message != 0 && !arrived_.insert(event.message).second});
  }

  void on_cut_short(std::uint64_t effects) override {
    if (is_recording()) steps_.back().crash_after = effects;
  }

  /// A playback normally completes writes at once, so we mark the steps whose writes are lost.
  std::uint64_t on_crash(const Host& host, std::uint64_t survivors) override {
    const std::uint64_t kept = host.disk.completed() + survivors;
    std::uint64_t issued = host.disk.issued();
    for (std::size_t i = steps_.size(); is_recording() && issued > kept && i-- > 0;) {
      if (steps_[i].node != host.address()) continue;
      issued = writes_before_[i];
      steps_[i].writes_kept = kept - std::min(kept, issued);
    }

    add(host, {.kind = Step::Kind::crash});
    return survivors;
  }

  void on_drift(const Host& host, std::int64_t parts_per_million) override {
    add(host, {.kind = Step::Kind::drift, .amount = parts_per_million});
  }

  void on_jump(const Host& host, Duration by) override {
    add(host, {.kind = Step::Kind::jump, .amount = by.count()});
  }

  static Step::Kind kind_of(const NodeEvent& event) {
    if (event.kind == trace::Event::Kind::deliver) return Step::Kind::deliver;
    if (event.kind == trace::Event::Kind::fire) return Step::Kind::fire;
    return event.kind == trace::Event::Kind::input ? Step::Kind::input : Step::Kind::restart;
  }

  /// We leave out what listeners do, because they will do it again in a playback.
  bool is_recording() const {
    return has_begun_ && !world_.is_in_listener_ && world_.failure().empty();
  }

  void add(const Host& host, Step step) {
    if (!is_recording()) return;
    step.node = host.address();
    step.at = world_.now();
    step.chosen = host.chosen;
    steps_.push_back(std::move(step));
    writes_before_.push_back(host.disk.issued());
  }

  const World& world_;
  bool has_begun_ = false;
  Schedule steps_;
  std::vector<std::uint64_t> writes_before_;  // for each step, the writes that its node had issued
  std::set<std::uint64_t> arrived_;           // message ids
};

Schedule record_schedule(const Experiment& experiment, const Plan& plan) {
  World world(experiment.seed, experiment.options);
  Recording recording(world);
  experiment.play(world.apply(plan));
  return recording.steps();
}

}  // namespace octet::sim
