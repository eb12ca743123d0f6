#pragma once

#include <any>
#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/json.h"
#include "runtime/codec/shown.h"
#include "runtime/random.h"
#include "runtime/sim/event_queue.h"
#include "runtime/sim/fault.h"
#include "runtime/sim/host.h"
#include "runtime/sim/network.h"
#include "runtime/sim/node_argument.h"
#include "runtime/sim/occurrences.h"
#include "runtime/sim/options.h"
#include "runtime/sim/pending.h"
#include "runtime/sim/recorder.h"
#include "runtime/trace/event.h"
#include "runtime/type_erasure/any_node.h"
#include "runtime/violation.h"

namespace octet::sim {

class Director;

/// No-op that serves as a breakpoint just before the handler `class_name`::`function` runs.
void stop_here(const char* class_name, const char* function);

/// Deterministic simulator that runs nodes in virtual time: the same seed and the same calls always
/// produce the same sequence of events. If a handler throws, the node stops and the run is marked
/// as failed, except that NotWritten propagates to the test. A mistake in a call, such as an
/// unknown id, throws SetupError. Not thread-safe.
///
///     World world(seed, {.network = {.loss = 5_percent}});
///     for (NodeId id : {1, 2, 3}) world.add(id, [=] { return make_node(Raft({...})); });
///     world.isolate(1).run_for(2s).heal().run_for(1s);
///     EXPECT_EQ(world.view<Raft::View>(2).role, leader) << world.failure();
class World {
 public:
  explicit World(std::uint64_t seed, const WorldOptions& options = {});
  /// Fails the running test if the run has failed and nobody has asked for its failure().
  ~World();
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  /// Adds and starts a node, calling `make` to construct it now and on every restart.
  World& add(NodeArgument id, Factory make);

  /// Adds a second node with the identity `id`, which you address as `twin` in calls to this class.
  /// Both nodes receive messages for `id` and send as `id`. If they see different parts of the
  /// network, `id` will appear to equivocate like a Byzantine node (Bano et al. 2020).
  World& add_twin(NodeArgument twin, NodeArgument id, Factory make);

  /// Delivers an input immediately, or on resume if the node is paused. Has no effect if the node
  /// is down or an invariant has been violated. It can be a Protocol::Input or an alternative of
  /// one.
  template <class Input>
  World& input(NodeArgument id, const Input& input) {
    return input_bytes(id, encode_input(id, input));
  }
  World& input_bytes(NodeArgument id, Bytes input);
  World& listen_to_bytes(NodeArgument id, std::function<void(const Bytes& output)> listener);

  /// Calls `listener` with each output as soon as the node releases it. Listeners run outside of
  /// handlers and can therefore call any World method, for example to submit the next input.
  template <class Output>
  World& listen(NodeArgument id, std::function<void(const Output&)> listener) {
    require_outputs(id, typeid(Output), alternatives_of<Output>);
    return listen_to_bytes(id, [listener = std::move(listener)](const Bytes& bytes) {
      Output output;
      decode(bytes, output);
      listener(output);
    });
  }

  /// Like input(), but also starts a client operation, which traces display as `what` (any plain
  /// struct, by default the input). Returns the operation number to pass to end(). An operation
  /// that is left open might or might not have taken effect.
  template <class Input, class What>
  std::uint64_t call(trace::ClientId client, NodeArgument target, const Input& input,
                     const What& what) {
    return call_bytes(client, target, encode_input(target, input),
                      trace_.is_on() ? codec::shown(what) : Shown());
  }
  template <class Input>
  std::uint64_t call(trace::ClientId client, NodeArgument target, const Input& input) {
    return call(client, target, input, input);
  }

  /// Makes each later input of this node a call() by the client with the same number. `on_call`
  /// sees it before the node does.
  World& treat_as_client(NodeArgument id,
                         std::function<void(const Bytes& input, std::uint64_t operation)> on_call);

  /// Records that the client has learned an operation's outcome. Throws std::logic_error unless the
  /// operation is open.
  template <class Result>
  World& end(std::uint64_t operation, trace::Outcome outcome, const Result& result) {
    return end_with_json(operation, outcome, trace_.is_on() ? codec::to_json(result) : "");
  }
  World& end(std::uint64_t operation, trace::Outcome outcome) {
    return end_with_json(operation, outcome, "");
  }
  World& end_with_json(std::uint64_t operation, trace::Outcome outcome, std::string result);

  /// Advances virtual time, stopping early if an invariant is violated. If a handler throws, the
  /// other nodes keep running.
  World& run_for(Duration time);

  /// Runs until `condition` holds. Returns false on timeout or if an invariant is violated first.
  /// If the test fails between a timeout and the next event, its violation counts as a timeout.
  bool run_until(const std::function<bool()>& condition, Duration within);

  /// Has the same effect on a later failure as a timeout of run_until(), for other ways to wait.
  void note_timeout() { has_timed_out_ = true; }

  /// Schedules `action` at an absolute time, measured from the start of the run.
  World& at(Duration time, std::function<void()> action);

  /// Adds an invariant that is checked after every event, input and restart. `holds` returns either
  /// {} or a violation, which terminates the run.
  World& always(std::string property, std::function<Violation()> holds,
                std::source_location site = std::source_location::current());

  /// Adds a situation that the test is meant to reach, which we look for whenever we check the
  /// invariants. A trial fails if none of its runs gets there.
  World& sometimes(std::string situation, std::function<bool()> is_met,
                   std::source_location site = std::source_location::current());

  /// Reports a failure detected by the test itself, such as a missing response. Has no effect if
  /// the run has already failed.
  World& fail(std::string property, Violation what);

  /// The run's first failure, such as a violated property, an exception in a handler or an
  /// unreadable disk. Empty if the run has not failed. It has a witness if a listener or an
  /// invariant detected it.
  const Violation& violation() const {
    is_failure_known_ = has_failed();
    return violation_;
  }
  const Description& failure() const { return violation().text; }
  const std::string& property() const { return violation().property; }
  bool has_failed() const { return !violation_.empty(); }

  /// How many events the trace had when the run failed.
  std::uint64_t failed_after() const { return failed_after_; }

  /// The trace's number for the handler or output that an invariant or a listener is looking at. A
  /// check that can judge this event only later should keep the number as its witness.
  std::uint64_t latest_step() const { return latest_step_; }

  /// Allows a run that breaks one of `rules` to be shrunk step by step (minimize/schedule.h). The
  /// caller's checks of these rules must be valid however messages are lost, delayed or reordered,
  /// and however late timers fire. `give` receives recorded inputs in any order. It passes each
  /// to the node as a test would, or ignores it if it would be illegal at that point.
  template <class Input>
  World& allow_playback(const std::vector<std::string>& rules,
                        std::function<void(NodeId, const Input&)> give) {
    return allow_playback_of_bytes(rules, [give = std::move(give)](NodeId id, const Bytes& bytes) {
      Input input;
      try {
        decode(bytes, input);
      } catch (const DecodeError&) {
        return;  // the input is for another kind of node
      }
      give(id, input);
    });
  }
  World& allow_playback_of_bytes(const std::vector<std::string>& rules,
                                 std::function<void(NodeId, const Bytes&)> give);
  const std::vector<std::string>& playback_rules() const { return playback_rules_; }

  // Crashes and pauses. Redundant calls, such as crashing a node that is down, are ignored.

  World& crash(NodeArgument id);
  /// Makes the node crash after the given number of its next handler's effects, or after all of
  /// them if there are fewer.
  World& crash_after_effects(NodeArgument id, std::size_t effects);
  World& restart(NodeArgument id);
  World& restart_with_empty_disk(NodeArgument id);
  /// Simulates a disk that lost acknowledged writes, by dropping the last `records` records.
  World& restart_without_last(NodeArgument id, std::size_t records);

  /// Defers all events for the node until resume(), while its clock continues to run.
  World& pause(NodeArgument id);
  World& resume(NodeArgument id);

  // Network faults. Messages are lost if their link is cut when they are sent or would arrive.

  World& cut_one_way(NodeArgument from, NodeArgument to);
  World& isolate(NodeArgument id);
  /// Cuts all links between groups, isolating any node that isn't listed.
  World& partition(const std::vector<std::vector<NodeId>>& groups,
                   std::source_location site = std::source_location::current());
  /// Partitions the nodes into two groups that have only the node `over` in common.
  World& bridge(NodeArgument over, std::vector<NodeId> one, std::vector<NodeId> other);
  /// Restores every link and undoes drop(), delay(), duplicate(), corrupt() and redirect().
  World& heal();
  World& drop(Filter filter);
  World& delay(Filter filter, Duration by);
  /// Delivers a second copy of each matching message, with an extra delay of `later`.
  World& duplicate(Filter filter, Duration later = {});
  /// Flips one pseudorandom bit in each matching message.
  World& corrupt(Filter filter);
  /// Delivers matching messages to `to` instead of the intended receiver.
  World& redirect(Filter filter, NodeArgument to);

  /// Cuts all links between this group and the other nodes.
  World& cut_off(const std::vector<NodeId>& group,
                 std::source_location site = std::source_location::current());
  /// Restores all links of these nodes.
  World& reconnect(const std::vector<NodeId>& group);
  World& heal_one_way(NodeArgument from, NodeArgument to);

  // Clocks and disks.

  /// Makes both of the node's clocks run fast by the given rate, or slow if it is negative.
  World& skew_clock(NodeArgument id, std::int64_t parts_per_million);
  /// Steps the wall clock without affecting the monotonic clock.
  World& jump_clock(NodeArgument id, Duration by);
  World& slow_disk(NodeArgument id, Duration latency);

  // Plans.

  /// Schedules the faults in `plan`.
  World& apply(const Plan& plan);

  /// Starts a fault now, for a nemesis that reacts to the run; call revoke() to stop it. To support
  /// shrinking, WorldOptions::injects_only_planned makes this a no-op that returns false unless
  /// apply() was given a fault with the same number.
  bool inject(Fault fault);
  World& revoke(std::uint64_t number);

  /// Returns all faults so far from apply(), inject() and random message loss, duplication and
  /// delay. Applying this plan with the same seed reproduces the run.
  Plan faults() const;

  // For whoever runs a test's scenario (testing/scenario.h).

  /// Ends the run within one event of any failure, which the caller promises to report.
  void supervise() { is_supervised_ = true; }
  /// Looks for the mistakes that only the end of a run reveals, without calling the test's code.
  void finish();

  /// Throws SetupError unless the node exists or WorldOptions::allows unknown ones.
  void require_node(NodeArgument id) const;

  struct Goal {
    std::string name;
    std::function<bool()> is_met;
    std::source_location site;
    bool is_reached = false;
  };
  const std::vector<Goal>& goals() const { return goals_; }

  /// Lists the messages and timers that each node's protocol declares.
  struct EventType {
    List list;
    const std::type_info* type;
    bool is_handled;
  };
  std::vector<EventType> event_types() const;

  /// Where the test has added the invariant that doesn't hold, if that is how the run has failed.
  const std::optional<std::source_location>& failed_invariant() const { return failed_invariant_; }

  // Inspection.

  /// Calls `observer` with every message sent, until the returned handle is destroyed. Unlike a
  /// fault filter, an observer doesn't affect the run and isn't removed by heal().
  [[nodiscard]] Observation observe(MessageObserver observer);

  std::uint64_t seed() const { return seed_; }
  Duration now() const { return now_; }
  std::vector<NodeId> ids() const;
  /// The clients that have called a node.
  std::vector<trace::ClientId> clients() const { return {clients_.begin(), clients_.end()}; }
  bool is_up(NodeArgument id) const { return host(id).is_up(); }
  bool is_cut(NodeId from, NodeId to) const { return network_.is_cut(from, to); }

  /// Returns the view() of a node, which must be up.
  template <class View>
  View view(NodeArgument id) const {
    std::any any = node(id).view();
    View* const view = std::any_cast<View>(&any);
    if (view == nullptr) throw_wrong_view(id, typeid(View));
    return std::move(*view);
  }
  template <class Node>
  auto view(Handle<Node> handle,
            std::source_location site = std::source_location::current()) const {
    return view<ViewOf<Node>>({handle, site});
  }
  const AnyNode& node(NodeArgument id) const {
    const Host& found = host(id);
    if (!found.is_up()) throw_node_is_down(id);
    return *found.node;
  }

  /// How many times the node was started.
  std::uint64_t incarnation(NodeArgument id) const { return host(id).incarnation; }

  /// Number of handler calls, including start(), over all of the node's incarnations. Checks can
  /// use this to skip nodes that haven't changed.
  std::uint64_t handled(NodeArgument id) const { return host(id).handled; }

  /// Whether all of the node's persisted records are durable. If not, its memory can contain
  /// changes that other nodes haven't seen and that a crash could undo.
  bool is_durable(NodeArgument id) const { return host(id).disk.is_idle(); }

  /// Returns the outputs of all of the node's incarnations. Requires WorldOptions::keep_outputs.
  template <class Output>
  std::vector<Output> outputs(NodeArgument id) const {
    require_outputs(id, typeid(Output), alternatives_of<Output>);
    std::vector<Output> decoded;
    for (const Bytes& bytes : host(id).outputs) decode(bytes, decoded.emplace_back());
    return decoded;
  }
  const std::vector<Bytes>& output_bytes(NodeArgument id) const { return host(id).outputs; }
  std::vector<Bytes> durable_records(NodeArgument id) const { return host(id).disk.records(); }

  /// Running totals of events, delivered messages, and events that a node could not decode.
  std::uint64_t events() const { return events_; }
  std::uint64_t delivered() const { return delivered_; }
  std::uint64_t decode_errors() const { return decode_errors_; }

  /// Returns a 64-bit hash of all effects, their times and the nodes' current views, for checking
  /// that two runs are identical. Requires WorldOptions::keep_fingerprint.
  std::uint64_t fingerprint() const;

  const trace::Events& trace() const { return trace_.events(); }
  /// Groups nodes into a single lane in diagrams, without affecting the run.
  void add_group(trace::Group group) { groups_.push_back(std::move(group)); }
  const std::vector<trace::Group>& groups() const { return groups_; }
  /// Adds a line of text to the trace.
  World& note(std::string_view text) {
    trace_.note(text);
    return *this;
  }

 private:
  friend class Playback;
  friend class Recording;

  using Kind = trace::Event::Kind;

  World& add_host(NodeArgument address, NodeId id, Factory make);
  bool has_host(NodeId address) const {
    return recent_host(address) != nullptr || by_address_.contains(address.value);
  }
  Host& host(NodeArgument address) const {
    Host* const recent = recent_host(address);
    return recent != nullptr ? *recent : find_host(address);
  }
  Host* recent_host(NodeId address) const {
    Host* const recent = recent_hosts_[slot_of(address)];
    return recent != nullptr && recent->address() == address ? recent : nullptr;
  }
  static std::size_t slot_of(NodeId address) { return address.value * 0x9e37'79b1U >> 24; }
  Host& find_host(NodeArgument address) const;

  template <class Input>
  Bytes encode_input(NodeArgument id, const Input& input) const {
    if (options_.allows.foreign_types) return encode(input);
    return as_input(id, encode(input), typeid(Input), alternatives_of<Input>);
  }

  // Checks (world_checks.cc).
  void check_properties();
  void check_after_action();
  void check_setup();
  void end_run(std::string property, Violation what);
  void fail_at_handler(std::string property, Violation what);
  void require_outputs(NodeArgument id, const std::type_info& type, TypeList alternatives) const;
  /// Converts an encoded value of `type` to the node's own Protocol::Input.
  Bytes as_input(NodeArgument id, Bytes bytes, const std::type_info& type,
                 TypeList alternatives) const;
  void check_message_type(const Host& sender, const Host& receiver, std::string_view message);
  void refuse_undecodable(const Host& host, const NodeEvent& event);
  [[noreturn]] void throw_node_is_down(NodeArgument id) const;
  [[noreturn]] void throw_wrong_view(NodeArgument id, const std::type_info& wanted) const;

  std::uint64_t call_bytes(trace::ClientId client, NodeArgument target, Bytes input, Shown what);
  void deliver_input(Host& to, const Bytes& input, std::uint64_t cause);

  void begin_running();
  void begin_late_trace();
  void end_livelock(const std::string& evidence);
  void count_immediate_timer();
  void dispatch(Pending&& event);
  void call_listener(const Pending& output);
  void dispatch_to(Host& host, Pending& event);
  void receive(Host& host, const Pending& message);
  void deliver(Host& host, const Pending& message);
  void start(Host& host);

  void handle(Host& host, const NodeEvent& event);
  bool run_handler(Host& host, const NodeEvent& event);
  void stop_after_failure(Host& host, const NodeEvent& event, std::string_view how,
                          std::string_view why);
  void stop_with_unreadable_disk(Host& host);
  void stop(Host& host, std::string property, Violation what);

  void begin(const Fault& fault);
  void end(const Fault& fault);
  void replay(const faults::Replay& fault);

  // Effects.
  void perform(Host& host, AnyEffect&& effect);
  void add_to_fingerprint(const Host& host, const AnyEffect& effect);
  void set_timer(Host& host, AnyEffect&& effect);
  void cancel_timer(Host& host, const AnyEffect& effect);
  void write(Host& host, AnyEffect&& effect);
  void write_batch(Host& host);
  void finish_batch(Host& host);
  void release(Host& host);
  void transmit(Host& host, AnyEffect&& effect);
  void send(const Host& host, AnyEffect&& effect);
  void send_to(NodeId to, const Host& host, Bytes&& message);
  void route(const Host& sender, NodeId to, std::uint64_t id, Bytes&& message);
  void hold_or_lose(const Host& sender, NodeId to, std::uint64_t id, Bytes&& message);
  void crash_host(Host& host);

  std::uint64_t seed_;
  WorldOptions options_;
  Duration now_{};
  EventQueue<Pending> queue_;
  std::vector<std::unique_ptr<Host>> hosts_;
  std::unordered_map<std::uint32_t, Host*> by_address_;
  /// A cache in front of that map, because invariants look up every host after every event.
  mutable std::array<Host*, 256> recent_hosts_ = {};
  /// Sent before time began to pass, to nodes that the test may be about to add.
  std::vector<std::pair<NodeId, Pending>> early_messages_;
  bool has_begun_ = false;
  std::map<NodeId, Violation> unknown_receivers_;  // failures, unless the test adds these nodes
  bool alters_messages_ = false;
  std::multimap<NodeId, NodeId> twins_;  // shared id -> twin addresses
  Network network_;
  Draws timer_draws_;
  Occurrences set_timers_;
  Draws crash_draws_;
  std::map<std::uint64_t, std::function<void()>> actions_;
  std::uint64_t last_action_ = 0;
  std::uint64_t last_message_ = 0;
  std::uint64_t last_operation_ = 0;
  std::map<std::uint64_t, trace::ClientId> open_operations_;
  std::set<trace::ClientId> clients_;
  std::vector<trace::Group> groups_;
  std::uint64_t events_ = 0;
  Duration last_immediate_timer_{};
  std::uint64_t immediate_timers_ = 0;  // that have fired at that instant
  std::uint64_t delivered_ = 0;
  std::uint64_t decode_errors_ = 0;
  std::uint64_t effects_hash_ = 0;  // hash of all effects so far, for fingerprint()
  struct Property {
    std::string name;
    std::function<Violation()> holds;
    std::source_location site;
  };
  std::vector<Property> properties_;
  std::vector<Goal> goals_;
  std::size_t checked_properties_ = 0;  // how many of them have run at least once
  bool has_unchecked_setup_ = false;
  bool is_checking_ = false;
  bool is_supervised_ = false;
  Violation violation_;
  std::optional<std::source_location> failed_invariant_;
  mutable bool is_failure_known_ = false;
  std::uint64_t failed_after_ = 0;
  bool has_timed_out_ = false;       // a wait has timed out, and no event has happened since
  Plan begun_;                       // all faults started so far
  Plan lasting_;                     // faults still active
  std::set<std::uint64_t> planned_;  // fault numbers passed to apply()
  std::vector<std::weak_ptr<const MessageObserver>> observers_;
  bool violated_ = false;           // a property does not hold; the run is over
  std::vector<AnyEffect> effects_;  // produced by the current handler
  Recorder trace_;
  std::uint64_t latest_step_ = 0;  // trace number of the latest handler, or output to a listener
  bool is_in_listener_ = false;
  Director* director_ = nullptr;
  std::vector<std::string> playback_rules_;
  std::vector<std::function<void(NodeId, const Bytes&)>> input_givers_;
};

}  // namespace octet::sim
