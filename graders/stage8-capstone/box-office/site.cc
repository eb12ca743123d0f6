#include "graders/stage8-capstone/box-office/site.h"

#include <algorithm>

#include "graders/harness/world/audit.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/describe.h"
#include "stage8-capstone/api/box-office/solution.h"
#include "testing/random.h"

namespace octet::box_office::grader {

using namespace std::chrono_literals;
using grading::audited;
using service::grader::between;

/// Receiving this many messages costs a server as much as the work for one request.
constexpr int messages_per_request = 100;

/// How long a late result of the store takes, counted from the call.
constexpr Duration late_result_time = 9s;

Hardware draw_hardware(std::uint64_t seed) {
  Random random(seed, "hardware");
  constexpr std::uint64_t min_capacity = 140;
  constexpr std::uint64_t max_capacity = 200;
  return {.cores = grading::one_of<std::size_t>(random, {1, 2, 4}),
          .capacity = static_cast<std::int64_t>(min_capacity +
                                                random.below(max_capacity - min_capacity + 1))};
}

Site::Site(sim::World& world, Hardware hardware)
    : world_(world), random_(world.seed(), "site"), ledger_(world), hardware_(hardware) {
  messages_ = world.observe([this](const sim::Envelope& sent) { on_message(sent); });

  for (const NodeId id : stores) {
    world.add(id, [config = raft::Config{.servers = stores}] {
      return audited<kv::make_kv_server>(config, consensus::Algorithm::raft);
    });
  }
  world.add(store_client, [config = kv::ClientConfig{.servers = stores}] {
    return audited<kv::make_kv_client>(config);
  });
  world.listen<kv::ClientOutput>(store_client, [this](const auto& each) { on_store_result(each); });

  for (const NodeId id : gateways) {
    world.add(id, [config = Config{gateways, servers, hardware.cores, random_.next()}] {
      return audited<make_gateway>(config);
    });
    world.listen<GatewayOutput>(id, [this, id](const GatewayOutput& output) {
      on_response(id, std::get<Response>(output));
    });
  }

  for (const NodeId id : servers) {
    world.add(id, [config = Config{gateways, servers, hardware.cores, random_.next()}] {
      return audited<make_server>(config);
    });
    machines_[id] = {};

    const auto on_output = [this, id](const ServerOutput& output) {
      const Caller caller = {id, world_.incarnation(id)};
      std::visit([&](const auto& request) { perform(caller, request); }, output);
    };
    world.listen<ServerOutput>(id, on_output);
    std::ranges::for_each(world.outputs<ServerOutput>(id), on_output);  // emitted during start()
  }
}

std::uint64_t Site::send(const Operation& operation, std::uint64_t client, bool is_abusive) {
  const Request request = {
      .id = history_.requests.size() + 1, .client = client, .operation = operation};
  NodeId gateway = grading::one_of(random_, gateways);
  if (!world_.is_up(gateway)) gateway = gateway == gateways[0] ? gateways[1] : gateways[0];

  const auto* const buy = std::get_if<Buy>(&operation);
  const bool is_for_free_seat = buy != nullptr && !ledger_.is_sold_to_rival(*buy);
  history_.requests.push_back({.request = request,
                               .gateway = gateway,
                               .sent = world_.now(),
                               .is_abusive = is_abusive,
                               .is_for_free_seat = is_for_free_seat});
  ledger_.note_request(request);

  world_.input(gateway, GatewayInput(request));
  return request.id;
}

Duration Site::mean_service_time() const {
  return Duration(1s) * static_cast<std::int64_t>(servers.size() * hardware_.cores) /
         hardware_.capacity;
}

/// Returns the time at which the server's next core becomes free, which the caller advances to
/// reserve that core.
Duration& Site::next_free_core(NodeId server) {
  Machine& machine = machines_.at(server);
  const std::uint64_t incarnation = world_.incarnation(server);
  if (std::exchange(machine.incarnation, incarnation) != incarnation) machine.free_at.clear();
  machine.free_at.resize(hardware_.cores);
  Duration& free_at = *std::ranges::min_element(machine.free_at);
  return free_at = std::max(free_at, world_.now());
}

void Site::on_message(const sim::Envelope& message) {
  if (machines_.contains(message.to)) {
    next_free_core(message.to) += mean_service_time() / messages_per_request;
  }

  // Messaging the store directly would bypass the queue that limits its capacity.
  const auto is_of_store = [&](NodeId id) { return id >= store_client; };
  if (is_of_store(message.from) == is_of_store(message.to)) return;
  world_.fail(
      "the store is reached through calls",
      describe("node {} sends a message to node {}, but the only way to the store is kv::Call",
               message.from, message.to) +
          cite("8k.5") + grading::witnessed_by({world_.latest_step()}));
}

RequestRecord* Site::find(NodeId node, std::uint64_t id) {
  if (id >= 1 && id <= history_.requests.size()) return &history_.requests[id - 1];
  world_.fail(
      "requests come from users",
      describe("node {} refers to request {}, which no user has sent", node, id) + cite("8k.5"));
  return nullptr;
}

void Site::on_response(NodeId gateway, const Response& response) {
  RequestRecord* const record = find(gateway, response.id);
  if (record == nullptr) return;

  if (!record->result && gateway == record->gateway) {
    record->result = response.result;
    record->responded = world_.now();
  }

  if (std::holds_alternative<Unavailable>(response.result)) return;
  const auto is_done = [&](const WorkRecord& work) { return work.finished <= world_.now(); };
  if (std::ranges::none_of(record->work, is_done)) {
    world_.fail("a result requires work",
                describe("gateway {} responds to request {} before any server has {} its Work",
                         gateway, response.id, record->work.empty() ? "emitted" : "finished") +
                    about_request(response.id) + cite("8k.5"));
  }

  ledger_.note_result(gateway, *record, response.result);
}

void Site::slow_down(NodeId server, std::int64_t factor, Duration time) {
  machines_.at(server).slowdown = factor;
  machines_.at(server).slow_until = world_.now() + time;
}

void Site::crash_store(NodeId id, Duration time) {
  world_.crash(id);
  world_.at(world_.now() + time, [=, this] { world_.restart(id); });
}

void Site::degrade_network(Duration time) {
  const auto is_hit = [this, end = world_.now() + time](const sim::Envelope& message) {
    return world_.now() < end && message.from < store_client && grading::one_in(random_, 5);
  };
  world_.drop(is_hit);
  world_.duplicate(is_hit, 20ms);
}

void Site::cut_link(NodeId one, NodeId other, Duration time) {
  world_.cut_one_way(one, other);
  world_.cut_one_way(other, one);
  world_.at(world_.now() + time, [=, this] { world_.reconnect({one}); });
}

void Site::pause(NodeId id, Duration time) {
  world_.pause(id);
  world_.at(world_.now() + time, [=, this] { world_.resume(id); });
}

void Site::take_down(NodeId id, Duration time) {
  world_.crash(id);
  constexpr std::int64_t twice_as_fast = 1'000'000;  // in parts per million
  world_.skew_clock(id, twice_as_fast);              // the clock runs ahead while the node is down
  world_.at(world_.now() + time, [=, this] {
    world_.skew_clock(id, 0);
    world_.restart_with_empty_disk(id);
  });
}

void Site::perform(Caller caller, const Work& work) {
  RequestRecord* const record = find(caller.server, work.request);
  if (record == nullptr) return;

  const Machine& machine = machines_.at(caller.server);
  Duration& free_at = next_free_core(caller.server);
  const Duration start = free_at;
  const Duration cost = between(random_, mean_service_time() / 2, mean_service_time() * 3 / 2);
  // A slowdown stretches only the part of the work that is done before it ends.
  const Duration slow_time =
      std::clamp<Duration>(machine.slow_until - start, 0s, machine.slowdown * cost);
  free_at = start + slow_time + (cost - slow_time / machine.slowdown);

  record->work.push_back(
      {.server = caller.server, .queued = world_.now(), .started = start, .finished = free_at});
  world_.at(free_at, [=, this] { deliver(caller, Worked{work.job}); });
}

void Site::perform(Caller caller, const Charge& charge) {
  if (world_.now() < provider_down_until_) {
    ledger_.note_lost_charge(caller.server, charge);
    return;
  }

  std::vector<ChargeRecord>& charges = history_.charges[charge.order];
  const bool is_lost = random_.below(100) < payment_loss_percent_ ||
                       (charges.empty() && world_.now() < loses_first_charges_until_);
  charges.push_back({.server = caller.server, .sent = world_.now(), .is_lost = is_lost});

  // Half of the losses hit the charge itself, and the other half only its response.
  if (is_lost && grading::one_in(random_, 2)) {
    ledger_.note_lost_charge(caller.server, charge);
    return;
  }

  if (idempotency_keys_.insert(charge.idempotency_key).second) {
    ledger_.note_charge(caller.server, charge);
  }

  if (is_lost) return;
  world_.at(world_.now() + between(random_, 20ms, 80ms),
            [=, this] { deliver(caller, Charged{charge.idempotency_key}); });
}

void Site::perform(Caller caller, const kv::Call& call) {
  caller.number = call.number;
  caller.record = history_.store_calls.size();

  store_free_at_ =
      std::max(store_free_at_, world_.now()) + Duration(1s) / hardware_.store_capacity();
  history_.store_calls.push_back({world_.now(), store_free_at_});

  world_.at(store_free_at_, [=, this, incarnation = world_.incarnation(store_client)] {
    if (world_.incarnation(store_client) == incarnation) call_store(caller, call.operation);
  });
}

/// Passes a call to the store's client, unless an injected fault ends it first.
void Site::call_store(const Caller& caller, const kv::Operation& operation) {
  if (world_.now() < fails_calls_until_ && grading::one_in(random_, call_failure_odds_)) {
    if (grading::one_in(random_, 3)) {
      deliver(caller, kv::Failed{caller.number});
      return;
    }
    deliver(caller, kv::Unknown{caller.number});
    if (grading::one_in(random_, 2)) return;  // otherwise the call still takes effect
  } else {
    calls_[last_call_ + 1] = caller;
  }

  world_.input(store_client, kv::ClientInput(kv::Call{++last_call_, operation}));
}

void Site::on_store_result(kv::ClientOutput output) {
  const auto pass_on = [this](auto& result) {
    const auto call = calls_.extract(result.number);
    if (!call) return;

    const Caller caller = call.mapped();
    result.number = caller.number;
    Window& stay = history_.store_calls[caller.record];
    stay.end = world_.now();

    const Machine& machine = machines_.at(caller.server);
    const bool is_late = stay.end < machine.late_until && random_.below(100) < machine.late_percent;
    if (!is_late) {
      deliver(caller, result);
      return;
    }

    stay.end = std::clamp<Duration>(stay.begin + late_result_time, stay.end, machine.late_until);
    world_.at(stay.end, [=, this] { deliver(caller, result); });
  };
  std::visit(pass_on, output);
}

void Site::deliver(const Caller& caller, const ServerInput& input) {
  if (world_.incarnation(caller.server) != caller.incarnation) return;

  if (const auto* const charged = std::get_if<Charged>(&input)) {
    ledger_.note_receipt(caller.server, *charged);
  } else if (!std::holds_alternative<Worked>(input)) {
    const Duration began = history_.store_calls[caller.record].begin;
    if (world_.now() - began > user_timeout) {
      ledger_.note_bad_call(caller.server, began, "returns late");
    }
    if (std::holds_alternative<kv::Failed>(input)) {
      ledger_.note_bad_call(caller.server, began, "ends as Failed");
    }
    if (std::holds_alternative<kv::Unknown>(input)) {
      ledger_.note_bad_call(caller.server, began, "ends as Unknown");
    }
  }

  world_.input(caller.server, input);
}

void Site::crash_everything() {
  ledger_.note_total_crash();
  for (const NodeId id : world_.ids()) world_.crash(id);

  store_free_at_ = {};
  last_call_ = 0;
  calls_.clear();

  for (const NodeId id : stores) world_.restart(id);
  world_.restart(store_client);
  for (const NodeId id : servers) world_.jump_clock(id, 24h).restart_with_empty_disk(id);
  for (const NodeId id : gateways) world_.jump_clock(id, 24h).restart_with_empty_disk(id);
}

}  // namespace octet::box_office::grader
