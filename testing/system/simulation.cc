#include "testing/system/simulation.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "runtime/setup_error.h"
#include "testing/node_lists.h"
#include "testing/system/history.h"

namespace octet::grading {
namespace {

/// One run of a system in the simulator.
class Simulation {
 public:
  Simulation(const SystemDescription& system, const SimulationOptions& options,
             SimulationState& state, sim::World& world)
      : system_(system), options_(options), state_(state), world_(world) {}

  void run() {
    add_nodes();
    add_checks();

    try {
      if (options_.script) {
        options_.script(world_);
      } else {
        run_with_faults();
      }
      await_outcomes();
    } catch (...) {  // this is how a playback ends
      check_histories();
      throw;
    }
    check_histories();
  }

 private:
  /// Hands out a node's inputs.
  struct Source {
    const SystemDescription::Node& node;
    Random random;
    std::size_t given = 0;

    bool has_listed_input() const { return given < node.inputs.size(); }
    bool has_input() const { return has_listed_input() || node.draw_input; }
    Bytes next() { return has_listed_input() ? node.inputs[given++] : node.draw_input(random); }
  };

  struct Client {
    const SystemDescription::Clients& group;
    CallHistory& history;
    std::uint64_t operation = 0;    // of the latest call
    std::uint64_t incarnation = 0;  // in which it began
    bool is_thinking = false;
  };

  void add_nodes() {
    for (const NodeId id : system_.order) {
      const SystemDescription::Node& node = system_.nodes.at(id);
      world_.add(id, node.make);
      sources_.emplace(id, Source{node, Random(world_.seed() ^ mix(id.value), "inputs")});
    }

    for (const SystemDescription::Clients& group : system_.clients) {
      CallHistory& history = histories_.emplace_back(group.specification);
      for (const NodeId id : group.nodes) add_client(id, {group, history});
      world_.sometimes(
          "a call succeeds", [this, &group] { return std::ranges::contains(served_, &group); },
          group.site);
    }

    world_.allow_playback_of_bytes({""}, [this](NodeId id, const Bytes& input) {
      if (!is_waiting(id)) world_.input_bytes(id, input);
    });
  }

  void add_client(NodeId id, Client client) {
    clients_.emplace(id, client);
    world_.treat_as_client(id, [this, id](const Bytes& input, std::uint64_t operation) {
      on_call(id, input, operation);
    });
    world_.listen_to_bytes(id, [this, id](const Bytes& output) { on_result(id, output); });
  }

  void add_checks() {
    for (const SystemDescription::Invariant& invariant : system_.invariants)
      world_.always(
          invariant.name, [this, &invariant] { return invariant.check(now_); }, invariant.site);
    for (const SystemDescription::Condition& goal : system_.goals)
      world_.sometimes(goal.name, [this, &goal] { return goal.is_met(now_); }, goal.site);
  }

  /// Whether the node is a client with a call that can still get a result.
  bool is_waiting(NodeId id) const {
    const auto client = clients_.find(id);
    if (client == clients_.end() || client->second.history.open_call(id) == nullptr) return false;
    return world_.is_up(id) && world_.incarnation(id) == client->second.incarnation;
  }

  void on_call(NodeId id, const Bytes& input, std::uint64_t operation) {
    if (is_waiting(id)) {
      throw SetupError("client " + std::to_string(id.value) +
                       " gets another input before it has emitted the result of its last one");
    }

    Client& client = clients_.at(id);
    client.history.call(id, input);
    client.operation = operation;
    client.incarnation = world_.incarnation(id);
  }

  void on_result(NodeId id, const Bytes& output) {
    Client& client = clients_.at(id);
    if (Violation extra = client.history.complete(id, output, world_.latest_step());
        !extra.empty()) {
      fail("each call has one result", std::move(extra), client.group.site);
      return;
    }

    const Specification& specification = client.group.specification;
    const Outcome outcome = specification.completion(output).outcome;
    world_.end_with_json(client.operation, outcome,
                         world_.trace().empty() ? "" : specification.show_output(output).json);

    if (outcome == Outcome::ok) {
      ++state_.results;
      if (!std::ranges::contains(served_, &client.group)) served_.push_back(&client.group);
    }
    if (state_.checks_early && ++results_ >= next_check_) {
      next_check_ = results_ + results_ / 4;  // each check begins anew
      check_histories();
    }
    think(id);
  }

  /// Schedules the next call of a client that has nothing to do.
  void think(NodeId id) {
    Client& client = clients_.at(id);
    if (!has_workload_ || client.is_thinking || is_waiting(id)) return;

    const auto longest = static_cast<std::uint64_t>(options_.nemesis.timeout.count()) / 2;
    const Duration pause(1 + sources_.at(id).random.below(longest + 1));
    client.is_thinking = true;
    world_.at(world_.now() + pause, [this, id, &client] {
      client.is_thinking = false;
      if (has_workload_) give_input(id);
    });
  }

  void give_input(NodeId id) {
    Source& source = sources_.at(id);
    if (source.has_input() && world_.is_up(id) && !is_waiting(id))
      world_.input_bytes(id, source.next());
  }

  /// Clients call on their own, and only need a push at the beginning or after a crash. For the
  /// other nodes, the nemesis chooses the moment, and often the node.
  void operate(NodeId at, Random& random) {
    for (const auto& [id, client] : clients_) think(id);

    std::vector<NodeId> candidates;
    for (const auto& [id, source] : sources_) {
      if (source.has_input() && !clients_.contains(id)) candidates.push_back(id);
    }
    if (candidates.empty()) return;
    give_input(std::ranges::contains(candidates, at) ? at : one_of(random, candidates));
  }

  Nemesis complete_nemesis() {
    Nemesis nemesis = options_.nemesis;
    for (const auto& [id, client] : clients_) {
      if (!std::ranges::contains(joined(nemesis.nodes, nemesis.clients), id))
        nemesis.clients.push_back(id);
    }
    // If the servers are their own clients, they must not be spared.
    if (nemesis.nodes.empty() && nemesis.clients.size() == system_.nodes.size())
      std::swap(nemesis.nodes, nemesis.clients);

    nemesis.workload.insert(nemesis.workload.begin(),
                            [this](NodeId at, Random& random) { operate(at, random); });

    const auto has_phase = [](const auto& entry) { return entry.second.phase != nullptr; };
    if (!nemesis.phase && std::ranges::any_of(system_.nodes, has_phase)) {
      nemesis.phase = [this](NodeId id) {
        const auto& phase = system_.nodes.at(id).phase;
        return phase ? phase(now_) : 0;
      };
    }
    return nemesis;
  }

  void run_with_faults() {
    has_workload_ = true;
    for (const auto& [id, client] : clients_) think(id);
    run_nemesis(world_, complete_nemesis());

    // The calls that come after the faults reveal what those have destroyed.
    constexpr int calm_timeouts = 4;
    for (const auto& [id, client] : clients_) think(id);
    world_.run_for(calm_timeouts * options_.nemesis.timeout);
    has_workload_ = false;

    for (auto& [id, source] : sources_) {
      while (source.has_listed_input() && world_.is_up(id) && wait([&] { return !is_waiting(id); }))
        give_input(id);
    }
    world_.run_for(calm_timeouts * options_.nemesis.timeout);
  }

  bool wait(const std::function<bool()>& condition) {
    return world_.run_until(condition, recovery_timeout()) && !world_.has_failed();
  }

  Duration recovery_timeout() const {
    return options_.recovery_timeouts * options_.nemesis.timeout;
  }

  void await_outcomes() {
    if (world_.has_failed()) return;

    const std::string deadline =
        " within " + codec::duration_text(recovery_timeout()) + " after the faults";
    for (const auto& [id, client] : clients_) {
      if (!options_.requires_results || wait([&] { return !is_waiting(id); }) ||
          world_.has_failed())
        continue;

      const Shown call = client.group.specification.show_input(*client.history.open_call(id));
      check_histories();  // a wrong result is worse
      fail("every call gets a result",
           "client " + mention(id) + "'s " + call.name + describe_json(call.json) +
               " gets no result" + deadline +
               ". Have it retry or time out, or set .requires_results = false",
           client.group.site);
    }

    for (const SystemDescription::Condition& outcome : system_.outcomes) {
      if (!wait([&] { return outcome.is_met(now_); }))
        fail(outcome.name, "it doesn't happen" + deadline, outcome.site);
    }
  }

  void check_histories() {
    for (std::size_t i = 0; i < histories_.size() && !world_.has_failed(); ++i)
      fail(linearizability_property, histories_[i].check_all(), system_.clients[i].site);
  }

  void fail(std::string property, Violation violation, const std::source_location& site) {
    if (violation.empty()) return;
    violation.location = location_of(site);
    world_.fail(std::move(property), std::move(violation));
  }

  const SystemDescription& system_;
  const SimulationOptions& options_;
  SimulationState& state_;
  sim::World& world_;
  const Moment now_{world_};

  std::map<NodeId, Source> sources_;
  std::map<NodeId, Client> clients_;
  std::deque<CallHistory> histories_;                      // parallel to SystemDescription::clients
  std::vector<const SystemDescription::Clients*> served_;  // those of which a call has succeeded
  bool has_workload_ = false;
  std::uint64_t results_ = 0;
  std::uint64_t next_check_ = 0;
};

}  // namespace

Scenario scenario_of(const SystemDescription& system, const SimulationOptions& options,
                     SimulationState& state) {
  return [&](sim::World& world) {
    if (system.nodes.empty()) throw SetupError("the system has no nodes");
    state.results = 0;
    Simulation(system, options, state, world).run();
  };
}

}  // namespace octet::grading
