#include <algorithm>

#include "graders/stage4-raft/invariant_checker.h"
#include "runtime/contains.h"

/// Checks what a server recovers after a real or hypothetical crash (part 4c).
namespace octet::raft::grader {
namespace {

/// Recovering from every prefix of the records takes quadratic time, so we stop after this many.
constexpr std::uint64_t max_checked_writes = 100;

}  // namespace

void InvariantChecker::check_restart(const Change& step) {
  Server& server = step.server;
  const HardState promised = server.durable;
  const State& now = step.after;
  static const Violation rule =
      "a server keeps its promises after a restart" + cite("4c.3", "4c.1", "4c.2");

  if (now.term < promised.term) {
    report(step, rule, "restarts in an earlier term than one in which it has sent messages");
  }
  if (checks(ExtraRule::durable_votes) && now.term == promised.term && promised.vote &&
      now.vote != promised.vote) {
    report(step, rule, "has lost its vote");
  }
  if (step.kept < promised.entries) {
    report(step, rule, "has lost an entry that it had acknowledged or counted");
  }
  if (checks(ExtraRule::durable_votes) && now.vote &&
      !voters_[{now.term, *now.vote}].contains(step.id)) {
    report(step,
           "a restarted server recovers the vote that it cast in its current term" + cite("4c.3"),
           "shows a vote that it never gave");
  }

  const bool may_have_followed = !leaders_.empty() && now.term >= leaders_.begin()->first;
  server = {.state = {.term = now.term},
            .log = std::move(server.log),
            .committed = step.committed,
            .leader_seen_at = step.now,
            .quiet_since = step.now,
            .lease_until = may_have_followed ? step.now + min_timeout() : Time(),
            .exposed = promised,
            .durable = promised};
}

/// Random crashes rarely land between two records, or just after a new promise or compaction. We
/// therefore test recovery from all such points, for about the first 100 writes of a server's first
/// incarnation. Shadow restarts cover the rest of its life (workload_checks.h).
void InvariantChecker::check_crash_points(const Change& step, HardState before) {
  Server& server = step.server;
  if (world_.incarnation(step.id) > 1 || server.disk.issued() > max_checked_writes) return;

  before.entries = std::min(before.entries, step.kept);
  bool has_written = false;
  for (const AnyEffect& effect : step.effects) {
    if (!is_write(effect)) continue;
    if (std::exchange(has_written, true)) check_recovery(step, before);
    server.disk.issue(effect);
    server.disk.complete_write();
  }

  const bool compacts = octet::contains(step.effects, AnyEffect::Kind::compact, &AnyEffect::kind);
  const HardState& after = server.exposed;
  if (after.term != before.term || after.vote != before.vote || compacts)
    check_recovery(step, after);
}

/// Starts a scratch server from the records, outside the simulation, and checks what it recovers.
void InvariantChecker::check_recovery(const Change& step, const HardState& promised) {
  const Duration now = world_.now();
  sim::Host host(step.id, step.id, {}, world_.seed(), now);
  host.node = make_server(config_);
  std::vector<AnyEffect> effects;
  host.node->start(step.server.disk.records(), host, effects);
  const auto view = std::any_cast<View>(host.node->view());

  static const Violation rule =
      "a server keeps its promises even if it crashes in or after this handler" + cite("4c.1");
  if (view.term < promised.term) {
    report(step, rule, "would restart in an earlier term");
  }
  if (checks(ExtraRule::durable_votes) && view.term == promised.term && promised.vote &&
      view.voted_for != promised.vote) {
    report(step, rule, "would restart without its vote");
  }
  if (view.log.size() < promised.entries) {
    report(step, rule, "would restart without an entry that it had acknowledged or counted");
  }
}

}  // namespace octet::raft::grader
