#include "graders/stage7-crdt-bft/pbft/pbft_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::pbft::grader {

using grading::fail;

namespace {

std::vector<NodeId> client_ids(std::size_t count) {
  std::vector<NodeId> ids;
  for (std::uint32_t i = 0; i < count; ++i) ids.emplace_back(70 + 3 * i);
  return ids;
}

}  // namespace

Cluster::Cluster(World& world, const Setup& setup)
    : Replicas(world, grading::audited<make_replica, ReplicaView>, setup.common,
               setup.common.request_timeout, setup.replicas, client_ids(setup.clients)),
      liveness_timeouts_(setup.liveness_timeouts),
      stall_hint_(setup.stall_hint) {
  last_address_ = 1000;  // above all client ids
  // One client starts beyond 32 bits, to catch solutions that truncate request numbers.
  if (clients_.size() > 2) request_numbers_[clients_[1]] = std::uint64_t{1000} << 32;

  for (const NodeId id : replicas()) {
    world.add(id, intercepted(id, [=, this] { return make_(config(id)); }));
    world.listen<ReplicaOutput>(id, [=, this](const ReplicaOutput& output) {
      if (is_byzantine(id)) return;
      const Executed& executed = std::get<Executed>(output);
      if (is_byzantine(executed.client)) {  // could have signed any request
        grading::mark("a request of a Byzantine node is executed");
        history_.invoke(executed.client, {executed.number, executed.payment});
      }
      report_violation(history_.execute(id, executed));
    });
  }

  for (const NodeId id : clients_) {
    world.add(id, intercepted(id, [=, this] { return grading::audited<make_client>(config(id)); }));
    world.listen<ClientOutput>(id, [=, this](const ClientOutput& output) {
      on_client_output(id, std::get<Result>(output));
    });
  }
}

NodeId Cluster::primary() const {
  const auto correct =
      std::ranges::find_if(replicas(), [this](NodeId id) { return is_correct(id); });
  const NodeId primary = world_.view<ReplicaView>(*correct).primary;
  if (!std::ranges::contains(replicas(), primary)) {
    fail(describe("replica {} shows node {} as the primary, which is not a replica", *correct,
                  primary) +
         cite("7f.2"));
  }
  return primary;
}

void Cluster::watch_view_changes(bool checks_timers) {
  const auto check = [=, this,
                      views = std::map<NodeId, std::uint64_t>()](const Handled& handled) mutable {
    const NodeId at = handled.at;
    if (is_byzantine(at)) return Violation();

    const std::uint64_t view = world_.view<ReplicaView>(at).view;
    const std::uint64_t before = std::exchange(views[at], view);
    if (view == before) return Violation();
    if (view < before) {
      return describe("replica {} goes back from view {} to view {}, but views must never decrease",
                      at, before, view) +
             cite("7f.5");
    }

    std::uint64_t latest = before;
    std::size_t requesters = 1;  // replicas that may have asked for view `before`, including `at`
    for (const NodeId id : without({at})) {
      latest = std::max(latest, views[id]);
      if (is_byzantine(id) || views[id] >= before) ++requesters;
    }

    if (view > latest + max_faulty() + 1) {  // allow skipping up to f distrusted primaries
      return describe("replica {} goes to view {}, but no correct replica has left view {}", at,
                      view, latest) +
             cite("7f.7", "7f.2");
    }

    const bool is_timeout = handled.message.empty();
    if (!checks_timers || !is_timeout || requesters > 2 * max_faulty()) return Violation();
    return describe(
               "replica {} times out of view {}, although only {} of the required 2f + 1 replicas "
               "have requested that view",
               at, before, requesters) +
           cite("7f.7");
  };

  watch("replicas change views together", check);
}

Duration Cluster::invoked_at(const Executed& request) const {
  const auto time = invoked_at_.find({request.client, request.number});
  return time == invoked_at_.end() || is_byzantine(request.client) ? Duration() : time->second;
}

/// All clients share one account, so that each balance reveals which payments came earlier.
void Cluster::pay(NodeId client) {
  const std::uint64_t number = request_numbers_[client] + 1;
  const bool is_withdrawal = number % 4 == 0;
  if (is_withdrawal) {
    pay(client, {.from = "all", .to = fmt::format("client {}", client.value), .amount = 1000});
    return;
  }

  // A deposit's amount encodes the request and the client, so different orders give different
  // balances.
  pay(client, {.from = "", .to = "all", .amount = 100 * (number % 1000) + client.value});
}

void Cluster::pay(NodeId client, const Payment& payment) {
  request_numbers_[client] += client == clients_.front() ? 3 : 1;  // request numbers can have gaps

  const Invoke invoke{request_numbers_[client], payment};
  history_.invoke(client, invoke);
  invoked_at_[{client, invoke.number}] = world_.now();
  if (!is_byzantine(client)) pending_.insert(client);
  world_.input(client, ClientInput(invoke));
}

void Cluster::pay_if_idle(NodeId client) {
  if (is_byzantine(client)) {
    world_.crash(client);
    world_.restart(client);  // abandon the last request
  }
  if (!pending_.contains(client)) pay(client);
}

void Cluster::pay_all() {
  for (const NodeId client : clients_) {
    if (is_correct(client)) pay(client);
  }
}

void Cluster::pay_all(const std::vector<NodeId>& clients) {
  for (const NodeId client : clients) pay(client);
}

void Cluster::keep_paying(NodeId client, Duration until) {
  pays_until_[client] = until;
  pay(client);
}

void Cluster::crash_client(NodeId client) {
  world_.crash(client);
  pending_.erase(client);
}

void Cluster::drop_replies() {
  for (const NodeId id : replicas()) {
    for (const NodeId client : clients_) world_.cut_one_way(id, client);
  }
}

void Cluster::on_client_output(NodeId client, const Result& result) {
  if (byzantine_.contains(client)) return;
  if (pending_.erase(client) == 0 || result.number != request_numbers_[client]) {
    report_violation(fmt::format("client {} reports a result for request {}, which it never made "
                                 "or has already reported",
                                 client.value, result.number) +
                     cite("7f.4"));
    return;
  }

  report_violation(history_.finish(client, result));
  if (world_.now() < pays_until_[client]) pay(client);
}

void Cluster::report_violation(const Violation& problem) {
  if (!problem.empty()) world_.fail("replicas and clients work correctly", problem);
}

void Cluster::expect_result(NodeId client) {
  if (world_.run_until([=, this] { return !pending_.contains(client); }, liveness_timeout())) {
    return;
  }
  fail(describe("expected a result within {}, because at most f replicas are faulty, but client {} "
                "is still "
                "waiting for the result of request {}",
                codec::duration_text(liveness_timeout()), client, request_numbers_.at(client)) +
       cite("7f.7") + stall_hint_);
}

void Cluster::expect_results() {
  for (const NodeId client : clients_) expect_result(client);
}

void Cluster::expect_progress() {
  expect_results();
  pay_all();
  expect_results();
}

void Cluster::expect_agreement() {
  expect_progress();
  expect_same_state();
}

void Cluster::expect_same_state() {
  // We wait before calling a result forged, because a client can have its result before the
  // replicas report executing the request (§5.1 of the paper).
  const auto is_complete = [this] {
    return describe_divergence().empty() && history_.find_forged_result().empty();
  };
  if (world_.run_until(is_complete, liveness_timeout())) return;

  if (describe_divergence().empty()) {
    report_violation(history_.find_forged_result());
    return;
  }
  fail(describe("expected all correct replicas to reach the same state within {}; {}",
                codec::duration_text(liveness_timeout()), describe_divergence()) +
       cite("7f.6") + stall_hint_);
}

Description Cluster::describe_divergence() const {
  for (const NodeId id : replicas()) {
    if (!is_correct(id)) continue;
    const ReplicaView view = world_.view<ReplicaView>(id);
    if (view.executed < executed()) {
      return describe("replica {} has executed {} requests, while others have executed {}", id,
                      view.executed, executed());
    }
    if (view.executed > executed() || view.bank != history_.bank(view.executed)) {
      return describe("the accounts of replica {} are wrong", id);
    }
  }
  return "";
}

}  // namespace octet::pbft::grader
