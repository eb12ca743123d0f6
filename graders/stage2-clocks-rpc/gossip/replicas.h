#pragma once

#include <map>
#include <string>

#include "runtime/sim/world.h"
#include "stage2-clocks-rpc/api/gossip.h"

namespace octet::gossip::anti_entropy::grader {

/// Processes that keep their data equal by anti-entropy.
class Replicas {
 public:
  /// `pause` is the interval of their configuration.
  Replicas(sim::World& world, std::size_t size, Duration pause = interval);

  NodeId id(std::size_t index) const { return config_.members.at(index); }
  std::size_t size() const { return config_.members.size(); }

  /// Puts a value at one process, which must show it at once.
  void put(NodeId id, const std::string& key, const std::string& value);
  std::map<std::string, std::string> values(NodeId id) const;

  /// How many intervals the processes have to become equal.
  std::int64_t intervals() const;

  /// Runs until all processes show the same data. Fails the run when that takes too long, or when
  /// the data changes later.
  void expect_convergence(const std::string& what);

  /// Checks that every process shows this value.
  void expect_value(const std::string& key, const std::string& value);

  static constexpr Duration interval = std::chrono::milliseconds(100);

 private:
  bool is_converged() const;

  sim::World& world_;
  Config config_;
};

}  // namespace octet::gossip::anti_entropy::grader
