#include "graders/stage2-clocks-rpc/ordering/lock_clients.h"

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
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
  world_.fail(
      "every request is granted",
      describe("process {} was never granted the lock, although it is free", who) + cite("2d.7"));
}

void LockClients::run_workload(Duration hold_time, std::size_t times, Duration pause) {
  workload_ = {.hold_time = hold_time, .times = times, .pause = pause};
}

void LockClients::expect_none_waiting() const {
  if (waiting_.empty() || !world_.failure().empty()) return;
  grading::fail(
      describe("process {} was never granted the lock, although it is free", *waiting_.begin()) +
      cite("2d.7").as_timeout());
}

void LockClients::on_entered(NodeId who) {
  if (!violation_.empty()) return;
  if (inside_) {
    violation_ = describe("process {} is still in the critical section, but process {} enters too",
                          *inside_, who) +
                 cite("2d.5");
  } else if (!waiting_.contains(who)) {
    violation_ =
        describe("only a process with a request may enter, but process {} enters without one",
                 who) +
        cite("2d.5");
  }
  if (!violation_.empty()) return;

  inside_ = who;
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
