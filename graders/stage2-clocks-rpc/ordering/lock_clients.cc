#include "graders/stage2-clocks-rpc/ordering/lock_clients.h"

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/describe.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::mutual_exclusion::grader {

LockClients::LockClients(sim::World& world, const std::vector<NodeId>& members)
    : world_(world), members_(members) {
  for (const NodeId id : members_) {
    world_.add(id, [this] { return grading::audited<make_mutual_exclusion>({members_}); });
    world_.listen<Output>(id, [this, id](const Output&) { on_entered(id); });
  }
  world_.always("at most one process is inside", [this] { return violation_; });
}

void LockClients::request(NodeId who) {
  waiting_.insert(who);
  requested_at_[who] = world_.now();
  world_.input(who, Input(Request{}));
}

void LockClients::release(NodeId who) {
  if (inside_ == who) inside_.reset();
  world_.input(who, Input(Release{}));
}

void LockClients::enter(NodeId who) {
  constexpr Duration timeout = std::chrono::minutes(1);  // allows for delayed messages
  request(who);
  if (world_.run_until([&] { return inside_ == who; }, timeout)) return;
  world_.fail("every request is granted", describe_wait(who) + cite("2d.7"));
}

void LockClients::run_workload(Duration hold_time, std::size_t times, Duration pause) {
  workload_ = {.hold_time = hold_time, .times = times, .pause = pause};
}

void LockClients::expect_none_waiting() const {
  if (waiting_.empty() || !world_.failure().empty()) return;
  grading::fail(describe_wait(longest_waiting()) + cite("2d.7").as_timeout());
}

Description LockClients::describe_wait(NodeId who) const {
  const auto waited =
      std::chrono::duration_cast<std::chrono::seconds>(world_.now() - requested_at_.at(who));
  const Description wait =
      describe("process {} has been waiting for the lock for {} s", who, waited.count());
  if (inside_) return wait + describe(", while process {} is inside", *inside_);
  return wait + ", although no process is inside";
}

Description LockClients::about_oldest_request() const {
  return waiting_.empty() ? Description() : grading::about({longest_waiting()});
}

NodeId LockClients::longest_waiting() const {
  return std::ranges::min(waiting_, {}, [this](NodeId who) { return requested_at_.at(who); });
}

void LockClients::on_entered(NodeId who) {
  if (!violation_.empty()) return;
  const auto both_entries = [this] {
    return grading::witnessed_by({entered_in_, world_.latest_step()});
  };
  if (inside_ == who) {
    violation_ =
        describe("process {} enters again while it is still in the critical section", who) +
        cite("2d.5") + both_entries();
  } else if (inside_) {
    violation_ = describe("process {} is still in the critical section, but process {} enters too",
                          *inside_, who) +
                 cite("2d.5") + both_entries();
  } else if (!waiting_.contains(who)) {
    violation_ =
        describe("only a process with a request may enter, but process {} enters without one",
                 who) +
        cite("2d.5");
  }
  if (!violation_.empty()) return;

  inside_ = who;
  entered_in_ = world_.latest_step();
  waiting_.erase(who);
  entries_.push_back(who);
  if (workload_) world_.at(world_.now() + workload_->hold_time, [this, who] { leave(who); });
}

/// Releases the lock, and schedules the next request if the workload has one left.
void LockClients::leave(NodeId who) {
  release(who);
  const auto times = static_cast<std::size_t>(std::ranges::count(entries_, who));
  if (times >= workload_->times) return;
  world_.at(world_.now() + workload_->pause, [this, who] { request(who); });
}

}  // namespace octet::mutual_exclusion::grader
