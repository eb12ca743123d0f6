#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "graders/stage3-partitioning/rebalancing/shard_history.h"
#include "graders/stage3-partitioning/rebalancing/shard_maps.h"
#include "runtime/violation.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::rebalancing::grader {

inline constexpr const char* one_version_each = "each write must count exactly once";

/// Simulates shard servers together with their operator and clients. Each client routes requests
/// using the latest map that it knows, and retries with the same id after NotOwner or a timeout.
///
/// The run fails if two servers serve the same slot (3b.2), no server holds it (3b.4), a server
/// forgets a map (3b.5), or the clients' history isn't linearizable (3b.1).
class ShardCluster {
 public:
  ShardCluster(sim::World& world, const std::vector<NodeId>& servers, const SlotMap& initial_map,
               Duration retry = std::chrono::milliseconds(100));
  ShardCluster(const ShardCluster&) = delete;
  ShardCluster& operator=(const ShardCluster&) = delete;

  const std::vector<NodeId>& servers() const { return servers_; }
  const SlotMap& initial_map() const { return initial_map_; }
  View view(NodeId server) const { return world_.view<View>(server); }
  bool serves(NodeId server, Slot slot) const;
  bool holds(NodeId server, Slot slot) const;

  /// Returns the time allowed for requests and moves to finish once faults stop (3b.7).
  Duration bound() const {
    constexpr int max_intervals = 40;
    return max_intervals * retry_;
  }

  /// Delivers a map to the given servers (by default, all), except for any that are down.
  void announce(const SlotMap& map, const std::vector<NodeId>& to = {});

  /// Delivers a map to the running servers that lack it. The others must act on it without a
  /// reminder, even after a restart (3b.7).
  void announce_where_missing(const SlotMap& map);

  /// Runs until every running server serves the slots that it owns and holds no others.
  void wait_until_settled(const SlotMap& map);
  /// Describes a slot that hasn't settled yet, or returns "". A leftover copy only wastes space, so
  /// it counts only in the tests that are about 3b.4.
  Description pending_move(const SlotMap& map) const;
  /// Points the explanation to that slot, without any words.
  Description about_pending_move(const SlotMap& map) const {
    return {"", pending_move(map).mentions};
  }
  /// Says that `owner` doesn't serve this slot, and who has it instead.
  Description describe_unserved(NodeId owner, Slot slot) const;

  /// Points the explanation to the response that the test has just waited for.
  Violation about_last_response() const { return responses_.about_latest(); }

  /// Runs until the server starts serving slot 0, or stops if `is_serving` is false.
  void wait_until_serving(NodeId server, bool is_serving = true);

  void announce_and_settle(const SlotMap& map) {
    announce_where_missing(map);
    wait_until_settled(map);
  }

  /// Starts a request from an idle client. Returns an index to pass to is_done() or result().
  std::size_t call(std::uint64_t client, const Operation& operation,
                   std::optional<NodeId> first_server = {});
  bool is_done(std::size_t call) const { return calls_.at(call).result.has_value(); }
  /// Requires is_done(call).
  const Result& result(std::size_t call) const { return *calls_.at(call).result; }
  bool is_idle(std::uint64_t client) const;
  /// Delivers a duplicate of this call to the server, even if the call finished long ago.
  void resend(std::size_t call, NodeId server) {
    send_request(server, {calls_.at(call).id, calls_.at(call).operation});
  }

  Result wait_until_done(std::size_t call);
  Result execute(std::uint64_t client, const Operation& operation) {
    return wait_until_done(call(client, operation));
  }
  std::uint64_t written(std::uint64_t client, const Operation& operation) {
    return std::get<Written>(execute(client, operation)).version;
  }
  Found found(std::uint64_t client, const std::string& key) {
    return std::get<Found>(execute(client, Get{key}));
  }

  /// Sends one request directly to this server and waits for the response. Since this bypasses the
  /// recorded history, don't write keys that are used with call().
  Output ask(NodeId server, RequestId id, const Operation& operation);

  /// Retries a request at this server until it is done.
  Result ask_until_done(NodeId server, RequestId id, const Operation& operation);

  /// Like execute() and ask_until_done(), but fail the test unless the result is `expected`. We
  /// append "(3b.3)" to `why` unless it already cites a rule.
  void expect(std::uint64_t client, const Operation& operation, const Result& expected,
              const Violation& why = one_version_each);
  void expect_at(NodeId server, RequestId id, const Operation& operation, const Result& expected,
                 const Violation& why = one_version_each);

  /// Triggers log compaction by overwriting a key 300 times with small values and `large_values`
  /// times with 100 kB values. Returns the key's final state. Don't use the key with call()
  /// afterward.
  Found force_compaction(NodeId server, const std::string& key, int large_values = 15);

 private:
  struct CallRecord {
    std::uint64_t client = 0;
    RequestId id;
    Operation operation;
    std::uint64_t operation_id = 0;  // identifies this call in the trace
    std::optional<Result> result = {};
  };
  struct Application {
    SlotMap map;
    std::uint64_t last_number = 0;
    std::optional<std::size_t> call = {};  // index of the call in flight, if any
    std::uint64_t asked = 0;               // requests sent, including retries
    std::uint64_t unanswered = 0;          // retries since the last response
  };
  /// Cached summary of a server's view, valid until it handles another event.
  struct Observed {
    std::uint64_t handled = 0;
    std::uint64_t incarnation = 0;
    std::set<Slot> holds = {};
    std::set<Slot> serves = {};
    Epoch epoch{};
    Epoch durable{};  // latest epoch observed while no disk write was pending
  };

  struct Copy {
    NodeId server;
    Slot slot;
  };

  /// Returns a slot that its owner doesn't serve, although the owner is running.
  std::optional<Slot> unserved_slot(const SlotMap& map) const;
  std::optional<Copy> leftover_copy(const SlotMap& map) const;
  Description whereabouts(Slot slot) const;
  Slot slot_of(const Operation& operation) const;
  void expect_result(const Operation& operation, const Result& result, const Result& expected,
                     const Violation& why) const;
  Observed& observe(NodeId server);
  Violation check_map_epochs();
  Violation check_single_owner();
  Violation check_dropped_slots();
  void send_request(NodeId server, const Request& request);
  void play_back(NodeId server, const Input& input);
  void retry_request(std::uint64_t client);
  void schedule_retry(std::uint64_t client, Duration time);
  void on_output(NodeId server, const Output& output);
  void end(std::size_t call, const Result& result);
  NodeId owner(std::uint64_t client, const Operation& operation);
  Application& application(std::uint64_t client);

  sim::World& world_;
  std::vector<NodeId> servers_;
  SlotMap initial_map_;
  Duration retry_;
  ShardHistory history_;
  ResponseLog responses_{world_};
  std::vector<CallRecord> calls_;
  std::map<std::uint64_t, Application> applications_;
  std::map<std::pair<NodeId, RequestId>, std::uint64_t> unanswered_;
  /// Responses to the requests sent by ask().
  std::map<std::pair<NodeId, RequestId>, std::optional<Output>> direct_replies_;
  std::map<NodeId, Observed> known_;
  std::map<Slot, NodeId> dropped_;                 // slot -> the server that has just deleted it
  std::map<RequestId, std::size_t> played_calls_;  // by the id that they had when recorded
  std::uint64_t filler_writes_ = 0;
  bool checks_deletion_ = grading::is_claimed("3b.4");
};

}  // namespace octet::rebalancing::grader
