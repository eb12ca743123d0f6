#include "graders/stage5-membership/swim/swim_group.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/steps.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::membership::grader {

using grading::fail;

Group::Group(sim::World& world, std::size_t size, SwimConfig config, NodeId first)
    : world_(world), config_(std::move(config)), first_(first) {
  world.always("views follow the order of updates", [this] { return check_incarnations(); });
  if (grading::is_claimed("5b.10")) {
    report_checker_.emplace(world);
    world.always("a member reports changes", [this] { return report_checker_->missing_report(); });
  }
  world.allow_playback<SwimInput>(
      {"5b.4"}, [&world](NodeId id, const SwimInput& input) { world.input(id, input); });

  for (std::size_t i = 0; i < size; ++i) add();
}

NodeId Group::add(std::vector<NodeId> seeds) {
  // This gives up to 101 members distinct ids that are neither contiguous nor sorted.
  const NodeId id = first_.value + static_cast<std::uint32_t>(37 * ids_.size() % 101);
  ids_.push_back(id);
  SwimConfig config = config_;
  config.seeds = seeds.empty() ? std::vector<NodeId>{ids_.front()} : std::move(seeds);
  world_.add(id, [config] { return grading::audited<make_member, SwimView>(config); });

  const auto pass_on = [this, id](const SwimOutput& output) {
    on_output(id, std::get<Changed>(output));
  };
  world_.listen<SwimOutput>(id, pass_on);
  std::ranges::for_each(world_.outputs<SwimOutput>(id), pass_on);  // emitted during start()
  return id;
}

Duration Group::dissemination_time() const {
  // 5b.5 allows 4 × (2 + log₂ n) periods. We round the logarithm down.
  const std::size_t log_n = static_cast<std::size_t>(std::bit_width(ids_.size())) - 1;
  return periods(4 * (2 + log_n));
}

Duration Group::detection_time() const {
  return periods(config_.suspicion_periods) + dissemination_time();
}

Duration Group::rejoin_time() const {
  // 8 × (2 + log₂ n) + 2n periods (5b.8).
  return 2 * dissemination_time() + periods(2 * ids_.size());
}

void Group::leave(NodeId id) {
  left_[id] = std::max(max_incarnations_[id], own_incarnation(id));
  world_.input(id, SwimInput(Leave{}));
}

void Group::restart(NodeId id) {
  left_.erase(id);
  world_.restart(id);
}

void Group::on_output(NodeId by, const Changed& change) {
  if (report_checker_) report_checker_->on_output(by, change);

  // A view may omit a departed member, in which case only the output tells us how it departed.
  if (!is_present(change.status) && world_.is_up(by) && !status(by, change.node)) {
    record(by, change);
  }
}

void Group::record(NodeId by, const Changed& change) {
  auto& statuses = statuses_[{by, world_.incarnation(by)}];
  if (statuses.contains(change.node)) {
    const Status before = statuses.at(change.node);
    if (before == change.status) return;
    if (is_present(change.status) && !is_present(before)) {
      grading::mark(before == Status::failed ? "a failed member returns"
                                             : "a member that has left returns");
    }
  }

  statuses[change.node] = change.status;
  changes_.push_back({world_.now(), by, change, world_.latest_step()});
  if (listener_) listener_(by, change);
}

std::optional<Group::Change> Group::first_change(const Changed& change, Duration since) const {
  const auto found = std::ranges::find_if(
      changes_, [&](const Change& seen) { return seen.at >= since && seen.change == change; });
  return found == changes_.end() ? std::nullopt : std::optional(*found);
}

Violation Group::evidence_of(const Change& wrong) const {
  Violation evidence = witnessed_by({wrong.step});

  // Once the entry has been revised, its last change is no longer the one that we are blaming.
  const auto revision = revisions_.find({wrong.by, wrong.change.node});
  if (revision != revisions_.end() && revision->second.at == wrong.at)
    evidence += about_entry(wrong.by, wrong.change.node);
  return evidence;
}

std::optional<Status> Group::status(NodeId at, NodeId about) const {
  const SwimView view = world_.view<SwimView>(at);
  const auto known = view.members.find(about);
  return known == view.members.end() ? std::nullopt : std::optional(known->second.status);
}

std::uint64_t Group::own_incarnation(NodeId id) const {
  return world_.view<SwimView>(id).members.at(id).incarnation;
}

bool Group::run_until(const std::function<bool()>& condition, Duration within) {
  return grading::run_in_steps(world_, condition, within, config_.protocol_period / 4);
}

void Group::fail_late(Duration within, const Violation& expected, const Violation& found) {
  // The report should follow the member that is wrong, rather than the one that it is wrong about.
  fail(grading::about(found.text.mentions.nodes) +
       fmt::format("within {} ", codec::duration_text(within)) + expected + ", but " + found);
}

/// Describes what `at` wrongly believes about `about`. If other members know better, we say how
/// many, since that points to a problem with dissemination.
Description Group::wrong_belief(NodeId at, NodeId about) const {
  Description belief = name(at) + " " + describe_status(status(at, about), about);
  if (is_active(about) && status(at, about)) belief += ", although that member is up";
  belief += about_entry(at, about);
  if (world_.is_up(about)) belief += about_entry(about, about);

  const auto informed = std::ranges::count_if(ids_, [&](NodeId id) {
    if (id == about || !is_active(id)) return false;
    const std::optional<Status> shown = status(id, about);
    return is_active(about) ? shown == Status::alive : shown && !is_present(shown);
  });
  if (informed == 0) return belief;
  return describe(
      "{}; {} better", belief,
      count_of(static_cast<std::size_t>(informed), "other member knows", "other members know"));
}

std::optional<Group::Mistake> Group::find_mistake() const {
  for (const NodeId at : ids_) {
    if (!is_active(at)) continue;

    const SwimView view = world_.view<SwimView>(at);
    for (const NodeId id : ids_) {
      if (id == at) continue;

      const auto known = view.members.find(id);
      std::optional<Status> shown;
      if (known != view.members.end()) shown = known->second.status;

      const auto is_right = [&](std::optional<Status> belief) {
        return is_active(id) ? belief == Status::alive : !is_present(belief);
      };
      if (!is_right(shown)) return Mistake{at, id};
      if (report_checker_ && !is_right(report_checker_->latest_report(at, id)))
        return Mistake{at, id, /*is_in_view=*/false};
    }
  }
  return std::nullopt;
}

void Group::expect_convergence(Duration within, const Violation& why) {
  std::optional<Mistake> mistake;
  const auto all_agree = [&] {
    mistake = find_mistake();
    return !mistake;
  };
  if (run_until(all_agree, within)) return;

  const auto [at, about, is_in_view] = mistake.value();
  fail_late(within, "all members must agree on the membership" + why,
            is_in_view ? wrong_belief(at, about) : report_checker_.value().wrong_report(at, about));
}

void Group::expect_failed(NodeId id, Duration within) {
  const Duration begin = world_.now();
  const auto is_unaware = [&](NodeId at) {
    return at != id && is_active(at) && is_present(status(at, id));
  };
  if (run_until([&] { return std::ranges::none_of(ids_, is_unaware); }, within)) return;

  const NodeId at = *std::ranges::find_if(ids_, is_unaware);
  fail_late(within,
            describe("all others must know that {} has failed", name(id)) +
                (config_.lifeguard ? cite("5g.2") : cite("5b.3", "5b.5")),
            wrong_belief(at, id) + about_messages({.from = at, .to = id, .since = begin}));
}

void Group::expect_suspicion_timeout(NodeId id, Duration crash, std::size_t min_periods,
                                     std::size_t max_periods) const {
  const auto suspected = first_change({id, Status::suspect}, crash);
  const auto failed = first_change({id, Status::failed}, crash);
  if (!failed) {
    fail(describe("some member must report that {} has failed, but no view or output has said so "
                  "since its crash",
                  name(id)) +
         cite("5b.10"));
  }

  // Allow one period of slack for members that count whole periods, plus 10 ms for the disk.
  const Duration time = suspected ? failed->at - suspected->at : Duration();
  const bool is_early = time <= periods(min_periods - 1);
  if (!is_early && time <= periods(max_periods + 1) + 10ms) return;

  const bool was_suspected = suspected && suspected->at <= failed->at;
  const std::string when =
      was_suspected
          ? fmt::format("{} after the first suspicion since its crash",
                        codec::duration_text(std::chrono::round<std::chrono::milliseconds>(time)))
          : "before any view has shown it as suspected since its crash";
  const Citation swim_rule = is_early ? cite("5b.3").as(FailureKind::safety) : cite("5b.3");
  Violation violation =
      describe("{} must have {}{} to refute a suspicion, but {} declares it failed {}", name(id),
               is_early ? "" : "at most ",
               codec::duration_text(periods(is_early ? min_periods : max_periods)),
               name(failed->by), when) +
      (config_.lifeguard ? cite("5g.2") : swim_rule);
  if (was_suspected) violation += grading::about({suspected->by}) + witnessed_by({suspected->step});
  fail(violation + evidence_of(*failed));
}

void Group::expect_no_change(Duration time, const Violation& because) {
  const std::size_t before = changes_.size();
  if (!world_.run_until([&] { return changes_.size() > before; }, time)) return;

  const Change& seen = changes_[before];
  fail("no status may change, because " + because +
       describe("; but {} {}", name(seen.by),
                describe_status(seen.change.status, seen.change.node)) +
       evidence_of(seen));
}

/// Checks how a member's view has changed since the previous check.
Violation Group::check_transition(NodeId at, const SwimView& view) {
  const auto before = std::exchange(last_views_[{at, world_.incarnation(at)}], view.members);
  const std::uint64_t own_number = view.members.at(at).incarnation;
  if (before.contains(at) && own_number < before.at(at).incarnation) {
    return describe("{} must never lower its own incarnation number, but it went from {} to {}",
                    name(at), before.at(at).incarnation, own_number) +
           about_entry(at, at) + cite("5b.4");
  }

  for (const auto& [id, current] : view.members) {
    const auto [status, number] = current;
    if (id == at || (before.contains(id) && before.at(id) == current)) continue;

    revisions_[{at, id}] = {world_.now(),
                            before.contains(id) ? std::optional(before.at(id)) : std::nullopt};
    record(at, {id, status});
    if (report_checker_) report_checker_->on_change(at, {id, status});

    if (verdict_checker_) {
      if (Violation what = verdict_checker_->on_entry(at, id, current); !what.empty()) return what;
    }

    if (is_present(status) && left_.contains(id) && number > left_.at(id)) {
      return describe(
                 "{} got Leave when its incarnation number had been at most {}, but now {} {}, "
                 "with incarnation number {}",
                 name(id), left_.at(id), name(at), describe_status(status, id), number) +
             about_entry(at, id) + about_entry(id, id) + cite("5b.9").as(FailureKind::safety);
    }

    if (!before.contains(id)) continue;
    const MemberState previous = before.at(id);
    if (number > previous.incarnation ||
        (number == previous.incarnation && status >= previous.status))
      continue;

    const auto gone =
        is_present(previous.status) ? std::nullopt : first_change({id, previous.status});
    // A member may forget one that has been gone for 100 periods, or 99 if it counts whole ones.
    constexpr std::size_t periods_to_remember = 99;
    if (gone && world_.now() > gone->at + periods(periods_to_remember)) continue;
    return describe(
               "only a newer update may change a view. {} {} (incarnation {}), but then it {} "
               "(incarnation {})",
               name(at), describe_status(previous.status, id), previous.incarnation,
               describe_status(status, id), number) +
           about_entry(at, id) + cite("5b.4");
  }
  return "";
}

Violation Group::check_incarnations() {
  std::vector<std::pair<NodeId, SwimView>> changed;
  for (const NodeId id : ids_) {
    if (!world_.is_up(id) ||
        std::exchange(handled_[id], world_.handled(id)) == world_.handled(id)) {
      continue;
    }

    if (report_checker_) report_checker_->on_handler(id);
    SwimView view = world_.view<SwimView>(id);
    if (!view.members.contains(id))
      return name(id) + " must show itself in its view" + about_entry(id, id) + cite("5b.10");
    if (view.members == last_views_[{id, world_.incarnation(id)}]) continue;
    max_incarnations_[id] = std::max(max_incarnations_[id], view.members.at(id).incarnation);
    changed.emplace_back(id, std::move(view));
  }

  for (const auto& [at, view] : changed) {
    if (Violation what = check_transition(at, view); !what.empty()) return what;
    for (const auto& [id, known] : view.members) {
      if (known.incarnation <= max_incarnations_[id]) continue;
      return describe(
                 "only {} may raise its own incarnation number, which has never exceeded {}, but "
                 "{} lists it with incarnation number {}",
                 name(id), max_incarnations_[id], name(at), known.incarnation) +
             about_entry(at, id) + about_entry(id, id) + cite("5b.4");
    }
  }
  return "";
}

void expect_probing() {
  grading::simulate_untraced(limited, [](World& world) {
    const std::size_t size = 12 + Random(world.seed(), "size").below(4);
    const std::size_t periods = 10;
    const ConvergedGroup group(world, size);
    world.run_for(group.periods(periods));

    const Duration begin = world.now();
    std::map<std::pair<NodeId, NodeId>, Duration> ack_deadlines;
    std::size_t messages = 0;
    std::size_t acks = 0;
    const sim::Observation observation = world.observe([&](const sim::SentMessage& sent) {
      ++messages;
      if (world.now() < ack_deadlines[{sent.from, sent.to}]) ++acks;
      ack_deadlines[{sent.to, sent.from}] = world.now() + SwimConfig().ping_timeout;
    });
    world.run_for(group.periods(periods));

    // Each member should get one ack per period (5b.1), of which we must recognize half. The limit
    // is too low for a heartbeat to every peer, but leaves the exact cost to the tests of 5b.6.
    constexpr std::size_t max_messages_per_probe = 10;
    const std::size_t probes = size * periods;
    const bool has_too_many = messages > max_messages_per_probe * probes;
    if (!has_too_many && 2 * acks >= probes) return;

    const std::string expected =
        has_too_many ? fmt::format("sends at most {} messages", max_messages_per_probe)
                     : "gets an ack for one probe";
    const std::string found =
        has_too_many ? fmt::format("{} messages", messages)
                     : fmt::format("only {} within `ping_timeout` of one in the other direction",
                                   count_of(acks, "message"));
    fail("this test counts only if each member " + expected + " per period" + cite("5b.1", "5b.6") +
         fmt::format("; in {} quiet periods, {} members sent {}", periods, size, found) +
         about_messages({.since = begin}));
  });
}

}  // namespace octet::membership::grader
