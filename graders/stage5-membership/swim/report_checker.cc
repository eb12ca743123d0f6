#include "graders/stage5-membership/swim/report_checker.h"

#include <chrono>

#include "graders/harness/world/witnesses.h"

namespace octet::membership::grader {
namespace {

/// An output can be held up by the disk (5b.10).
constexpr Duration time_to_report = std::chrono::milliseconds(50);

}  // namespace

void ReportChecker::on_handler(NodeId at) {
  observed(at).last_handler = world_.now();
}

void ReportChecker::on_change(NodeId at, const Changed& change) {
  if (latest_report(at, change.node) == change.status) return;
  observed(at).unreported.try_emplace(
      change.node, Unreported{change.status, world_.now(), world_.latest_step()});
}

void ReportChecker::on_output(NodeId by, const Changed& change) {
  if (change.node == by) {
    world_.fail("a member reports changes",
                name(by) + " must not emit Changed about itself" + cite("5b.10"));
  }

  // We allow repeated reports of departed members, which can be forgotten and rediscovered.
  Observed& member = observed(by);
  if (is_present(change.status) && latest_report(by, change.node) == change.status) {
    world_.fail(
        "a member reports changes",
        describe("{} must report only changes, but it reports twice in a row that it {}", name(by),
                 describe_status(change.status, change.node)) +
            about_entry(by, change.node) + cite("5b.10") +
            grading::witnessed_by({member.reported.at(change.node).step, world_.latest_step()}));
  }

  member.reported[change.node] = {change.status, world_.latest_step()};
  member.unreported.erase(change.node);
}

Violation ReportChecker::missing_report() const {
  for (const auto& [process, member] : members_) {
    const auto [at, incarnation] = process;
    if (member.unreported.empty()) continue;
    if (!world_.is_up(at) || world_.incarnation(at) != incarnation) continue;

    // A pause also holds up outputs, so we wait until after the member has run again.
    if (member.last_handler == world_.now()) continue;
    for (const auto& [about, change] : member.unreported) {
      if (member.last_handler < change.since + time_to_report) continue;
      return describe(
                 "{} must report each change of its view, but it has not emitted Changed to say "
                 "that it {}",
                 name(at), describe_status(change.status, about)) +
             about_entry(at, about) + cite("5b.10") + grading::witnessed_by({change.step});
    }
  }
  return {};
}

std::optional<Status> ReportChecker::latest_report(NodeId at, NodeId about) const {
  const auto member = members_.find({at, world_.incarnation(at)});
  if (member == members_.end()) return std::nullopt;

  const auto report = member->second.reported.find(about);
  if (report == member->second.reported.end()) return std::nullopt;
  return report->second.status;
}

Violation ReportChecker::wrong_report(NodeId at, NodeId about) const {
  return describe("according to its outputs, {} {}", name(at),
                  describe_status(latest_report(at, about), about)) +
         about_entry(at, about) + cite("5b.10");
}

}  // namespace octet::membership::grader
