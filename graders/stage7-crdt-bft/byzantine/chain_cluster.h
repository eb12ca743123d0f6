#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage7-crdt-bft/byzantine/replicas.h"
#include "runtime/description.h"
#include "stage7-crdt-bft/api/solution.h"

/// Parts 7g and 7i: replicas that agree on a chain of blocks.
namespace octet::chain {

using namespace byzantine;
using hotstuff::Config;

/// Ten times the events of a normal run, so that a run with endless messages ends soon.
inline const sim::WorldOptions limited = {.max_events = 1'000'000};

/// Every message takes equally long. So a test can act between two steps of the protocol.
constexpr Duration latency = 10ms;
inline const sim::WorldOptions fixed_latency = {
    .network = {.min_latency = latency, .max_latency = latency}, .max_events = 1'000'000};

/// A part with such replicas. Its first rule is about their order, and its fourth about progress.
struct Part {
  std::string id;
  Replicas<Config>::ReplicaFactory make_replica;
  bool slows_down = false;  // while a test waits in vain for a commit; overrides drop()
};

/// Replicas in a world, which fails when a correct one commits something wrong.
class Cluster : public Replicas<Config> {
 public:
  Cluster(World& world, const Part& part, std::size_t size,
          Duration view_timeout = Config().view_timeout);

  /// For three seconds, the first f replicas and their twins equivocate to two halves of the
  /// others.
  void equivocate();

  /// The application submits a new command at this replica. Returns the command.
  std::string submit(NodeId at);
  void submit(NodeId at, const std::string& command);
  void submit_to_all();
  bool has_committed(const std::string& command) const { return heights_.contains(command); }

  /// Runs until all correct replicas have committed the same, with the commands that were submitted
  /// at correct replicas.
  void expect_agreement() { expect_agreement(liveness_timeout(), part_.id + ".4"); }
  void expect_agreement(Duration within, std::string_view rule);
  /// Expects that new commands are committed.
  void expect_progress();
  /// Expects the same of many commands that are in flight at the same time.
  void expect_steady_progress();
  /// Splits the replicas so that no 2f + 1 are connected, and expects that nothing is committed.
  void expect_no_commit_without_quorum();
  Duration liveness_timeout() const { return 40 * Config().max_view_timeout; }

  /// A replica misses some blocks. Then it hears only a forger, which answers its questions late.
  void eclipse();
  /// Adds commands and the check of liveness to this nemesis, and runs it.
  void run_nemesis(grading::Nemesis nemesis);

 private:
  struct Submitted {
    NodeId at;
    std::uint64_t incarnation;  // of this replica. A restart may lose the command.
  };
  struct Entry {
    std::string command;
    NodeId by;  // the first replica
  };
  struct Progress {
    std::uint64_t incarnation = 0;
    std::uint64_t last = 0;     // in this incarnation
    std::uint64_t highest = 0;  // in all incarnations
  };

  Description commit(NodeId replica, const hotstuff::Committed& committed);
  Description check_quorum(NodeId replica, const std::string& command) const;
  Description describe_missing();

  Part part_;
  std::uint64_t commits_ = 0;                  // of all correct replicas
  std::vector<NodeId> cut_off_;                // they need not make progress
  std::map<std::string, Duration> submitted_;  // with the time
  std::map<NodeId, Duration> last_sent_;
  std::map<std::string, Submitted> pending_;  // commands that are not committed
  std::vector<Entry> log_;                    // what correct replicas have committed
  std::map<std::string, std::uint64_t> heights_;
  std::map<NodeId, Progress> progress_;
};

/// Each replica in turn repeats messages, and does nothing else.
void run_stalling_scenarios(const Part& part);

/// A Byzantine leader tries to keep one command out by committing its own blocks quickly, while
/// correct leaders face delays just below `max_delay`, the bound in the rule on progress.
void run_censorship_scenarios(const Part& part, Duration max_delay);

/// Each replica in turn misses blocks. Then another one crashes, so the others need it.
void run_catch_up_scenarios(const Part& part);

}  // namespace octet::chain
