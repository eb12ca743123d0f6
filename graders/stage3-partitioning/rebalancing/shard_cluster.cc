#include "graders/stage3-partitioning/rebalancing/shard_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/codec/json.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"

namespace octet::rebalancing::grader {
namespace {

/// Clients retry `redirect_delay` after a NotOwner, or after `reply_timeout` without a response.
constexpr Duration redirect_delay = 20ms;
constexpr Duration reply_timeout = 200ms;

/// After this many unanswered retries, a client stops until the test waits for its call. Otherwise
/// it would flood servers that are paused for days.
constexpr std::uint64_t max_unanswered = 25;

std::string client_name(std::uint64_t client) {
  return fmt::format("client {}", client);
}

}  // namespace

ShardCluster::ShardCluster(World& world, const std::vector<NodeId>& servers,
                           const SlotMap& initial_map, Duration retry)
    : world_(world), servers_(servers), initial_map_(initial_map), retry_(retry) {
  const Config config{.initial_map = initial_map, .retry_interval = retry};
  for (const NodeId id : servers) {
    world.add(id, [config] { return grading::audited<make_shard_server, View>(config); });
    world.listen<Output>(id, [this, id](const Output& output) { on_output(id, output); });
  }

  world.always("a slot has one server at most", [this] { return check_single_owner(); });
  world.always("a slot has a copy", [this] { return check_dropped_slots(); });
  world.always("a server keeps its latest map", [this] { return check_map_epochs(); });
  world.allow_playback<Input>({"3b.1", "3b.2", "3b.3", "3b.5"},
                              std::bind_front(&ShardCluster::play_back, this));
}

void ShardCluster::play_back(NodeId server, const Input& input) {
  if (const auto* update = std::get_if<NewMap>(&input)) {
    announce(update->map, {server});
    return;
  }

  const auto& [id, operation] = std::get<Request>(input);
  // The history knows neither about expiry nor about what ask() has written.
  const auto* put = std::get_if<Put>(&operation);
  if ((put != nullptr && put->expires) || !direct_replies_.empty()) return;

  // The script may have made this call before the playback took over.
  for (std::size_t i = 0; i < calls_.size() && played_calls_.size() < calls_.size(); ++i)
    played_calls_.emplace(calls_[i].id, i);
  if (played_calls_.contains(id)) {
    resend(played_calls_.at(id), server);
    return;
  }
  if (is_idle(id.client)) played_calls_[id] = call(id.client, operation, server);
}

ShardCluster::Observed& ShardCluster::observe(NodeId server) {
  Observed& known = known_[server];
  if (known.handled == world_.handled(server)) return known;

  const View now = view(server);
  for (const Slot slot : known.holds) {
    if (!now.held.contains(slot)) dropped_[slot] = server;
  }

  const bool has_restarted = known.incarnation != world_.incarnation(server);
  known = {.handled = world_.handled(server),
           .incarnation = world_.incarnation(server),
           .epoch = now.epoch,
           .durable = known.durable};

  for (const auto& [slot, held] : now.held) {
    known.holds.insert(slot);
    if (held.serves) known.serves.insert(slot);
    if (!held.serves && has_restarted) mark("a server restarts while it gives a slot away");
  }
  return known;
}

Violation ShardCluster::check_map_epochs() {
  for (const NodeId id : servers_) {
    if (!world_.is_up(id)) continue;
    Observed& known = observe(id);
    if (known.epoch < known.durable) {
      return describe("{} must keep map {}, even after a restart, but it shows map {}", name(id),
                      number(known.durable), number(known.epoch)) +
             about_epoch(id) + cite("3b.5");
    }
    if (world_.is_durable(id)) known.durable = known.epoch;
  }
  return "";
}

Violation ShardCluster::check_single_owner() {
  std::map<Slot, NodeId> servers;
  for (const NodeId id : servers_) {
    if (!world_.is_up(id)) continue;
    for (const Slot slot : observe(id).serves) {
      const auto [other, is_first] = servers.emplace(slot, id);
      if (is_first) continue;
      return describe("a slot must have at most one server, but {} and {} both serve slot {}",
                      name(other->second), name(id), slots::number(slot)) +
             about_slot(other->second, slot) + about_slot(id, slot) + cite("3b.2");
    }
  }
  return "";
}

/// Checks that each slot that a server has dropped is held by another. We wait until all servers
/// are up, since we can't see what the others have on disk.
Violation ShardCluster::check_dropped_slots() {
  if (!std::ranges::all_of(servers_, [&](NodeId id) { return world_.is_up(id); })) return "";
  for (const NodeId id : servers_) observe(id);

  for (const auto& drop : std::exchange(dropped_, {})) {
    const auto still_holds = [&](NodeId id) { return observe(id).holds.contains(drop.first); };
    if (std::ranges::any_of(servers_, still_holds)) continue;

    Description loss =
        describe("slot {} must not get lost, but it is gone from {}, and no other server holds it",
                 slots::number(drop.first), name(drop.second)) +
        about_slot(drop.second, drop.first);
    for (const NodeId id : servers_) loss += about_slot(id, drop.first);
    return loss + cite("3b.1", "3b.4");
  }
  return "";
}

ShardCluster::Application& ShardCluster::application(std::uint64_t client) {
  return applications_.try_emplace(client, Application{.map = initial_map_}).first->second;
}

Slot ShardCluster::slot_of(const Operation& operation) const {
  return slots::slot_of(initial_map_, slots::partition_of(initial_map_, key_of(operation)), 0);
}

NodeId ShardCluster::owner(std::uint64_t client, const Operation& operation) {
  const SlotMap& map = application(client).map;
  return slots::owner_of(map, slots::slot_of(map, slots::partition_of(map, key_of(operation)), 0));
}

std::size_t ShardCluster::call(std::uint64_t client, const Operation& operation,
                               std::optional<NodeId> first_server) {
  Application& state = application(client);
  const std::size_t number = history_.begin(client, operation);
  const RequestId id{client, ++state.last_number};
  state.call = number;
  state.unanswered = 0;
  ++state.asked;

  const NodeId server = first_server.value_or(owner(client, operation));
  if (world_.is_up(server)) ++unanswered_[{server, id}];
  const auto lane = trace::ClientId(static_cast<std::uint32_t>(client));
  const Request request{id, operation};
  const std::uint64_t operation_id = world_.call(lane, server, Input(request), operation);
  responses_.add_request(request);

  calls_.push_back(
      {.client = client, .id = id, .operation = operation, .operation_id = operation_id});
  schedule_retry(client, reply_timeout);
  return number;
}

void ShardCluster::retry_request(std::uint64_t client) {
  Application& state = application(client);
  const CallRecord& called = calls_.at(*state.call);
  ++state.asked;
  schedule_retry(client, reply_timeout);
  send_request(owner(client, called.operation), {called.id, called.operation});
}

/// The retry is skipped if the client finishes or sends another request first.
void ShardCluster::schedule_retry(std::uint64_t client, Duration time) {
  const std::uint64_t asked = application(client).asked;
  world_.at(world_.now() + time, [this, client, asked] {
    Application& state = application(client);
    if (state.call && state.asked == asked && ++state.unanswered <= max_unanswered)
      retry_request(client);
  });
}

void ShardCluster::send_request(NodeId server, const Request& request) {
  if (!world_.is_up(server)) return;
  ++unanswered_[{server, request.id}];
  world_.input(server, Input(request));
  responses_.add_request(request);
}

void ShardCluster::on_output(NodeId server, const Output& output) {
  responses_.add_response(server, output);
  const RequestId id = id_of(output);
  if (std::uint64_t& left = unanswered_[{server, id}]; left > 0) {
    --left;
  } else {
    world_.fail("a request has one answer",
                describe("a request must get one response each time it is sent, but {} responds to "
                         "request {} of {} more often than that",
                         name(server), id.number, client_name(id.client)) +
                    grading::about_value(id) + cite("3b.5"));
    return;
  }

  const auto asked = direct_replies_.find({server, id});
  if (asked != direct_replies_.end()) asked->second = output;

  const auto known = applications_.find(id.client);
  if (known == applications_.end()) return;
  Application& state = known->second;
  if (!state.call || calls_[*state.call].id != id) return;  // stale response
  state.unanswered = 0;

  if (const auto* done = std::get_if<Done>(&output)) {
    end(*state.call, done->result);
    return;
  }
  const SlotMap& map = std::get<NotOwner>(output).map;
  if (map.epoch > state.map.epoch) state.map = map;
  schedule_retry(id.client, redirect_delay);
}

void ShardCluster::end(std::size_t call, const Result& result) {
  CallRecord& called = calls_[call];
  application(called.client).call.reset();
  called.result = result;
  std::visit([&](const auto& got) { world_.end(called.operation_id, trace::Outcome::ok, got); },
             result);

  if (!result_matches(called.operation, result)) {
    world_.fail("a result is what its operation gives",
                fmt::format("a Get must return Found and a write Written, but {} gets {} for {}",
                            client_name(called.client), codec::shown(result).name,
                            to_string(called.operation)) +
                    cite("3b.5"));
    return;
  }

  history_.done(call, result, world_.latest_step());
  const Violation problem = history_.problem(call);
  if (problem.empty()) return;
  world_.fail(
      "nothing is lost or done twice",
      problem + (problem.witnesses.empty() ? about_last_response()
                                           : grading::witnessed_by({world_.latest_step()})));
}

bool ShardCluster::is_idle(std::uint64_t client) const {
  const auto known = applications_.find(client);
  return known == applications_.end() || !known->second.call;
}

Result ShardCluster::wait_until_done(std::size_t call) {
  const CallRecord& called = calls_.at(call);
  if (!is_done(call) && std::exchange(application(called.client).unanswered, 0) > max_unanswered)
    retry_request(called.client);

  if (world_.run_until([&] { return is_done(call); }, bound())) return result(call);

  const NodeId server = owner(called.client, called.operation);
  fail(grading::about({server}) + grading::about_value(called.id) +
       about_slot(server, slot_of(called.operation)) + about_epoch(server) +
       fmt::format("{} must complete within {} of retries, but {} still has no result",
                   to_string(called.operation), codec::duration_text(bound()),
                   client_name(called.client)) +
       cite("3b.7"));
}

Output ShardCluster::ask(NodeId server, RequestId id, const Operation& operation) {
  std::optional<Output>& answer = direct_replies_[{server, id}];
  answer.reset();
  send_request(server, {id, operation});

  if (!world_.run_until([&] { return answer.has_value(); }, bound())) {
    fail(describe("{} must respond to {}, but it does not within {}", name(server),
                  to_string(operation), codec::duration_text(bound())) +
         grading::about_value(id) + cite("3b.5"));
  }
  return *answer;
}

Result ShardCluster::ask_until_done(NodeId server, RequestId id, const Operation& operation) {
  const Duration end = world_.now() + bound();
  for (;;) {
    const Output answer = ask(server, id, operation);
    if (const auto* done = std::get_if<Done>(&answer)) return done->result;
    if (world_.now() >= end) {
      fail(describe("{} must execute {}, but it keeps responding with NotOwner for {}",
                    name(server), to_string(operation), codec::duration_text(bound())) +
           about_slot(server, slot_of(operation)) + about_epoch(server) +
           cite("3b.7").as_timeout());
    }
    world_.run_for(redirect_delay);
  }
}

void ShardCluster::expect_result(const Operation& operation, const Result& result,
                                 const Result& expected, const Violation& why) const {
  if (result == expected) return;
  fail(describe("{} must get {}, but gets {}: ", to_string(operation), to_string(expected),
                to_string(result)) +
       (why.rules.empty() ? why + cite("3b.3") : why) + about_last_response());
}

void ShardCluster::expect(std::uint64_t client, const Operation& operation, const Result& expected,
                          const Violation& why) {
  expect_result(operation, execute(client, operation), expected, why);
}

void ShardCluster::expect_at(NodeId server, RequestId id, const Operation& operation,
                             const Result& expected, const Violation& why) {
  expect_result(operation, ask_until_done(server, id, operation), expected, why);
}

Found ShardCluster::force_compaction(NodeId server, const std::string& key, int large_values) {
  const auto put = [&](const std::string& value) {
    constexpr std::uint64_t filler_client = 900;  // an ID that no test uses
    return ask_until_done(server, {.client = filler_client, .number = ++filler_writes_},
                          Put{key, value});
  };
  for (int i = 0; i < 300; ++i) put("a");
  for (int i = 0; i < large_values; ++i) put(std::string(100'000, 'b'));
  return {"much", std::get<Written>(put("much")).version};
}

}  // namespace octet::rebalancing::grader
