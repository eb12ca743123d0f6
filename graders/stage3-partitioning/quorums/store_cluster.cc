#include "graders/stage3-partitioning/quorums/store_cluster.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/codec/json.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"
#include "runtime/text/untrusted_text.h"

namespace octet::store::grader {
namespace {

using grading::about_field;
using grading::quote_briefly;
using grading::witnessed_by;

/// Formats a request like a call, as in `Put("k", "a")`.
Description call_text(const Input& input) {
  // The explanation should follow a value, but not a key, which all requests for it share.
  const auto argument = [](const std::string& key) -> std::string { return quote_briefly(key); };
  const auto level = [](Level asked) -> std::string {
    if (asked == Level::eventual) return "";
    return asked == Level::strong ? "strong " : "causal ";
  };

  if (const auto* get = std::get_if<Get>(&input))
    return fmt::format("{}Get({})", level(get->level), argument(get->key));
  if (const auto* put = std::get_if<Put>(&input))
    return describe("{}Put({}, {})", level(put->level), argument(put->key),
                    quote_briefly(put->value));
  const auto& del = std::get<Delete>(input);
  return fmt::format("{}Delete({})", level(del.level), argument(del.key));
}

trace::Outcome outcome_of(const Output& output) {
  if (std::holds_alternative<Failed>(output)) return trace::Outcome::failed;
  return std::holds_alternative<Unknown>(output) ? trace::Outcome::unknown : trace::Outcome::ok;
}

const std::string& key_of(const Input& request) {
  if (const auto* get = std::get_if<Get>(&request)) return get->key;
  if (const auto* put = std::get_if<Put>(&request)) return put->key;
  return std::get<Delete>(request).key;
}

Description describe_outcome(const ClientCall& asked, const char* demand) {
  return describe("{} at node {} {}, but it ended as {}", call_text(asked.what), asked.node, demand,
                  codec::shown(*asked.end).name);
}

}  // namespace

std::uint64_t number_of(const Output& output) {
  return std::visit([](const auto& end) { return end.number; }, output);
}

bool is_success(const Output& output) {
  return outcome_of(output) == trace::Outcome::ok;
}

std::vector<NodeId> nodes_of_size(std::size_t size) {
  return first_of({21, 4, 37, 9, 2, UINT32_MAX, 16, 1}, size);
}

Config config_of(const Setup& setup) {
  const std::vector<NodeId> members =
      nodes_of_size(setup.members == 0 ? setup.nodes : setup.members);
  SlotMap map{.epoch = Epoch{1}, .replicas = setup.replicas, .owners = {}};
  for (std::uint32_t partition = 0; partition < setup.partitions; ++partition) {
    for (std::uint32_t replica = 0; replica < setup.replicas; ++replica) {
      map.owners.push_back(members[(partition + replica) % members.size()]);
    }
  }

  return {.initial_map = map,
          .reads = setup.reads,
          .writes = setup.writes,
          .sloppy = setup.sloppy,
          .request_timeout = setup.request_timeout,
          .retry_interval = setup.retry_interval,
          .repair_interval = setup.repair_interval,
          .max_batch_bytes = setup.max_batch_bytes};
}

std::vector<Slot> slots_of(const SlotMap& map, const std::string& key) {
  const auto partition = slots::partition_of(map, key);
  std::vector<Slot> slots(map.replicas);
  for (std::uint32_t i = 0; i < map.replicas; ++i) slots[i] = slots::slot_of(map, partition, i);
  return slots;
}

std::vector<NodeId> owners_of(const SlotMap& map, const std::string& key) {
  std::vector<NodeId> owners;
  for (const Slot slot : slots_of(map, key)) owners.push_back(slots::owner_of(map, slot));
  return owners;
}

StoreCluster::StoreCluster(World& world, const Setup& setup)
    : world_(world),
      config_(config_of(setup)),
      nodes_(nodes_of_size(setup.nodes)),
      calls_(world),
      checker_(!setup.sloppy && setup.reads + setup.writes > setup.replicas) {
  check_on_completion("a read shows what was written", [this](std::size_t request) {
    const ClientCall& asked = calls_[request];
    Violation violation = checker_.end(request, *asked.end, ended_in_[request]);
    if (violation.empty()) return violation;
    return describe("node {} responded to {}: ", asked.node, call_text(asked.what)) + violation +
           witnessed_by({ended_in_[request]});
  });

  for (const NodeId id : nodes_) {
    world.add(id, [config = config_] { return grading::audited<make_store_node, View>(config); });
    world.listen<Output>(id, [this, id](const Output& output) { on_output(id, output); });
  }

  world.allow_playback<Input>({"3e.2", "3e.3", "3e.5", "3e.6"},
                              std::bind_front(&StoreCluster::play_back, this));
}

void StoreCluster::play_back(NodeId node, const Input& input) {
  if (const auto* update = std::get_if<NewMap>(&input)) announce(update->map, {node});
  if (const auto* asked = std::get_if<Get>(&input)) get(node, asked->key);
  if (const auto* asked = std::get_if<Put>(&input))
    put(node, asked->key, asked->value, context_like(asked->context, asked->key));
  if (const auto* asked = std::get_if<Delete>(&input))
    del(node, asked->key, context_like(asked->context, asked->key));
}

/// A client may use only contexts that it has read. If no read in this run has returned the
/// recorded one, we substitute the latest.
std::string StoreCluster::context_like(const std::string& recorded, const std::string& key) const {
  std::string context;
  for (const ClientCall& call : calls_.all()) {
    if (context == recorded) break;
    const auto* got = call.end ? std::get_if<GetResult>(&*call.end) : nullptr;
    if (got != nullptr && std::get<Get>(call.what).key == key) context = got->context;
  }
  return context;
}

void StoreCluster::announce(const SlotMap& map, const std::vector<NodeId>& to) {
  for (const NodeId node : to) world_.input(node, Input(NewMap{map}));
}

void StoreCluster::check_on_completion(std::string property,
                                       std::function<Violation(std::size_t)> check) {
  checks_.emplace_back(std::move(property), std::move(check));
}

std::size_t StoreCluster::get(NodeId node, const std::string& key, Level level,
                              const std::string& session) {
  return invoke(node, Get{calls_.next_number(node), key, level, session});
}

std::size_t StoreCluster::put(NodeId node, const std::string& key, const std::string& value,
                              const std::string& context, Level level, const std::string& session) {
  return invoke(node, Put{calls_.next_number(node), key, value, context, level, session});
}

std::size_t StoreCluster::del(NodeId node, const std::string& key, const std::string& context,
                              Level level, const std::string& session) {
  return invoke(node, Delete{calls_.next_number(node), key, context, level, session});
}

void StoreCluster::replace(NodeId node, const std::string& key,
                           const std::optional<std::string>& value) {
  const std::string context = read(node, key).context;
  expect_stored(value ? put(node, key, *value, context) : del(node, key, context));
}

std::size_t StoreCluster::invoke(NodeId node, const Input& input) {
  // Requests may overlap, so each one gets its own lane in the trace.
  constexpr std::size_t first_lane = 1000;
  const auto lane = trace::ClientId(static_cast<std::uint32_t>(first_lane + calls_.size()));
  const std::uint64_t operation_id =
      std::visit([&](const auto& what) { return world_.call(lane, node, input, what); }, input);

  const std::size_t request = calls_.begin(node, calls_.next_number(node), input, operation_id);
  checker_.begin(request, input);
  ended_in_.push_back(0);
  return request;
}

void StoreCluster::on_output(NodeId node, Output output) {
  auto* got = std::get_if<GetResult>(&output);
  if (got != nullptr && !checker_.checks_order()) std::ranges::sort(got->values);

  const auto request = calls_.end(node, number_of(output), output);
  if (!request) {
    world_.fail("each request ends exactly once",
                describe("node {} responds with {} to request {}, which is not in flight", node,
                         codec::shown(output).name, number_of(output)) +
                    cite("3e.6").as(FailureKind::safety));
    return;
  }

  ended_in_[*request] = world_.latest_step();
  last_ended_ = *request;

  if (std::holds_alternative<Unknown>(output)) mark("a write ends as Unknown");
  std::visit(
      [&](const auto& end) { world_.end(calls_[*request].operation_id, outcome_of(output), end); },
      output);

  for (const auto& [property, check] : checks_) {
    if (const Violation violation = check(*request); !violation.empty())
      world_.fail(property, violation);
  }
}

const Output& StoreCluster::wait(std::size_t request) {
  const Duration left =
      std::max(call_record(request).at + request_bound() - world_.now(), Duration());
  if (!world_.run_until([&] { return call_record(request).end.has_value(); }, left)) {
    fail(
        about_request(request) +
        describe(
            "{} at node {} must end within its request_timeout of {}, but has no response after {}",
            call_text(call_record(request).what), call_record(request).node,
            codec::duration_text(config_.request_timeout), codec::duration_text(request_bound())) +
        cite("3e.6"));
  }
  return *call_record(request).end;
}

void StoreCluster::wait_for_all() {
  world_.run_for(request_bound());
  for (std::size_t request = 0; request < calls_.size(); ++request) {
    if (calls_.is_open(request)) wait(request);
  }
}

GetResult StoreCluster::expect_got(std::size_t request) {
  const auto* got = std::get_if<GetResult>(&wait(request));
  if (got == nullptr) fail_without_success(request);
  return *got;
}

Stored StoreCluster::expect_stored(std::size_t request) {
  const auto* stored = std::get_if<Stored>(&wait(request));
  if (stored == nullptr) fail_without_success(request);
  return *stored;
}

void StoreCluster::expect_failure(std::size_t request) {
  if (!is_success(wait(request))) return;
  fail(describe_outcome(call_record(request),
                        "cannot hear from enough replicas and must not succeed") +
       cite("3e.1") + about_response(request));
}

void StoreCluster::fail_without_success(std::size_t request) const {
  const ClientCall& asked = call_record(request);
  fail(about_request(request) +
       describe_outcome(asked, "can reach enough replicas and must succeed") +
       (is_success(asked.end.value()) ? cite("3e.1") : cite("3e.6", "3e.1")));
}

Description StoreCluster::about_request(std::size_t request) const {
  const ClientCall& asked = call_record(request);
  return grading::about({asked.node}) +
         std::visit([](const auto& what) { return grading::about_value(what); }, asked.what);
}

Violation StoreCluster::about_response(std::size_t request) const {
  const ClientCall& asked = call_record(request);
  if (!asked.end) return about_request(request);
  if (!std::holds_alternative<GetResult>(*asked.end))
    return about_request(request) + witnessed_by({ended_in_[request]});

  std::uint64_t stored_in = 0;
  for (std::size_t earlier = 0; earlier < request; ++earlier) {
    const ClientCall& write = call_record(earlier);
    const bool is_stored = write.end && std::holds_alternative<Stored>(*write.end);
    if (is_stored && key_of(write.what) == key_of(asked.what) &&
        ended_in_[earlier] < ended_in_[request])
      stored_in = std::max(stored_in, ended_in_[earlier]);
  }
  return about_request(request) + witnessed_by({stored_in, ended_in_[request]});
}

Description StoreCluster::about_copy(NodeId node, const std::string& key) const {
  if (!world_.is_up(node)) return {};
  const View now = view(node);

  Description copy;
  for (const Slot slot : slots_of(map(), key)) {
    const char* const place = now.slots.contains(slot) ? "slots" : "hints";
    if (now.slots.contains(slot) || now.hints.contains(slot))
      copy +=
          about_field(node, fmt::format("{}.{}.{}", place, slots::number(slot), printable(key)));
  }
  return copy;
}

Description StoreCluster::about_slots(NodeId node, const SlotMap& map) const {
  Description epoch = about_field(node, "epoch");
  if (!world_.is_up(node)) return epoch;

  const View now = view(node);
  for (std::uint32_t slot = 0; slot < map.owners.size(); ++slot) {
    if (now.slots.contains(Slot{slot}) != (map.owners[slot] == node))
      return epoch + about_field(node, fmt::format("slots.{}", slot));
  }
  return epoch;
}

}  // namespace octet::store::grader
