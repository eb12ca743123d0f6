#include "graders/stage5-membership/swim/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "graders/stage5-membership/swim/swim_group.h"
#include "runtime/describe.h"

namespace octet::membership::grader {
namespace {

using model_checker::Snapshot;

std::optional<MemberState> belief(const Snapshot& at, NodeId id, NodeId about) {
  const auto view = at.view<SwimView>(id);
  if (view == nullptr || !view->members.contains(about)) return std::nullopt;
  return view->members.at(about);
}

bool has_reported(const Snapshot& at, NodeId id, NodeId about, std::optional<Status> status = {}) {
  return std::ranges::any_of(at.outputs<SwimOutput>(id), [&](const SwimOutput& output) {
    const Changed& change = std::get<Changed>(output);
    return change.node == about && change.status == status.value_or(change.status);
  });
}

Violation check_self_reports(const Snapshot& at) {
  for (const NodeId id : at.nodes()) {
    if (has_reported(at, id, id)) return describe("{} reports itself", name(id)) + cite("5b.10");
  }
  return "";
}

/// This invariant assumes no crashes, in which a member would forget its incarnation number.
Violation check_numbers(const Snapshot& at) {
  for (const NodeId member : at.nodes()) {
    for (const NodeId id : at.nodes()) {
      const auto own = belief(at, member, member);
      const auto known = belief(at, id, member);
      if (!own || !known || known->incarnation <= own->incarnation) continue;
      return describe("{} lists {} with incarnation number {}, but that member's own number is {}",
                      name(id), name(member), known->incarnation, own->incarnation) +
             about_entry(id, member) + about_entry(member, member) + cite("5b.4");
    }
  }
  return "";
}

/// This is a goal rather than an invariant, because a correct member is allowed to forget a failed
/// one after 100 periods.
bool is_revived(const Snapshot& at) {
  const auto has_revived_it = [&](NodeId id) {
    return has_reported(at, id, 40, Status::failed) && belief(at, id, 40) == MemberState{};
  };
  return has_revived_it(3) && has_revived_it(77);
}

const grading::NamedModel swim_sandbox(
    "5b", "sandbox",
    "Four members join through the seed, member 3. What does it take to get a healthy member "
    "suspected, and how does it defend itself?",
    [] {
      model_checker::Model model = swim_members({3, 13, 40, 58, 77});
      model.inputs = {{77, encode(SwimInput(Leave{}))}};
      return model;
    });

const grading::NamedModel three_members(
    "5b", "three",
    "Members 40 and 77 join through the seed, member 3. Lose a ping so that a relay has to help, "
    "and then make a member suspect a healthy one, which must refute the suspicion.",
    [] {
      model_checker::Model model = swim_members({3, 40, 77});
      model.inputs = {{77, encode(SwimInput(Leave{}))}};
      return model;
    });

const grading::NamedModel crashing_members(
    "5b", "crashes",
    "Members 40 and 77 join through the seed, member 3. Crash one, let the others declare it "
    "failed, and restart it. How does it learn which incarnation number it needs?",
    [] {
      model_checker::Model model = swim_members({3, 40, 77});
      model.max_crashes = 1;
      model.invariants = {{"no member reports itself", check_self_reports}};
      return model.goal("member 40 has failed and is still down, but an old update has revived it",
                        is_revived);
    });

}  // namespace

model_checker::Model swim_members(const std::vector<NodeId>& ids, SwimConfig config) {
  config.seeds = {ids.front()};
  model_checker::Model model{
      .nodes = ids, .make = [config](NodeId) { return make_member(config); }, .max_duplicates = 1};
  model.invariant("no member reports itself", check_self_reports);
  return model.invariant("only a member itself raises its number", check_numbers);
}

}  // namespace octet::membership::grader
