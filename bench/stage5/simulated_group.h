#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "bench/stage5/table.h"
#include "runtime/random.h"
#include "runtime/sim/world.h"
#include "stage5-membership/api/solution.h"

namespace octet::bench {

/// A group of the solution's members in the simulator. Messages take 1 to 10 ms, and a period takes
/// a second. Throws std::runtime_error when the members do not work, and Interrupted.
class SimulatedGroup {
 public:
  /// Starts the members. Returns when they know each other, and this is not gossiped any more.
  explicit SimulatedGroup(std::uint32_t size);

  /// How many messages a member sends in a second.
  double load(std::uint32_t periods);

  /// Crashes several members at once, and returns when all others know it.
  std::vector<Detection> crash(std::uint32_t count);

  /// Restarts all members that have crashed. Returns when that is not gossiped any more.
  void restart();

  /// How often a live member is suspected, and how often it has failed for somebody, in an hour.
  struct FalsePositives {
    double suspicions = 0;
    double failures = 0;
  };
  /// Counts them while the network loses this share of all messages.
  FalsePositives run_with_loss(double share, std::uint32_t periods);

 private:
  void bootstrap();
  void settle();
  void run(std::uint32_t periods);
  void on_output(NodeId by, const membership::Changed& change);
  bool all_crashes_detected() const;
  std::uint64_t refutations() const;

  /// What the others have reported about a member.
  struct Reports {
    Duration suspected{};  // when somebody did so first
    Duration failed{};
    Duration disseminated{};     // when the last one reported its failure
    std::set<NodeId> reporters;  // for whom it has failed
  };

  std::uint32_t size_;
  Random random_{1, "lost messages"};
  double loss_rate_ = 0;   // the share of messages
  bool is_muted_ = false;  // nobody hears the first member
  std::uint64_t messages_ = 0;
  std::uint64_t failures_ = 0;
  std::map<NodeId, Reports> reported_;
  std::set<NodeId> crashed_;
  sim::World world_;
};

}  // namespace octet::bench
