#include <algorithm>

#include "graders/stage4-raft/invariant_checker.h"

/// Checks what a server recovers after a real or hypothetical crash (part 4c).
namespace octet::raft::grader {
namespace {

/// Recovering from every prefix of the records takes quadratic time, so we stop after this many.
constexpr std::uint64_t max_checked_writes = 100;

Description id_or_none(std::optional<NodeId> vote) {
  return vote ? mention(*vote) : "none";
}

}  // namespace

/// Says how a server has come to owe the entries that it has `promised`.
std::string InvariantChecker::describe_promise(const HardState& promised) {
  return promised.has_led ? "had committed as leader" : "had when it responded to a leader";
}

void InvariantChecker::check_restart(const Change& step) {
  Server& server = step.server;
  const HardState promised = server.durable;
  const State& now = step.after;
  static const Violation rule =
      "a server keeps its promises after a restart" + cite("4c.3", "4c.1", "4c.2");

  if (now.term < promised.term) {
    report(step, rule,
           describe("restarts in term {} after sending messages in term {}", number(now.term),
                    number(promised.term)) +
               about_field(step.id, "term"),
           promised.term_event);
  }
  if (checks(ExtraRule::durable_votes) && now.term == promised.term && promised.vote &&
      now.vote != promised.vote) {
    report(step, rule,
           describe("restarts in term {} with voted_for = {} instead of {}", number(now.term),
                    id_or_none(now.vote), *promised.vote) +
               about_field(step.id, "voted_for"),
           promised.vote_event);
  }
  if (step.kept < promised.entries) {
    const Index index = step.view.first + step.kept;
    Description instead =
        about_entry(step.id, index) +
        describe("restarts without the entry of term {} at index {}, which it {}",
                 number(server.log[step.kept]), number(index), describe_promise(promised));
    if (step.kept < step.view.log.size())
      instead +=
          describe("; it now has one of term {} there", number(step.view.log[step.kept].term));
    report(step, rule, instead, promised.entries_event);
  }
  if (checks(ExtraRule::durable_votes) && now.vote &&
      !voters_[{now.term, *now.vote}].contains(step.id)) {
    report(step,
           "a restarted server recovers the vote that it cast in its current term" + cite("4c.3"),
           describe("restarts with voted_for = {}, which it never had in term {}", *now.vote,
                    number(now.term)) +
               about_field(step.id, "voted_for"),
           server.vote_event);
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
    if (std::exchange(has_written, true))
      check_recovery(step, before, "between two writes of this step");
    server.disk.issue(AnyEffect(effect));
    server.disk.complete_write();
  }

  const bool compacts =
      std::ranges::contains(step.effects, AnyEffect::Kind::compact, &AnyEffect::kind);
  const HardState& after = server.exposed;
  if (after.term != before.term || after.vote != before.vote || compacts)
    check_recovery(step, after, "after this step");
}

/// Starts a scratch server from the records, outside the simulation, and checks what it recovers.
/// `when` describes the moment of the imagined crash.
void InvariantChecker::check_recovery(const Change& step, const HardState& promised,
                                      const char* when) {
  const Duration now = world_.now();
  sim::Host host(step.id, step.id, {}, world_.seed(), now);
  host.node = make_server(config_);
  std::vector<AnyEffect> effects;
  host.node->start(step.server.disk.records(), host, effects);
  const auto view = std::any_cast<View>(host.node->view());

  const auto rule = [&] {
    return fmt::format("a server keeps its promises even if it crashes {}", when) + cite("4c.1");
  };
  if (view.term < promised.term) {
    report(step, rule(),
           describe("would restart in term {} after sending messages in term {}", number(view.term),
                    number(promised.term)),
           promised.term_event);
  }
  if (checks(ExtraRule::durable_votes) && view.term == promised.term && promised.vote &&
      view.voted_for != promised.vote) {
    report(step, rule(),
           describe("would restart in term {} with voted_for = {} instead of {}", number(view.term),
                    id_or_none(view.voted_for), *promised.vote),
           promised.vote_event);
  }
  if (view.log.size() < promised.entries) {
    report(step, rule(),
           describe("would restart without the entry at index {}, which it {}",
                    number(step.view.first + view.log.size()), describe_promise(promised)),
           promised.entries_event);
  }
}

}  // namespace octet::raft::grader
