#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage7-crdt-bft/byzantine/replicas.h"
#include "runtime/text/description.h"
#include "stage7-crdt-bft/api/solution.h"

/// Test cluster shared by HotStuff (7g) and Tendermint (7i).
namespace octet::chain {

using namespace byzantine;
using hotstuff::Config;

/// Stops a message storm after ten times the events of a normal run.
inline const sim::WorldOptions limited = {.max_events = 1'000'000};

/// With a constant latency, a test can inject a fault between two specific protocol steps.
constexpr Duration latency = 10ms;
inline const sim::WorldOptions fixed_latency = {
    .network = {.min_latency = latency, .max_latency = latency}, .max_events = 1'000'000};

/// Protocol under test. Failure messages assume that the part's rule 1 is about ordering and its
/// rule 4 about progress.
struct Part {
  std::string id;
  Replicas<Config>::ReplicaFactory make_replica;
  bool slows_down = false;  // delay messages while commits are stalled; overrides drop()

  Citation rule(int number) const { return {.rules = {id + "." + std::to_string(number)}}; }
};

/// Simulated replicas, with a checker that fails the run on any invalid commit by a correct
/// replica.
class Cluster : public Replicas<Config> {
 public:
  Cluster(World& world, const Part& part, std::size_t size,
          Duration view_timeout = Config().view_timeout);

  /// For three seconds, the first f replicas and their twins talk to disjoint groups of correct
  /// replicas.
  void equivocate();

  /// Submits a new, unique command at replica `at` and returns it.
  std::string submit(NodeId at);
  void submit(NodeId at, const std::string& command);
  void submit_to_all();
  bool has_committed(const std::string& command) const { return heights_.contains(command); }

  /// Runs until all correct replicas have the same log, including every command submitted at a
  /// correct replica.
  void expect_agreement() { expect_agreement(liveness_timeout(), part_.rule(4)); }
  void expect_agreement(Duration within, const Citation& rule);
  /// Submits a command at every replica and expects agreement.
  void expect_progress();
  /// Like expect_progress(), but with many commands in flight.
  void expect_steady_progress();
  /// Partitions the replicas so that neither side is a quorum, and expects no commits.
  void expect_no_commit_without_quorum();

  /// How long a command may take to commit (7g.4, 7i.4).
  Duration liveness_timeout() const {
    constexpr int max_timeouts = 40;
    return max_timeouts * Config().max_view_timeout;
  }

  /// Runs an eclipse attack, in which a replica misses some blocks and can then reach no one but a
  /// forger, over a slow link.
  void eclipse();
  /// Runs `nemesis` after adding a workload and a liveness check.
  void run_nemesis(grading::Nemesis nemesis);

 private:
  struct Submitted {
    NodeId at;
    /// Incarnation of replica `at` at the time, since a restart is allowed to lose the command.
    std::uint64_t incarnation;
  };
  struct Entry {
    std::string command;
    NodeId by;  // first replica to commit the command
  };
  struct Progress {
    std::uint64_t incarnation = 0;
    std::uint64_t last = 0;     // last height committed in this incarnation
    std::uint64_t highest = 0;  // highest height committed in any incarnation
  };

  Description commit(NodeId replica, const hotstuff::Committed& committed);
  Violation check_quorum(NodeId replica, const std::string& command) const;
  Description describe_missing();

  Part part_;
  std::uint64_t commits_ = 0;                  // total over all correct replicas
  std::vector<NodeId> cut_off_;                // replicas exempt from making progress
  std::map<std::string, Duration> submitted_;  // submission time of each command
  std::map<NodeId, Duration> last_sent_;
  std::map<std::string, Submitted> pending_;  // uncommitted commands
  std::vector<Entry> log_;                    // what correct replicas have committed
  std::map<std::string, std::uint64_t> heights_;
  std::map<NodeId, Progress> progress_;
};

/// Has each replica in turn try to stall the protocol by repeating old messages.
void run_stalling_scenarios(const Part& part);

/// A Byzantine leader tries to keep one command out by committing its own blocks quickly, while
/// correct leaders face delays just below `max_delay`, the bound in the rule on progress.
void run_censorship_scenarios(const Part& part, Duration max_delay);

/// Has each replica in turn miss blocks, then crashes another so that a quorum requires the lagging
/// one.
void run_catch_up_scenarios(const Part& part);

}  // namespace octet::chain
