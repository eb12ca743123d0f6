#include "graders/stage5-membership/swim/timing_checker.h"

#include <algorithm>

#include "graders/harness/world/about.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::membership::grader {

/// The fields of the starter's SuspicionTimeout.
struct SuspicionFields {
  NodeId member;
  std::uint64_t incarnation = 0;
};

TimingChecker::TimingChecker(World& world, Group& group)
    : world_(world),
      group_(group),
      observation_(world.observe(std::bind_front(&TimingChecker::on_message, this))) {
  group.listen(std::bind_front(&TimingChecker::on_change, this));
  check_every_period();
}

Duration TimingChecker::next_probe_deadline(NodeId id) {
  const std::size_t n = observed(id).probe_deadlines.size() + 1;
  return world_.now() + group_.periods(2 * n - 1);
}

/// When a peer joins or returns, all deadlines start over. When one departs, they can only shrink.
void TimingChecker::on_change(NodeId id, const Changed& change) {
  last_change_ = world_.now();

  auto& deadlines = observed(id).probe_deadlines;
  const bool is_gone = change.status >= Status::failed;
  const bool is_new = !is_gone && deadlines.try_emplace(change.node).second;
  if (is_gone) deadlines.erase(change.node);

  const Duration next = next_probe_deadline(id);
  for (auto& [peer, deadline] : deadlines) deadline = is_new ? next : std::min(deadline, next);
}

/// Since we can't decode messages, any message to a peer counts as a probe.
void TimingChecker::on_message(const sim::Envelope& sent) {
  auto& deadlines = observed(sent.from).probe_deadlines;
  if (!group_.is_active(sent.from) || !deadlines.contains(sent.to)) return;
  deadlines[sent.to] = next_probe_deadline(sent.from);
  count_relays(sent);
}

/// Infers relays from timing: in a quiet group, they are the peers contacted `ping_timeout` after a
/// ping. Unrelated messages can match by chance, so we fail only on the third excessive count.
void TimingChecker::count_relays(const sim::Envelope& sent) {
  Observed& member = observed(sent.from);
  const Duration now = world_.now();
  if (now < last_change_ + group_.dissemination_time() || !member.suspected_since.empty()) return;

  const Duration pinged_at = now - group_.config().ping_timeout;
  Batches& batches = member.batches;
  batches.erase(batches.begin(), batches.lower_bound(pinged_at));
  batches[now].insert(sent.to);
  if (!batches.contains(pinged_at)) return;

  const auto relays = std::ranges::count_if(
      batches[now], [&](NodeId peer) { return !batches[pinged_at].contains(peer); });
  if (std::cmp_less_equal(relays, group_.config().relays)) return;

  excess_relays_.insert(now);
  constexpr std::size_t max_coincidences = 2;
  if (excess_relays_.size() <= max_coincidences) return;
  world_.fail("few relays are asked",
              describe("`relays` is {}, but exactly `ping_timeout` after sending a message, {} "
                       "contacts more than that many other members",
                       group_.config().relays, name(sent.from)) +
                  about_messages({.from = sent.from, .since = pinged_at}) + cite("5b.2") +
                  witnessed_by({world_.latest_step()}));
}

void TimingChecker::check_every_period() {
  for (const NodeId id : group_.ids()) {
    if (!group_.is_active(id)) continue;
    check_probes(id);
    check_suspicions(id);
  }
  world_.at(world_.now() + group_.periods(1), [this] { check_every_period(); });
}

void TimingChecker::check_probes(NodeId id) {
  const auto& deadlines = observed(id).probe_deadlines;
  for (const auto& [peer, deadline] : deadlines) {
    if (world_.now() <= deadline + 10ms) continue;  // 10 ms for the disk

    const std::size_t n = deadlines.size() + 1;
    const Duration since = world_.now() - group_.periods(2 * n - 1);
    world_.fail("every member is probed",
                describe("{} has not probed {} for more than 2 n - 1 periods, where n = {} counts "
                         "the members that it considers alive or suspected",
                         name(id), name(peer), n) +
                    about_messages({.from = id, .since = since}) + about_entry(id, peer) +
                    cite("5b.1"));
  }
}

void TimingChecker::check_suspicions(NodeId id) {
  const std::uint32_t periods = group_.config().suspicion_periods;
  auto earlier = std::exchange(observed(id).suspected_since, {});
  for (const auto& [peer, state] : world_.view<SwimView>(id).members) {
    if (state.status != Status::suspect) continue;
    const auto suspicion = earlier.try_emplace({peer, state.incarnation}, world_.now()).first;
    observed(id).suspected_since.insert(*suspicion);
    if (world_.now() <= suspicion->second + group_.periods(periods + 1)) continue;
    world_.fail("a suspicion ends", overdue_suspicion(id, peer, state.incarnation));
  }
}

/// Says when the suspicion began, and points the report to its timer. If it has replaced an earlier
/// suspicion, the timer of that one may be the only one that was ever set.
Violation TimingChecker::overdue_suspicion(NodeId id, NodeId peer,
                                           std::uint64_t incarnation) const {
  const auto& [began, replaced] = group_.last_revision(id, peer);
  Description text = describe(
      "{} has suspected {} with incarnation number {} since {}, which is more than {} periods, "
      "without declaring it failed",
      name(id), name(peer), incarnation,
      codec::duration_text(std::chrono::round<std::chrono::milliseconds>(began)),
      group_.config().suspicion_periods);

  SuspicionFields timer{peer, incarnation};
  if (replaced && replaced->status == Status::suspect) {
    text += describe("; this suspicion replaced one with number {}", replaced->incarnation);
    timer.incarnation = replaced->incarnation;
  }
  return grading::about_value(timer) + about_entry(id, peer) + text + cite("5b.3").as_timeout();
}

}  // namespace octet::membership::grader
