#include "graders/stage5-membership/shards/store.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "graders/harness/world/audit.h"
#include "graders/harness/world/steps.h"
#include "graders/stage5-membership/shards/maps.h"
#include "runtime/describe.h"

namespace octet::shards::grader {
namespace {

bool matches_operation(const Operation& operation, const Result& result) {
  if (std::holds_alternative<Change>(operation)) return std::holds_alternative<Map>(result);
  if (const auto* single = std::get_if<kv::Operation>(&operation)) {
    return std::holds_alternative<kv::Result>(result) &&
           kv::grader::fits(*single, std::get<kv::Result>(result));
  }
  const auto& [expected, steps] = std::get<Transaction>(operation);
  if (const auto* rejected = std::get_if<Rejected>(&result)) {
    return expected.contains(rejected->key) && expected.at(rejected->key) != rejected->value;
  }
  const auto* committed = std::get_if<Committed>(&result);
  return committed != nullptr && std::ranges::equal(steps, committed->results, kv::grader::fits);
}

}  // namespace

Store::Store(World& world, const Layout& layout)
    : world_(world),
      config_(config_of(layout)),
      ownership_(world, config_),
      calls_(world),
      maps_{config_.initial_map} {
  world.add_group({"client nodes", {admin, alice, bob, carol}});
  world.add_group({"controllers", controllers});
  for (const NodeId id : controllers) {
    world.add(id, [config = config_] { return grading::audited<make_controller, View>(config); });
  }

  for (const auto& [group, servers] : config_.groups) {
    world.add_group({fmt::format("group {}", group.value), servers});
    for (const NodeId id : servers) {
      world.add(id, [config = config_, group] {
        return grading::audited<make_group_server, View>(config, group);
      });
    }
  }

  for (const NodeId id : {admin, alice, bob, carol}) {
    world.add(id, [config = config_] { return grading::audited<make_store_client>(config); });
    world.listen<ClientOutput>(id,
                               [this, id](const ClientOutput& output) { on_output(id, output); });
  }

  world.run_for(700ms);  // usually enough for the first elections
}

NodeId Store::leader_of(const Nodes& servers) const {
  return *std::ranges::max_element(servers, {}, [this](NodeId id) {
    const View view = world_.is_up(id) ? world_.view<View>(id) : View();
    return view.leads ? view.applied + 1 : raft::Index{0};
  });
}

void Store::crash(const Nodes& nodes) {
  for (const NodeId id : nodes) world_.crash(id);
}

void Store::restart(const Nodes& nodes) {
  for (const NodeId id : nodes) {
    world_.crash(id);
    world_.restart(id);
  }
}

std::size_t Store::call(NodeId client, const Operation& operation) {
  const std::size_t call = calls_.size();
  const std::uint32_t lane = free_lane(client);
  const std::uint64_t number = calls_.next_number(client);
  const ClientInput input = Call{number, operation};

  std::uint64_t operation_id = 0;  // stays 0 for a change, which the trace doesn't show as a call
  if (std::holds_alternative<Change>(operation)) {
    changes_.push_back(call);
    world_.input(client, input);
  } else {
    operation_id = world_.call(trace::ClientId(lane), client, input, operation);
  }

  if (std::holds_alternative<Transaction>(operation)) history_.reset();
  if (const auto* single = std::get_if<kv::Operation>(&operation); single != nullptr && history_) {
    history_index_[call] = history_->invoke(lane, kv::grader::invocation_of(*single));
  }

  lanes_[lane] = calls_.begin(client, number, operation, operation_id);
  listener_(call);
  return call;
}

/// Finds an unused lane, since a trace has to show overlapping calls separately. Client 201 uses
/// lane 201, and then 20101, 20102 and so on.
std::uint32_t Store::free_lane(NodeId client) const {
  std::uint32_t lane = client.value;
  while (lanes_.contains(lane) && !has_ended(lanes_.at(lane))) {
    lane = lane == client.value ? lane * 100 + 1 : lane + 1;
  }
  return lane;
}

const Result* Store::result_of(std::size_t call) const {
  const auto* done = has_ended(call) ? std::get_if<Done>(&*calls_[call].end) : nullptr;
  return done == nullptr ? nullptr : &done->result;
}

void Store::on_output(NodeId client, const ClientOutput& output) {
  const std::uint64_t number = std::visit([](const auto& output) { return output.number; }, output);
  if (const auto call = calls_.end(client, number, output)) {
    end(*call, output);
    return;
  }

  world_.fail(
      "a call ends once",
      fmt::format("client {} reports the outcome of call {}, but has no such call in flight",
                  client.value, number) +
          cite("5h.2"));
}

void Store::end(std::size_t call, const ClientOutput& output) {
  const Calls::Call& record = calls_[call];
  const auto* done = std::get_if<Done>(&output);
  if (record.operation_id != 0 && done == nullptr)
    world_.end(record.operation_id, trace::Outcome::unknown);
  if (record.operation_id != 0 && done != nullptr) {
    const auto show = [&](const auto& got) {
      world_.end(record.operation_id, trace::Outcome::ok, got);
    };
    const auto* single = std::get_if<kv::Result>(&done->result);
    if (single != nullptr) {
      std::visit(show, *single);
    } else {
      std::visit(show, done->result);
    }
  }

  const Duration took = record.ended_at - record.at;
  constexpr Duration disk_allowance = 5ms;  // the output may have to wait for the client's disk
  const bool is_late = took > config_.request_timeout + disk_allowance;
  const bool gives_up_early = done == nullptr && took < config_.request_timeout;
  if (is_late || gives_up_early) {
    world_.fail("a client retries until request_timeout",
                fmt::format("request_timeout is {}, but {} ends after {}",
                            codec::duration_text(config_.request_timeout), to_string(record.what),
                            codec::duration_text(took)) +
                    cite("5h.2"));
  }

  for (const std::string& key : keys_of(record.what)) {
    if (ownership_.served_since(shard_of(map(), key)) > record.at)
      grading::mark("a shard arrives during a call");
  }

  if (done != nullptr) check_result(call, done->result);
  if (world_.failure().empty()) listener_(call);
}

void Store::check_result(std::size_t call, const Result& result) {
  const Operation& operation = calls_[call].what;
  if (!matches_operation(operation, result)) {
    world_.fail("a result fits its call",
                fmt::format("{} returns {}, which is not a possible result of that operation",
                            to_string(operation), to_string(result)) +
                    cite("5h.1"));
  } else if (std::holds_alternative<Change>(operation)) {
    check_changes();
  } else if (history_) {
    kv::grader::record_result(*history_, history_index_.at(call), std::get<kv::Result>(result));
    const std::string problem = history_->why_not_linearizable(keys_of(operation).front());
    if (problem.empty()) return;

    const bool has_moved = maps_.size() > 1 || !changes_.empty();
    world_.fail(
        "linearizability",
        problem.substr(0, problem.find_last_not_of('\n') + 1) +
            (has_moved
                 ? "\nvalues and the results of calls must survive a move" + cite("5h.1", "5h.5")
                 : "\nevery call must take effect at a single instant" + cite("5h.1")) +
            recent_events(operation));
  }
}

/// Since concurrent changes can take effect in any order, we wait for all to complete and then sort
/// by epoch.
void Store::check_changes() {
  if (!std::ranges::all_of(changes_, [this](std::size_t call) { return result_of(call); })) return;

  const auto map_of = [this](std::size_t call) { return std::get<Map>(*result_of(call)); };
  std::ranges::stable_sort(changes_, {}, [&](std::size_t call) { return map_of(call).epoch; });
  for (const std::size_t call : std::exchange(changes_, {})) {
    const std::string problem =
        check_map_change(std::get<Change>(calls_[call].what), map(), map_of(call));
    if (!problem.empty()) {
      world_.fail("a change makes the next map", problem + cite("5h.3"));
      return;
    }
    maps_.push_back(map_of(call));
  }

  const std::string violation = ownership_.check_owner_order(maps_);
  if (!violation.empty()) world_.fail("shards follow the maps", violation + cite("5h.4"));
}

Result Store::wait_for(std::size_t call, Violation why) {
  world_.run_until([&] { return has_ended(call); }, liveness_bound);
  if (result_of(call) != nullptr && world_.failure().empty()) return *result_of(call);
  if (why.rules.empty())
    why += history_ ? Violation(cite("5h.9"))
                    : "; a transaction is stuck or has left a lock behind" + cite("5i.4");
  fail(describe("{} of client {} is not done within {}, although ", to_string(calls_[call].what),
                calls_[call].node, codec::duration_text(liveness_bound)) +
       why + recent_events(calls_[call].what));
}

std::string Store::recent_events(const Operation& operation) const {
  const std::vector<std::string> keys = keys_of(operation);
  return keys.size() == 1 ? ownership_.recent_events(shard_of(map(), keys.front())) : "";
}

void Store::wait_for_all() {
  for (const std::size_t call : calls_.open()) {
    const bool may_time_out =
        calls_[call].at + config_.request_timeout < world_.now() + liveness_bound;
    if (may_time_out && world_.run_until([&] { return has_ended(call); }, liveness_bound)) continue;
    wait_for(call);
  }
}

std::string Store::get(NodeId client, const std::string& key) {
  return std::get<kv::Value>(std::get<kv::Result>(execute(client, kv::Get{key}))).value;
}

void Store::wait_for_moves(const Nodes& cut_off) {
  const auto is_settled = [&] { return ownership_.mismatch_with(map(), cut_off).empty(); };
  const bool in_time = grading::run_in_steps(world_, is_settled, liveness_bound, 50ms);
  const std::string violation = ownership_.check_owner_order(maps_);
  if (!violation.empty()) fail(violation + cite("5h.4"));
  if (in_time) return;
  fail(describe("{} after the last fault, {}", codec::duration_text(liveness_bound),
                ownership_.mismatch_with(map(), cut_off)) +
       cite("5h.6", "5h.9"));
}

void Store::move(std::uint32_t shard, Group to) {
  execute(admin, Move{Shard{shard}, to});
  wait_for_moves();
}

void Store::finish() {
  world_.heal();
  for (const NodeId id : world_.ids()) {
    world_.resume(id);
    world_.restart(id);
  }
  wait_for_all();
  wait_for_moves();

  std::set<std::string> keys;
  for (const Calls::Call& record : calls_.all()) {
    for (const std::string& key : keys_of(record.what)) keys.insert(key);
  }

  std::vector<std::size_t> reads;
  constexpr std::size_t max_open_calls = 10;  // as 5i.4 promises
  for (const std::string& key : keys) {
    if (reads.size() >= max_open_calls) wait_for(reads[reads.size() - max_open_calls]);
    reads.push_back(call(carol, kv::Get{key}));
  }
  for (const std::size_t read : reads) wait_for(read);
}

std::vector<std::string> keys_of(const Operation& operation) {
  std::vector<std::string> keys;
  const auto add = [&](const auto& step) { keys.push_back(step.key); };
  if (const auto* single = std::get_if<kv::Operation>(&operation)) std::visit(add, *single);
  if (const auto* all = std::get_if<Transaction>(&operation)) {
    for (const auto& condition : all->expected) keys.push_back(condition.first);
    for (const kv::Operation& step : all->steps) std::visit(add, step);
  }
  return keys;
}

}  // namespace octet::shards::grader
