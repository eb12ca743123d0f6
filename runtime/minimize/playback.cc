#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "runtime/minimize/schedule.h"
#include "runtime/sim/director.h"

namespace octet::sim {

/// Takes a world over from the test's script, and drives it by a schedule.
class Playback final : public Director {
 public:
  using MessageIds = std::set<std::uint64_t>;

  /// Plays the schedule in a new world. The `lost` messages are dropped as soon as they are sent.
  Playback(World& world, const Experiment& experiment, const Schedule& schedule,
           MessageIds lost = {})
      : world_(world), schedule_(schedule), lost_(std::move(lost)) {
    world.director_ = this;
    try {
      experiment.play(world);
    } catch (const EndOfScript&) {
      world.director_ = nullptr;
    }
  }

  PlaybackResult result() && { return {std::move(taken_), world_.violation()}; }

  /// Returns the messages that never arrived, other than those that the last step has just sent.
  MessageIds undelivered() const {
    MessageIds ids;
    for (const auto& [link, messages] : sent_) {
      for (const Message& each : messages) {
        if (!each.has_arrived && each.id <= sent_before_step_) ids.insert(each.id);
      }
    }
    return ids;
  }

 private:
  struct EndOfScript {};
  struct Message : Pending {
    Duration sent_at;
    bool has_arrived = false;
  };

  void on_run() override {
    if (std::exchange(has_begun_, true)) throw EndOfScript();  // a listener wants to wait

    world_.heal();
    world_.drop([this](const Envelope&) { return lost_.contains(world_.last_message_); });
    for (const NodeId id : world_.ids()) world_.resume(id);
    settle();

    for (Step step : schedule_) {
      if (!world_.failure().empty()) break;
      sent_before_step_ = world_.last_message_;
      if (!world_.has_host(step.node) || !take(step, world_.host(step.node))) continue;
      taken_.push_back(std::move(step));
      settle();
    }
    throw EndOfScript();
  }

  std::uint64_t on_crash(const Host& host, std::uint64_t survivors) override {
    return has_begun_ ? writes_to_complete(host) : survivors;
  }

  void on_timer(const Host& host, const Bytes& timer, Time earliest) override {
    earliest_[{host.address(), timer}] = earliest;
  }

  /// Returns false if the step is impossible. Otherwise, updates it to what actually happened.
  bool take(Step& step, Host& host) {
    switch (step.kind) {
      case Step::Kind::deliver:
        return host.is_up() && deliver(step, host);
      case Step::Kind::fire:
        return host.is_up() && fire(step, host);
      case Step::Kind::input:
        return host.is_up() && give_input(step, host);
      case Step::Kind::restart:
        if (host.is_up()) return false;
        prepare_handler(step, host);
        world_.restart(step.node);
        return true;
      case Step::Kind::crash:
        if (!host.is_up()) return false;
        wait_until(step.at).crash(step.node);
        return true;
      case Step::Kind::drift:
        wait_until(step.at).skew_clock(step.node, step.amount);
        return true;
      case Step::Kind::jump:
        wait_until(step.at).jump_clock(step.node, Duration(step.amount));
        return true;
    }
    return false;
  }

  bool deliver(Step& step, Host& host) {
    Message* const message = message_for(step);
    if (message == nullptr) return false;

    step.bytes = message->bytes;
    wait_until(message->sent_at + world_.options_.network.min_latency);
    prepare_handler(step, host);
    if (message->has_arrived)
      world_.trace_.duplicate({step.from, step.node, step.bytes}, message->id);
    message->has_arrived = true;
    world_.deliver(host, *message);
    return true;
  }

  /// Prefers a message with the same bytes to one of the same type, and a newer to an older one.
  Message* message_for(const Step& step) {
    std::vector<Message>& messages = sent_[{step.from, step.node}];
    Message* similar = nullptr;
    for (auto each = messages.rbegin(); each != messages.rend(); ++each) {
      if (each->bytes[0] != step.bytes[0] || (each->has_arrived && !step.is_duplicate)) continue;
      if (each->bytes == step.bytes) return &*each;
      if (similar == nullptr) similar = &*each;
    }
    return similar;
  }

  bool fire(Step& step, Host& host) {
    auto timer = host.timers.find(step.bytes);
    if (timer == host.timers.end()) timer = host.timers.lower_bound(step.bytes.substr(0, 1));
    if (timer == host.timers.end() || timer->first[0] != step.bytes[0]) return false;

    step.bytes = host.timers.extract(timer).key();
    wait_until(host.clock.when(earliest_.at({step.node, step.bytes}), world_.now()));
    prepare_handler(step, host);
    world_.handle(host, {.kind = trace::Event::Kind::fire, .bytes = step.bytes});
    return true;
  }

  bool give_input(const Step& step, Host& host) {
    const std::uint64_t handled = host.handled;
    const Duration before = world_.now();
    const std::uint64_t last_write = last_write_of(host);

    prepare_handler(step, host);
    for (const auto& give : world_.input_givers_) give(step.node, step.bytes);
    if (host.handled > handled) return true;

    // The fixtures have declined the input, so the step must not influence the run.
    world_.now_ = before;
    last_writes_[step.node] = last_write;
    host.crash_after_effects.reset();
    return false;
  }

  void prepare_handler(const Step& step, Host& host) {
    wait_until(step.at);
    host.chosen = step.chosen;
    host.crash_after_effects = step.crash_after;
    last_writes_[step.node] =
        step.writes_kept ? host.disk.completed() + *step.writes_kept : UINT64_MAX;
  }

  World& wait_until(Duration time) {
    world_.now_ = std::max(world_.now_, time);
    return world_;
  }

  std::uint64_t last_write_of(const Host& host) {
    return last_writes_.try_emplace(host.address(), UINT64_MAX).first->second;
  }

  std::uint64_t writes_to_complete(const Host& host) {
    return std::min(last_write_of(host), host.disk.issued()) - host.disk.completed();
  }

  /// Carries out the immediate consequences of a step, checking the invariants along the way.
  void settle() {
    do {
      world_.check_properties();
      drain_queue();
    } while (complete_writes());
  }

  /// Runs the listeners and collects the messages. The schedule replaces all other events.
  void drain_queue() {
    while (!world_.queue_.empty() && world_.failure().empty()) {
      Pending event = world_.queue_.take();
      if (event.what == Pending::What::listener) {
        world_.dispatch(std::move(event));
      } else if (event.what == Pending::What::message) {
        collect(std::move(event));
      }
    }
  }

  void collect(Pending message) {
    const NodeId to = message.host->address();
    if (lost_.contains(message.id)) {  // it was sent before we took over
      world_.trace_.loss({message.from, to, {}}, message.id, "the test dropped it");
      return;
    }

    std::vector<Message>& messages = sent_[{message.from, to}];
    const auto place = std::ranges::lower_bound(messages, message.id, {}, &Message::id);
    if (place == messages.end() || place->id != message.id)
      messages.insert(place, {std::move(message), world_.now()});
  }

  bool complete_writes() {
    for (const auto& host : world_.hosts_) {
      if (host->disk.is_idle() || writes_to_complete(*host) == 0) continue;
      host->batch_upto = host->disk.completed() + writes_to_complete(*host);
      world_.finish_batch(*host);
      return true;
    }
    return false;
  }

  World& world_;
  const Schedule& schedule_;
  const MessageIds lost_;
  bool has_begun_ = false;
  Schedule taken_;
  std::map<std::pair<NodeId, NodeId>, std::vector<Message>> sent_;  // by link, oldest first
  std::uint64_t sent_before_step_ = 0;
  std::map<std::pair<NodeId, Bytes>, Time> earliest_;  // when each timer may fire
  std::map<NodeId, std::uint64_t> last_writes_;        // the last write that may become durable
};

namespace {

WorldOptions without_faults(WorldOptions options) {
  options.network = {options.network.min_latency, options.network.max_latency};
  options.injects_only_planned = true;
  options.keep_fingerprint = false;
  return options;
}

}  // namespace

PlaybackResult play_back(const Experiment& experiment, const Schedule& schedule) {
  World world(experiment.seed, without_faults(experiment.options));
  return Playback(world, experiment, schedule).result();
}

trace::Trace traced_playback(const Experiment& experiment, const Schedule& schedule,
                             std::uint64_t stop_at) {
  const WorldOptions options = without_faults(experiment.options);
  World rehearsal(experiment.seed, options);
  const Playback::MessageIds lost = Playback(rehearsal, experiment, schedule).undelivered();

  const auto play = [&](World& world) { const Playback run(world, experiment, schedule, lost); };
  trace::Trace trace = traced({experiment.seed, options, play}, Plan(),
                              options.max_events.value_or(UINT64_MAX), stop_at);
  trace.world = "playback";
  return trace;
}

}  // namespace octet::sim
