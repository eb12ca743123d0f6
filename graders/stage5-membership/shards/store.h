#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/calls.h"
#include "graders/stage4-raft/store/kv_history.h"
#include "graders/stage5-membership/shards/ownership_checker.h"

namespace octet::shards::grader {

using Calls = grading::Calls<World, Operation, ClientOutput>;

/// Simulates a sharded store, including the groups, controllers, clients and calling applications.
/// We continuously check that calls finish once and in time, that maps are valid and that shards
/// follow the maps. Until the first transaction, we also check linearizability.
class Store {
 public:
  /// Runs until each group and the controllers have had time to elect a leader.
  explicit Store(World& world, const Layout& layout = {});
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;

  World& world() const { return world_; }
  const Config& config() const { return config_; }
  const OwnershipChecker& ownership() const { return ownership_; }
  /// Returns the map as of the last time that no change was in flight.
  const Map& map() const { return maps_.back(); }

  /// Returns the `nth` key of a shard (see key_in()).
  std::string key(std::uint32_t shard, std::size_t nth = 0) const {
    return key_in(map(), Shard{shard}, nth);
  }

  /// Returns the live, self-declared leader with the highest applied index, or the first server if
  /// there is none.
  NodeId leader_of(const Nodes& servers) const;
  void crash(const Nodes& nodes);
  void restart(const Nodes& nodes);

  /// Starts a call, and returns its index for the functions below.
  std::size_t call(NodeId client, const Operation& operation);
  const Calls& calls() const { return calls_; }
  bool has_ended(std::size_t call) const { return calls_[call].end.has_value(); }
  /// Returns a call's result, or null if the call is pending or timed out.
  const Result* result_of(std::size_t call) const;
  /// Invokes `listener` at the start and at the end of every call.
  void listen(std::function<void(std::size_t call)> listener) { listener_ = std::move(listener); }

  /// Runs until the call succeeds, failing the test after `liveness_bound`. The failure message
  /// uses `why` to explain why the call shouldn't have blocked. If `why` ends with a rule number in
  /// parentheses, we cite that rule instead of the default.
  Result wait_for(std::size_t call, Violation why = "all faults have ended");

  /// Waits for all open calls, accepting a timeout from those whose request_timeout is near.
  void wait_for_all();

  Result execute(NodeId client, const Operation& operation) {
    return wait_for(call(client, operation));
  }
  std::string get(NodeId client, const std::string& key);

  /// Runs until every live server outside `cut_off` holds exactly the shards that its group owns.
  void wait_for_moves(const Nodes& cut_off = {});

  /// Assigns a shard to a group and waits for the move to finish.
  void move(std::uint32_t shard, Group to);

  /// Repairs all faults, waits for pending calls and moves, and reads back every key that was used.
  void finish();

 private:
  void on_output(NodeId client, const ClientOutput& output);
  void end(std::size_t call, const ClientOutput& output);
  void check_result(std::size_t call, const Result& result);
  void check_changes();
  std::string recent_events(const Operation& operation) const;
  std::uint32_t free_lane(NodeId client) const;

  World& world_;
  Config config_;
  OwnershipChecker ownership_;
  Calls calls_;
  std::function<void(std::size_t)> listener_ = [](std::size_t) {};
  std::map<std::uint32_t, std::size_t> lanes_;  // the latest call of each lane in the trace
  std::optional<checker::Recorder> history_ = checker::Recorder();
  std::map<std::size_t, std::size_t> history_index_;  // each call's index in history_
  std::vector<Map> maps_;
  std::vector<std::size_t> changes_;  // map changes whose results are not in `maps_` yet
};

/// Returns the keys in an operation's conditions and steps, in that order.
std::vector<std::string> keys_of(const Operation& operation);

}  // namespace octet::shards::grader
