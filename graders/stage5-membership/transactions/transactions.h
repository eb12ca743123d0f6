#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/simulate.h"
#include "runtime/violation.h"
#include "stage5-membership/api/solution.h"

namespace octet::transactions::grader {

using namespace std::chrono_literals;
using grading::simulate;
using sim::World;

/// Allows ten times the events of a normal run, so that a message loop fails quickly.
inline const sim::WorldOptions limited = {.max_events = 100'000};

/// Returns a network in which a round trip can take almost the default `Config::timeout`.
inline sim::WorldOptions slow_network(Duration min_latency) {
  return {.network = {.min_latency = min_latency, .max_latency = 90ms},
          .max_events = limited.max_events};
}

/// Returns a network in which every round trip takes 90% of `timeout`.
inline sim::WorldOptions slowest_network(Duration timeout) {
  const Duration latency = timeout * 45 / 100;
  return {.network = {.min_latency = latency, .max_latency = latency},
          .max_events = limited.max_events};
}

inline constexpr NodeId coordinator = 30;

/// Simulates a coordinator, participants and an application that starts transactions.
///
/// The run fails if two nodes decide differently, or if a participant exposes an aborted write or
/// reverts to an old value.
class Transactions {
 public:
  Transactions(sim::World& world, std::size_t participants, bool three_phase = false,
               Duration timeout = Config().timeout);
  Transactions(const Transactions&) = delete;
  Transactions& operator=(const Transactions&) = delete;

  const std::vector<NodeId>& participants() const { return participants_; }
  std::vector<NodeId> others(NodeId except) const;

  /// Time limit for a transaction once all faults have been repaired (5e.6).
  Duration liveness_bound() const { return 30 * config_.timeout; }

  /// Starts a transaction that sets this key to value_of(number) at these participants (by default,
  /// all), and returns the transaction number.
  std::uint64_t write(const std::string& key, const std::vector<NodeId>& at = {});
  /// Like write(), but conditional on participant `where` having the value `expected`.
  std::uint64_t write_if(const std::string& key, NodeId where, const std::string& expected);
  /// Like write(), but takes arbitrary writes to the key, which can specify their own values.
  std::uint64_t begin(const std::string& key, std::vector<Write> writes);
  static std::string value_of(std::uint64_t transaction);
  /// Leaves a gap before the number of the next transaction.
  void skip_numbers(std::uint64_t count) { last_number_ += count; }

  std::string value(NodeId participant, const std::string& key) const;
  bool is_locked(NodeId participant, const std::string& key) const;
  /// Runs until these participants have locked the key, which implies a yes vote.
  void wait_until_locked(const std::string& key, const std::vector<NodeId>& at);

  /// Runs until all transactions are decided and no live participant holds a lock, ignoring the
  /// participants in `cut_off`.
  void wait_until_decided(const std::vector<NodeId>& cut_off = {});

  /// Returns whether any node has reported a commit or exposed the transaction's value.
  bool is_committed(std::uint64_t transaction) const;

  /// Returns whether the node has reported the outcome or exposed the transaction's value.
  bool has_decided(NodeId node, std::uint64_t transaction) const;

  /// Checks that the transaction committed and that the value is visible at every participant.
  void expect_committed(std::uint64_t transaction, const Description& why) const;
  void expect_aborted(std::uint64_t transaction, const Description& why) const;

  /// Waits for all decisions, and then checks that each commit took effect at every participant and
  /// that no two commits replaced the same expected value.
  void expect_atomic_outcomes();

  /// Requires a new transaction on this key to commit at all participants, and returns the number.
  std::uint64_t expect_progress(const std::string& key);

  /// Returns a nemesis whose transactions often conflict and always include the first participant.
  grading::Nemesis nemesis();

  /// Runs the nemesis with a drawn workload instead of its own. Values can repeat, except at the
  /// first participant, which thereby reveals the last transaction to commit on each key.
  void run_drawn_workload(grading::Nemesis nemesis);

 private:
  struct TransactionInfo {
    std::string key;
    std::vector<Write> writes;
    std::uint64_t incarnation = 0;                     // of the coordinator
    std::map<NodeId, std::size_t> values_before = {};  // length of each value history at Begin
  };
  struct Decision {
    bool committed = false;
    std::vector<NodeId> by;
  };

  /// Inverts value_of(), returning 0 for any other string.
  static std::uint64_t transaction_of(std::string_view value);

  void overlap_two_transactions(const std::string& key, Random& random);

  Violation record_decision(NodeId by, const Decided& decided);
  Violation check_values();
  Violation check_value(NodeId participant, const std::string& key, const std::string& value);
  Violation check_shadow(NodeId participant, const ParticipantView& shadow) const;
  Description unfinished(const std::vector<NodeId>& cut_off) const;

  sim::World& world_;
  Config config_;
  std::vector<NodeId> participants_;
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, TransactionInfo> transactions_;
  std::map<std::uint64_t, Decision> decisions_;
  /// The node and the transaction of each Decided output.
  std::set<std::pair<NodeId, std::uint64_t>> reported_;
  std::map<NodeId, std::uint64_t> checked_at_;  // World::handled() at the previous check
  std::map<NodeId, std::map<std::string, std::vector<std::string>>> value_history_;
  std::set<std::string> drawn_values_;  // values that don't identify their transaction
};

/// "the coordinator" or "participant 4".
Description name(NodeId id);

/// Quotes a key or a value for a failure message, shortening it if necessary.
Description in_quotes(const std::string& text);

}  // namespace octet::transactions::grader
