#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "runtime/model_checker/explore.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft::grader {

/// Number of outcomes of ctx.choose() that the model checker explores. Servers use it to randomize
/// timeouts, which are irrelevant when timers fire in any order, so exploring more would only blow
/// up the state space.
inline constexpr std::size_t max_choices = 1;

/// Returns the term that is `count` elections after the solution's initial term.
Term nth_term(std::uint64_t count);

/// Returns a model of `size` servers that checks Election Safety and State Machine Safety.
model_checker::Model raft_servers(std::size_t size, Config config = {});

/// Like raft_servers(), but bounded for model checking by pruning terms after last_term.
model_checker::Model raft_model(std::size_t size, std::uint64_t last_term, Config config = {});

/// Returns a three-server model for interactive play, with these inputs and message duplication. It
/// also checks that a majority elects each leader and that committed entries are never lost.
model_checker::Model replicating_servers(std::vector<model_checker::GivenInput> inputs,
                                         Config config = {});

/// Invariant: a majority has reached each leader's term, since voters adopt the candidate's term
/// and terms never decrease. We can't see a crashed server's term, so we count it as high enough.
Violation leader_without_quorum(const model_checker::Snapshot& at);

/// Invariant: a majority stores each committed entry. We assume that crashed servers have it on
/// disk.
Violation committed_without_quorum(const model_checker::Snapshot& at);

using Predicate = std::function<bool(const model_checker::Snapshot&)>;

Predicate leads_in(NodeId id, std::uint64_t term);
Predicate campaigns_in(NodeId id, std::uint64_t term);
bool is_follower_in(const model_checker::Snapshot& at, NodeId id, std::uint64_t term);
bool is_leader_in(const model_checker::Snapshot& at, NodeId id, std::uint64_t term);
bool is_candidate_in(const model_checker::Snapshot& at, NodeId id, std::uint64_t term);

/// Whether the server is up and has an entry with this command in its log.
bool has_in_log(const model_checker::Snapshot& at, NodeId id, const std::string& command);

bool is_in_flight_from(const model_checker::Snapshot& at, NodeId sender);

model_checker::GivenInput proposal(NodeId at, const std::string& command);

/// Returns how many commands this server has reported as Committed, across all incarnations.
std::size_t count_committed(const model_checker::Snapshot& at, NodeId id);

/// Rules that a test relies on to reach a goal, which we quote when the goal is unreachable.
namespace rules {
inline const Violation campaign = "a server without a leader starts an election" + cite("4a.6");
inline const Violation vote = "a server adopts the later term of a candidate, and votes for it" +
                              cite("4a.6", "4a.2", "4a.3");
inline const Violation election = "a server without a leader starts an election" + cite("4a.6") +
                                  ", and a majority elects it" + cite("4a.4");
inline const Violation heartbeat = "a leader sends heartbeats to all other servers" + cite("4a.7");
inline const Violation append = "a leader appends every proposal to its log" + cite("4b.8");
inline const Violation repeat =
    "a leader resends lost entries, even if nobody proposes another command" + cite("4b.6");
inline const Violation repair = "a leader resends lost entries" + cite("4b.6") +
                                ", and they replace conflicting ones" + cite("4b.2");
inline const Violation commit =
    "a leader sends its entries, and commits them when a majority has them" + cite("4b.6", "4b.5");
inline const Violation max_bytes =
    "a command longer than max_bytes is sent alone, without even a no-op entry beside it" +
    cite("4b.7");
inline const Violation restart =
    "a server restarts as a follower, with its term and its log" + cite("4c.3");
}  // namespace rules

/// Fails the test, citing `rule`, if the search missed a goal. The counterexample shows the run up
/// to the state from which the search started.
void expect_goals(const model_checker::Model& model, const model_checker::Result& result,
                  const Violation& rule);

/// Runs the model checker. If the search is exhaustive, the test also fails when a goal is never
/// reached, since the invariants would then prove little. A search that stops at max_states may
/// miss goals, because some correct designs have larger state spaces.
void check_model(const model_checker::Model& model, std::uint64_t max_states,
                 const Violation& rule);

}  // namespace octet::raft::grader
