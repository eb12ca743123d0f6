#include "graders/stage4-raft/invariant_checker.h"

#include "graders/harness/world/audit.h"

#include <algorithm>
#include <memory>

#include "graders/harness/coverage.h"

namespace octet::raft::grader {
namespace {

Cluster::ServerFactory with_invariant_checker(World& world, const ExtraRules& extra) {
  const auto checker = std::make_shared<std::optional<InvariantChecker>>();
  world.always("each step follows the rules",
               [checker] { return (*checker)->check_after_event(); });
  return [&world, checker, extra](const Config& config) {
    if (!*checker) checker->emplace(world, config, extra);
    return std::make_unique<WatchedNode<View>>(
        grading::audited<make_server, View>(config),
        [checker](const Step& step) { (*checker)->observe(step); });
  };
}

}  // namespace

CheckedCluster::CheckedCluster(World& world, std::size_t size, const Config& config,
                               const ExtraRules& extra)
    : Cluster(world, size, config, /*spares=*/0, with_invariant_checker(world, extra)) {}

void InvariantChecker::observe(const Step& seen) {
  const Change step = change_of(seen);
  mark_coverage(step);

  if (step.cause == Step::Cause::start) check_restart(step);
  if (step.cause == Step::Cause::input) check_input(step);
  if (step.message) {
    note_message(step);
    check_terms(step);
    check_votes(step);
  }

  check_vote_lasts(step);
  check_new_leader(step);
  check_election(step);
  check_removal(step);
  check_commit(step);
  for (const Output& output : step.outputs<Output>()) check_output(step, output);

  // If the server dropped its vote, stop expecting that vote to survive a restart. Reporting the
  // dropped vote is the job of check_vote_lasts().
  if (step.drops_vote) step.server.exposed.vote = step.server.durable.vote = std::nullopt;
  const HardState exposed = step.server.exposed;
  note_hard_state(step);
  if (checks(ExtraRule::crash_points)) check_crash_points(step, exposed);

  // A new term, or a change of leadership, invalidates what we observed in the old role.
  const State& before = step.server.state;
  RoleState& role_state = step.server.role_state;
  if (step.after.term != before.term) {
    role_state = {.leader_contact = step.campaigns ? std::nullopt : role_state.leader_contact};
  } else if ((step.after.role == Role::leader) != (before.role == Role::leader)) {
    // Keep the requests, since late votes for them can still win the election.
    role_state = {.vote_requests = std::move(role_state.vote_requests)};
  }

  note_sends(step);
  note_state(step);
  check_timers(step);
}

Violation InvariantChecker::check_after_event() {
  for (auto& [id, server] : servers_) {
    if (world_.is_up(id) && world_.is_durable(id)) server.durable = server.exposed;
  }
  return violation_.empty() ? Violation() : violation_;
}

InvariantChecker::Change InvariantChecker::change_of(const Step& seen) {
  ++steps_;
  const View& view = seen.view;
  const Term last_term = view.log.empty() ? Term{} : view.log.back().term;
  Server& server = servers_[seen.id];
  Change step{seen, server, {view.role, view.term, view.voted_for, {last_term, view.log.size()}}};
  step.event = world_.trace().size();  // the handler's effects haven't been recorded yet

  server.active_time += std::min(step.now - server.last, config_.heartbeat_interval);

  // An overdue timer means that the server was paused. We restart our measurement of the leader's
  // silence, because a server that counts timer ticks has not seen that time pass.
  for (const auto& [bytes, timer] : server.timers) {
    if (step.now > timer.set + timer.longest + 1ms)
      server.leader_seen_at = server.quiet_since = step.now;
  }

  // The log is unchanged up to the last position at which the terms still match.
  step.kept = std::min(server.log.size(), view.log.size());
  while (step.kept > 0 && server.log[step.kept - 1] != view.log[step.kept - 1].term) --step.kept;

  // Count the committed entries in the log, even if the commit index points outside it.
  step.committed = std::min(std::max(view.commit_index + 1, view.first) - view.first,
                            std::uint64_t{view.log.size()});

  for (const AnyEffect& effect : step.effects) {
    if (effect.kind != AnyEffect::Kind::send) continue;
    const auto has_same_receiver = [&](const AnyEffect& other) {
      return other.kind == effect.kind && other.to == effect.to;
    };
    ++step.sends;
    step.receivers += &*std::ranges::find_if(step.effects, has_same_receiver) == &effect;
  }

  const State& before = server.state;
  step.campaigns =
      step.cause != Step::Cause::start && view.role != Role::follower && view.term > before.term;
  step.drops_vote = step.cause != Step::Cause::start && view.term == before.term && before.vote &&
                    view.voted_for != before.vote;

  if (step.cause != Step::Cause::message) return step;
  step.message = &messages_.at(key_of(step.from, step.id, step.bytes));
  step.votes = step.message->sender.role == Role::candidate && step.from != step.id &&
               view.voted_for == step.from &&
               (before.vote != step.from || before.term != view.term);
  return step;
}

void InvariantChecker::mark_coverage(const Change& step) const {
  using grading::mark;
  const State& before = step.server.state;
  const bool truncates = step.kept < step.server.log.size();

  if (step.cause == Step::Cause::start) {
    if (truncates) mark("a crash loses entries");
    if (before.vote != step.after.vote) mark("a crash loses a vote");
  }

  if (!step.message) return;
  const State& sender = step.message->sender;
  if (truncates) mark("a follower truncates its log");
  if (step.campaigns && step.is_from_leader()) mark("a target starts an election");

  if (before.role == Role::candidate) {
    if (step.message->grants && sender.term < before.term) mark("a candidate gets an old vote");
    if (step.is_from_leader() && sender.term == before.term) mark("a candidate hears the winner");
  }

  if (before.role == Role::leader && step.is_reply_to_leader()) {
    if (sender.term < before.term) mark("a leader gets a reply from its earlier term");
    if (sender.term > before.term) mark("a leader gets a reply of a later term");
  }

  if (step.message->is_pre_vote && sender.term < before.term && sender.end > before.end) {
    mark("a pre-candidate has a newer log in an earlier term");
  }
}

void InvariantChecker::note_message(const Change& step) {
  Server& server = step.server;
  RoleState& role_state = server.role_state;
  Message& message = *step.message;

  server.received[step.from] = std::max(server.received[step.from], message.sent);
  if (message.sender.term == step.after.term) {
    role_state.acknowledged[step.from] =
        std::max(role_state.acknowledged[step.from], message.answers);
  }

  if (message.is_reply)
    role_state.answers.emplace(step.from, role_state.vote_requests.contains(message.grants));

  const bool has_leader =
      role_state.leader_contact && step.now < *role_state.leader_contact + min_timeout();
  if (!has_leader && server.state.role != Role::leader && server.state.end <= message.sender.end &&
      server.state.term <= message.sender.term + 1) {
    message.may_be_granted = true;
  }
  if (step.after.term != server.state.term) role_state.leader_contact.reset();

  // A server that is collecting pre-votes may give up once it votes for another server. Since the
  // View doesn't reveal every vote, we assume that any candidate's request might have won one.
  const bool may_vote = server.state.role == Role::follower &&
                        message.sender.role == Role::candidate && !message.is_reply;
  if (step.is_from_leader() || step.votes || may_vote) role_state.requested_at.reset();

  const bool is_heartbeat = message.is_request && (only_replicates_ || step.sends > 0);
  if (!is_heartbeat || message.sender.term != step.after.term) return;
  role_state.leader_contact = step.now;
  server.contact_event = step.event;
  role_state.vote_requests.clear();
  server.lease_until = step.now + min_timeout();
  server.lease_term = step.after.term;
}

bool InvariantChecker::is_pre_vote_without_leader(const Change& step) const {
  return config_.pre_vote && step.message && step.message->is_pre_vote && step.from != step.id &&
         step.server.state.role != Role::leader &&
         step.now > step.server.quiet_since + config_.election_timeout + slack();
}

/// Returns whether the step handles a pre-vote request that 4f.2 requires the server to grant.
bool InvariantChecker::must_grant(const Change& step) const {
  const State& before = step.server.state;
  return is_pre_vote_without_leader(step) && before.term <= step.message->sender.term &&
         before.end <= step.message->sender.end;
}

void InvariantChecker::note_sends(const Change& step) {
  RoleState& role_state = step.server.role_state;
  const bool leads = step.after.role == Role::leader;
  const bool is_broadcast =
      step.cause == Step::Cause::timer && step.after.term == step.server.state.term &&
      step.server.state.role != Role::leader && step.after.role == Role::follower &&
      step.receivers > 1 && step.receivers + 1 >= config_.servers.size();

  bool is_first = true;
  for (const AnyEffect& effect : step.effects) {
    if (effect.kind != AnyEffect::Kind::send) continue;

    const std::uint64_t key = key_of(step.id, effect.to, effect.bytes);
    Message& message = messages_.try_emplace(key, Message{step.after, effect.to}).first->second;
    message.sent = {steps_, step.now};
    message.answers = std::max(message.answers, step.server.received[effect.to]);

    const bool is_to_sender = step.message && effect.to == step.from;
    message.is_request |= leads && !is_to_sender && effect.to != step.id;
    message.is_reply |= is_to_sender && step.sends == 1 && !step.campaigns;
    if (is_to_sender) message.request = step.message;

    // Messages sent at the start of an election are vote requests. We can't assume that for the
    // target of a leadership transfer, which might also reply to the leader in this step.
    message.is_vote_request |= step.campaigns && !step.is_from_leader();
    message.is_pre_vote |= is_broadcast;
    if (is_to_sender && step.sends == 1 && (step.votes || must_grant(step))) {
      message.grants = step.message;
    }

    if ((is_broadcast || step.campaigns) && std::exchange(is_first, false)) {
      role_state = {.leader_contact = role_state.leader_contact, .requested_at = step.now};
    }
    if (leads) role_state.sent[effect.to] = step.server.active_time;
    if (!leads) role_state.vote_requests.insert(&message);
  }
}

void InvariantChecker::note_hard_state(const Change& step) {
  Server& server = step.server;
  HardState& exposed = server.exposed;
  exposed.entries = std::min(exposed.entries, step.kept);
  server.durable.entries = std::min(server.durable.entries, step.kept);

  const auto expose_entries = [&](std::size_t count) {
    if (count <= exposed.entries) return;
    exposed.entries = count;
    exposed.entries_event = step.event;
    exposed.has_led = step.after.role == Role::leader;
  };

  const bool commits = step.committed > server.committed;
  // The leader's own copy has to be durable unless the followers alone form a majority.
  if (commits && step.after.role == Role::leader && 2 * copies(step) <= config_.servers.size())
    expose_entries(step.committed);

  if (step.sends == 0) return;
  if (step.after.term > exposed.term) {
    exposed.term = step.after.term;
    exposed.term_event = step.event;
    exposed.vote.reset();
  }
  if (step.campaigns || step.votes) {
    exposed.vote = step.after.vote;
    exposed.vote_event = step.event;
  }

  if (step.after.role != Role::follower || !step.is_from_leader()) return;
  if (commits) expose_entries(step.committed);
  if (step.view.log.size() > step.kept) expose_entries(step.view.log.size());
}

/// Returns how many other servers store the entry at this server's commit index.
std::size_t InvariantChecker::copies(const Change& step) const {
  const std::size_t at = step.committed - 1;
  return static_cast<std::size_t>(std::ranges::count_if(servers_, [&](const auto& each) {
    const std::vector<Term>& log = each.second.log;
    return each.first != step.id && at < log.size() && log[at] == step.view.log[at].term;
  }));
}

void InvariantChecker::note_state(const Change& step) {
  Server& server = step.server;
  if (step.is_from_leader() || step.after != server.state) server.quiet_since = step.now;
  if (step.is_from_leader() || server.state.role == Role::leader) server.leader_seen_at = step.now;
  if (server.state.role == Role::leader) server.active_time_as_leader = server.active_time;

  if (step.after.role != server.state.role) server.role_event = step.event;
  if (step.after.vote != server.state.vote || step.after.term != server.state.term)
    server.vote_event = step.event;

  server.state = step.after;
  server.last = step.now;
  server.committed = step.committed;
  committed_ = std::max(committed_, step.committed);
  server.log.resize(step.kept);
  for (const Entry& entry : step.view.log.subspan(step.kept)) server.log.push_back(entry.term);

  if (step.after.vote && step.after.vote != step.id) shows_votes_ = true;
  if (step.after.vote) voters_[{step.after.term, *step.after.vote}].insert(step.id);
  if (step.after.role == Role::leader) {
    auto& [id, log] = leaders_[step.after.term];
    id = step.id;
    log = server.log;
  }

  if (step.cause == Step::Cause::timer) server.timers.erase(Bytes(step.bytes));
  for (const AnyEffect& effect : step.effects) {
    if (effect.kind == AnyEffect::Kind::cancel_timer) server.timers.erase(effect.bytes);
    if (effect.kind == AnyEffect::Kind::set_timer) {
      server.timers[effect.bytes] = {step.now, std::max(effect.min, effect.max)};
    }
  }
}

}  // namespace octet::raft::grader
