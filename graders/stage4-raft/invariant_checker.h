#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>

#include "graders/stage4-raft/cluster.h"
#include "graders/stage4-raft/watched_node.h"

namespace octet::raft::grader {

using Step = StepOf<View>;

/// Opt-in rules, each of which is checked by a dedicated test. Most can be broken by a Raft that is
/// nevertheless safe and live, and such a mistake shouldn't cost points in other tests.
enum class ExtraRule : std::uint8_t {
  terms_of_replies,   // 4a.2
  lasting_votes,      // 4a.3; checked only if the View reports voted_for
  every_vote_counts,  // 4a.4
  election_timer,     // 4a.6
  heartbeats,         // 4a.6, 4a.7
  commits_own_term,   // 4b.5; applies even to an entry that all servers have
  refused_proposals,  // 4b.8
  crash_points,       // 4c.1, by simulating hypothetical crashes (slow)
  durable_votes,      // 4c.1, 4c.3; checked only if the View reports voted_for
  refused_reads,      // 4e.5
  pre_vote,           // 4f.2, 4f.3
  transfer,           // 4g.1, 4g.2
};
using ExtraRules = std::set<ExtraRule>;

/// Cluster that passes every step of every server to an InvariantChecker.
class CheckedCluster : public Cluster {
 public:
  CheckedCluster(World& world, std::size_t size, const Config& config = {},
                 const ExtraRules& extra = {});
};

/// Checks rules that a single step can violate, in order to catch a bug long before two servers
/// disagree. Because students design their own messages, we never decode a message, but infer its
/// purpose from the sender's state and the event being handled. The bookkeeping is in
/// invariant_checker.cc and the checks are in the files *invariants.cc.
class InvariantChecker {
 public:
  InvariantChecker(World& world, Config config, ExtraRules extra)
      : world_(world), config_(std::move(config)), extra_(std::move(extra)) {}

  void observe(const Step& step);

  /// Must be called after each event, and returns the first violation or "".
  Violation check_after_event();

 private:
  struct State {
    Role role = Role::follower;
    Term term{};
    std::optional<NodeId> vote = {};
    std::pair<Term, std::size_t> end = {};  // the log's last term and length
    bool operator==(const State&) const = default;
  };

  struct Timestamp {
    std::uint64_t step = 0;  // global step counter
    Time time = {};
    auto operator<=>(const Timestamp&) const = default;
  };

  /// What we have inferred about the messages that share a sender, receiver and contents.
  struct Message {
    State sender;  // sender's state when sending the first copy
    NodeId to;
    Timestamp sent = {};               // when the latest copy was sent
    Timestamp answers = {};            // when `to` sent the newest message that the sender had seen
    bool is_request = false;           // sent by a leader, other than as a reply
    bool is_reply = false;             // sole message of a step, sent back to the requester
    bool is_vote_request = false;      // sent at the start of an election
    bool is_pre_vote = false;          // broadcast by a follower on a timer
    bool may_be_granted = false;       // a pre-vote that the receiver was allowed to grant (4f.2)
    const Message* request = nullptr;  // message that triggered the latest copy
    const Message* grants = nullptr;   // vote or pre-vote request that this grants
  };

  /// State that a server has revealed to peers and therefore has to recover after a crash.
  struct HardState {
    Term term{};
    std::optional<NodeId> vote = {};
    std::size_t entries = 0;

    // The trace's events in which the server revealed each of them.
    std::uint64_t term_event = 0;
    std::uint64_t vote_event = 0;
    std::uint64_t entries_event = 0;
    bool has_led = false;  // it revealed the entries by committing them as leader
  };

  /// Observations that we reset when a server changes terms, or gains or loses leadership.
  struct RoleState {
    std::optional<Time> leader_contact = {};  // time of the leader's latest request
    /// When the server requested votes or pre-votes; cleared if it might have given up.
    std::optional<Time> requested_at = {};
    std::set<const Message*> vote_requests = {};
    std::map<NodeId, bool> answers = {};  // whether each peer's first reply granted the vote
    /// Leader: Server::active_time at the last message to each peer.
    std::map<NodeId, Duration> sent = {};
    std::map<NodeId, Timestamp> acknowledged = {};  // leader: latest message each peer confirmed
    std::optional<Duration> transferred = {};  // leader: Server::active_time at the last Transfer
    Time refuses_until = {};                   // leader: a transfer blocks proposals until then
  };

  struct Timer {
    Time set = {};
    Duration longest{};
  };

  /// The leader of a term, and the term of each entry in its log.
  struct Leader {
    NodeId id = {};
    std::vector<Term> log = {};
  };

  struct Server {
    State state = {};
    std::vector<Term> log = {};
    std::size_t committed = 0;         // number of committed entries
    Time last = {};                    // time of the latest step
    Duration active_time{};            // elapsed time, capping each pause at one heartbeat interval
    Duration active_time_as_leader{};  // `active_time` at the last step as leader
    Time leader_seen_at = {};          // latest startup, message from a leader, or step as leader
    Time quiet_since = {};             // latest message from a leader, or state change
    Time lease_until = {};             // expiry of the promise to the leader of lease_term (4e.4)
    Term lease_term{};
    HardState exposed = {};
    HardState durable = {};
    sim::Disk disk = {};  // copy of the server's records, for check_crash_points()
    RoleState role_state = {};
    std::map<Bytes, Timer> timers = {};
    std::map<NodeId, Timestamp> received = {};
    /// Pending reads by number. For each read, we store when it arrived and the highest term that
    /// had a leader by then.
    std::map<std::uint64_t, std::pair<Timestamp, Term>> reads = {};

    // The trace's events for the latest changes of role and vote, and for the leader's request.
    std::uint64_t role_event = 0;
    std::uint64_t vote_event = 0;
    std::uint64_t contact_event = 0;
  };

  /// One step together with the changes it made, where `server` holds the state before the step.
  struct Change : Step {
    Server& server;
    State after;
    std::uint64_t event = 0;     // number in the trace, or 0
    Message* message = nullptr;  // message being handled, if any
    std::size_t kept = 0;        // length of the log prefix that survived the step
    std::size_t committed = 0;
    std::size_t sends = 0;
    std::size_t receivers = 0;
    bool campaigns = false;   // the server starts an election
    bool votes = false;       // the server votes for the message's sender
    bool drops_vote = false;  // the View's vote was cleared or changed within a term
    bool is_reply_to_leader() const { return message->request && message->request->is_request; }
    bool is_from_leader() const { return message && message->sender.role == Role::leader; }
  };

  Change change_of(const Step& step);
  void note_message(const Change& step);
  void note_sends(const Change& step);
  void note_hard_state(const Change& step);
  void note_state(const Change& step);
  void mark_coverage(const Change& step) const;

  void check_restart(const Change& step);
  void check_crash_points(const Change& step, HardState before);
  void check_recovery(const Change& step, const HardState& promised, const char* when);
  void check_terms(const Change& step);
  void check_votes(const Change& step);
  void check_vote_lasts(const Change& step);
  void check_new_leader(const Change& step);
  void check_election(const Change& step);
  void check_removal(const Change& step);
  void check_commit(const Change& step);
  void check_input(const Change& step);
  void check_output(const Change& step, const Output& output);
  void check_timers(const Change& step);

  /// Fails the run, saying what the `rule` demands and what we have seen the server do `instead`.
  /// `earlier` is an event at the same server that is part of the evidence.
  void report(const Change& step, const Violation& rule, const Description& instead,
              std::uint64_t earlier = 0);
  static Description describe_change(const Change& step);
  static Description describe_vote(const Change& step);
  static std::string describe_promise(const HardState& promised);

  bool checks(ExtraRule rule) const { return extra_.contains(rule); }
  bool is_majority(std::size_t others) const { return 2 * (others + 1) > config_.servers.size(); }
  bool is_pre_vote_without_leader(const Change& step) const;
  bool must_grant(const Change& step) const;
  std::size_t copies(const Change& step) const;

  /// Timing tolerance for solutions that measure timeouts by counting ticks.
  Duration slack() const {
    return std::max(config_.heartbeat_interval, config_.election_timeout / 4);
  }
  Duration min_timeout() const { return config_.election_timeout - slack(); }

  World& world_;
  Config config_;
  ExtraRules extra_;
  Violation violation_;
  std::uint64_t steps_ = 0;
  std::map<NodeId, Server> servers_;
  std::unordered_map<std::uint64_t, Message> messages_;  // keyed by sender, receiver and bytes
  std::map<Term, Leader> leaders_;
  std::map<std::pair<Term, NodeId>, std::set<NodeId>> voters_;  // by term and candidate
  std::size_t committed_ = 0;  // highest commit index of any server
  bool shows_votes_ = false;
  std::set<Term> transfers_;     // terms in which the leader received a Transfer
  bool only_replicates_ = true;  // false after a read or transfer, whose messages can omit terms
};

}  // namespace octet::raft::grader
