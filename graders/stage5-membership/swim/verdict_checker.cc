#include "graders/stage5-membership/swim/verdict_checker.h"

#include <chrono>

#include "graders/harness/world/witnesses.h"
#include "runtime/codec/json.h"

namespace octet::membership::grader {

Violation VerdictChecker::on_entry(NodeId at, NodeId about, const MemberState& state) {
  const std::pair accused(about, state.incarnation);
  if (state.status == Status::suspect)
    first_suspicions_.try_emplace(accused, Suspicion{at, world_.now(), world_.latest_step()});
  if (state.status != Status::failed) return {};

  const Description verdict = describe("{} declares {} failed with incarnation number {}", name(at),
                                       name(about), state.incarnation) +
                              about_entry(at, about);
  const Citation rule = cite("5b.3").as(FailureKind::safety);

  const auto found = first_suspicions_.find(accused);
  if (found == first_suspicions_.end())
    return verdict + ", but no view has shown it as suspected with that number" + rule;

  // 5b.3 allows a suspicion to be up to one period shorter, and a clock can be 1% fast.
  const Duration min_time = (config_.suspicion_periods - 1) * config_.protocol_period * 98 / 100;
  const Suspicion& first = found->second;
  const Duration time = world_.now() - first.since;
  if (time >= min_time) return {};

  return verdict +
         describe(
             " only {} after {} first suspected it with that number, but it must have {} "
             "periods to refute",
             codec::duration_text(std::chrono::round<std::chrono::milliseconds>(time)),
             name(first.by), config_.suspicion_periods) +
         rule + grading::witnessed_by({first.step, world_.latest_step()});
}

}  // namespace octet::membership::grader
