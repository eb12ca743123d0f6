#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "graders/harness/calls.h"
#include "graders/stage3-partitioning/quorums/sibling_checker.h"
#include "graders/stage3-partitioning/scenarios.h"
#include "stage3-partitioning/api/solution.h"

namespace octet::store::grader {

using namespace partitioning::grader;

/// History of requests, as observed by clients.
using Calls = grading::Calls<sim::World, Input, Output>;
using ClientCall = Calls::Call;

using Values = std::vector<std::string>;

/// Cluster size and Config parameters for a test.
struct Setup {
  std::size_t nodes = 3;
  std::size_t members = 0;  // nodes that initially own slots, or 0 for all
  std::uint32_t partitions = 1;
  std::uint32_t replicas = 3;
  std::size_t reads = 2;
  std::size_t writes = 2;
  bool sloppy = false;
  Duration request_timeout = 1s;
  Duration retry_interval = 100ms;
  Duration repair_interval = 1s;
  std::size_t max_batch_bytes = Config().max_batch_bytes;
};

inline constexpr Setup one_node = {.nodes = 1, .replicas = 1, .reads = 1, .writes = 1};

std::vector<NodeId> nodes_of_size(std::size_t size);

/// Builds a Config whose map places each partition's replicas on distinct nodes, if there are
/// enough.
Config config_of(const Setup& setup);

std::vector<Slot> slots_of(const SlotMap& map, const std::string& key);
std::vector<NodeId> owners_of(const SlotMap& map, const std::string& key);

/// Returns the request number of an output.
std::uint64_t number_of(const Output& output);
bool is_success(const Output& output);

/// Simulated store with one client application per node, whose responses are all verified by
/// SiblingChecker. When a node crashes, its open requests receive no response and request numbers
/// restart from 1.
class StoreCluster {
 public:
  StoreCluster(World& world, const Setup& setup);
  StoreCluster(const StoreCluster&) = delete;
  StoreCluster& operator=(const StoreCluster&) = delete;

  World& world() const { return world_; }
  const std::vector<NodeId>& nodes() const { return nodes_; }
  const Config& config() const { return config_; }
  const SlotMap& map() const { return config_.initial_map; }
  View view(NodeId node) const { return world_.view<View>(node); }

  /// Return the nodes that do and don't replicate the key according to the initial map.
  std::vector<NodeId> owners(const std::string& key) const { return owners_of(map(), key); }
  std::vector<NodeId> others(const std::string& key) const { return without(nodes_, owners(key)); }

  /// Delivers a map from the operator to these nodes.
  void announce(const SlotMap& map, const std::vector<NodeId>& to);

  /// Returns the time allowed for replicas to converge once faults stop (3f.4).
  Duration repair_bound() const {
    constexpr int intervals_per_replica = 6;
    return intervals_per_replica * map().replicas * config_.repair_interval + request_bound();
  }

  /// Returns the time allowed for a request, which is the timeout plus some slack (3e.6).
  Duration request_bound() const {
    constexpr int spare_intervals = 2;
    return config_.request_timeout + spare_intervals * config_.retry_interval;
  }

  /// Returns the time allowed for slots to move once their old owners have a new map (3e.8).
  Duration move_bound() const {
    constexpr int max_intervals = 100;
    return max_intervals * config_.retry_interval;
  }

  /// How late a response may be in tests that check request_timeout exactly, because a disk write
  /// may precede it (3e.6).
  static constexpr Duration disk_allowance = 20ms;

  // These functions start a request and return an index for call_record() and wait().

  std::size_t get(NodeId node, const std::string& key, Level level = Level::eventual,
                  const std::string& session = {});
  std::size_t put(NodeId node, const std::string& key, const std::string& value,
                  const std::string& context = {}, Level level = Level::eventual,
                  const std::string& session = {});
  std::size_t del(NodeId node, const std::string& key, const std::string& context = {},
                  Level level = Level::eventual, const std::string& session = {});

  const ClientCall& call_record(std::size_t request) const { return calls_[request]; }
  std::size_t requests() const { return calls_.size(); }

  /// Runs until the response arrives, failing the test if that takes longer than request_bound().
  const Output& wait(std::size_t request);

  /// Like wait(), but also requires the request to succeed.
  GetResult expect_got(std::size_t request);
  Stored expect_stored(std::size_t request);

  // Blocking requests, which fail the test unless they succeed.

  GetResult read(NodeId node, const std::string& key, Level level = Level::eventual) {
    return expect_got(get(node, key, level));
  }
  void write(NodeId node, const std::string& key, const std::string& value,
             const std::string& context = {}, Level level = Level::eventual) {
    expect_stored(put(node, key, value, context, level));
  }
  void remove(NodeId node, const std::string& key, const std::string& context = {},
              Level level = Level::eventual) {
    expect_stored(del(node, key, context, level));
  }
  /// Reads the key and replaces the result with `value`, or deletes it if `value` is nullopt.
  void replace(NodeId node, const std::string& key, const std::optional<std::string>& value);

  /// Like wait(), but fails the test on success. Use this when the request can't reach a quorum.
  void expect_failure(std::size_t request);

  /// Runs for request_bound() and fails the test if any request is still open.
  void wait_for_all();

  /// Calls `check` for every completed request. It should describe a violation or return "".
  void check_on_completion(std::string property, std::function<Violation(std::size_t)> check);

  const SiblingChecker& checker() const { return checker_; }

  // These functions add no words to a failure, but tell its explanation where to start.

  Description about_request(std::size_t request) const;
  /// Makes the response the last witness. A read follows the latest write of its key that had been
  /// Stored.
  Violation about_response(std::size_t request) const;
  Violation about_last_response() const { return about_response(last_ended_); }
  /// Refers to the node's copy of the key, in the slots that it serves or else in its hints.
  Description about_copy(NodeId node, const std::string& key) const;
  /// Refers to the node's epoch, and the first slot in which it differs from `map`.
  Description about_slots(NodeId node, const SlotMap& map) const;

 private:
  std::size_t invoke(NodeId node, const Input& input);
  void play_back(NodeId node, const Input& input);
  std::string context_like(const std::string& recorded, const std::string& key) const;
  void on_output(NodeId node, Output output);
  [[noreturn]] void fail_without_success(std::size_t request) const;

  sim::World& world_;
  Config config_;
  std::vector<NodeId> nodes_;
  Calls calls_;
  std::vector<std::uint64_t> ended_in_;  // the step of each request's response, or 0
  std::size_t last_ended_ = 0;
  SiblingChecker checker_;
  std::vector<std::pair<std::string, std::function<Violation(std::size_t)>>> checks_;
};

}  // namespace octet::store::grader
