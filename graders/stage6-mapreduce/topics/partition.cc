#include "graders/stage6-mapreduce/topics/partition.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "testing/node_lists.h"

namespace octet::topics::grader {
namespace {

template <class Ids>
std::string to_string(const Ids& ids) {
  std::vector<std::uint32_t> numbers;
  for (const NodeId id : ids) numbers.push_back(id.value);
  return fmt::format("{{{}}}", fmt::join(numbers, ", "));
}

std::string to_string(Reason reason) {
  return std::string(codec::enumerator_name(reason));
}

}  // namespace

Batch sequenced_batch(std::uint64_t producer, std::uint64_t sequence, std::uint32_t count) {
  return {.count = count,
          .producer = producer,
          .sequence = sequence,
          .records = fmt::format("sequence {} of producer {}", sequence, producer)};
}

Partition::Partition(sim::World& world, std::size_t replicas, const ReplicaConfig& config)
    : Partition(world, grading::first_of({first, second, third, 2}, replicas), config) {}

Partition::Partition(sim::World& world, std::vector<NodeId> replicas, const ReplicaConfig& config)
    : world_(world), config_(config), replicas_(std::move(replicas)) {
  for (const NodeId id : replicas_) {
    world.add(id, [config] { return grading::audited<make_replica, ReplicaView>(config); });
    world.listen<Output>(id, [this, id](const Output& output) { on_output(id, output); });
  }
}

void Partition::elect(NodeId leader, const std::set<NodeId>& in_sync,
                      const std::vector<NodeId>& recipients) {
  leader_and_isr_ = {leader_and_isr_.epoch + 1, leader, all(), in_sync};
  requested_sets_ = {in_sync};
  in_sync_sets_.push_back(in_sync);
  for (const NodeId id : recipients) {
    if (id == leader && known_to(id).leader != id) high_watermarks_[id] = 0;
    known_to(id) = leader_and_isr_;
    world_.input(id, Input(leader_and_isr_));
  }
}

void Partition::restart(const std::vector<NodeId>& ids) {
  for (const NodeId id : ids) {
    world_.crash(id);
    world_.restart(id);
  }
  elect(leader_and_isr_.leader, leader_and_isr_.in_sync);
}

void Partition::wait_for_alter_isr(NodeId id, bool is_included) {
  const auto requested_isr = [&] { return requested_sets_.back(); };
  if (world_.run_until([&] { return requested_isr().contains(id) == is_included; },
                       liveness_timeout())) {
    return;
  }
  fail(describe("expected leader {} to ask for an in-sync set {} replica {} within {}; the last "
                "set that it has asked for is {}",
                leader_and_isr_.leader, is_included ? "with" : "without", id,
                codec::duration_text(liveness_timeout()), to_string(requested_isr())) +
       cite("6d.6"));
}

void Partition::wait_for_in_sync(const std::set<NodeId>& ids, const std::string& note) {
  if (world_.run_until([&] { return leader_and_isr_.in_sync == ids; }, liveness_timeout())) return;
  fail(describe("expected leader {} to ask for the in-sync set {} within {}; the set is {}{}",
                leader_and_isr_.leader, to_string(ids), codec::duration_text(liveness_timeout()),
                to_string(leader_and_isr_.in_sync), note) +
       cite("6d.6"));
}

void Partition::on_output(NodeId id, const AlterIsr& request) {
  if (request.epoch != leader_and_isr_.epoch) return;
  const bool is_valid = id == leader_and_isr_.leader && request.in_sync.contains(id) &&
                        std::ranges::includes(leader_and_isr_.replicas, request.in_sync);
  if (!is_valid) {
    world_.fail("requests for an in-sync set make sense",
                describe("replica {} asks for the in-sync set {}, although the leader is {} and "
                         "the replicas are {}",
                         id, to_string(request.in_sync), leader_and_isr_.leader.value,
                         to_string(leader_and_isr_.replicas)) +
                    cite("6d.6"));
  }

  if (requested_sets_.back() != request.in_sync) requested_sets_.push_back(request.in_sync);
  if (!is_controller_paused_) elect(id, request.in_sync);
}

Batch Partition::batch(std::uint32_t count, std::size_t bytes) {
  std::string records = fmt::format("batch {}|", ++batches_);
  records.resize(std::max(records.size(), bytes), '\0');
  return {.count = count, .records = records};
}

std::uint64_t Partition::call(NodeId at, Input what, std::uint64_t number) {
  const std::uint64_t trace_id = world_.call(trace::ClientId(1), at, what);
  calls_[number] = {at, trace_id, std::move(what), {}, known_to(at)};
  return number;
}

std::uint64_t Partition::append(const Batch& batch, Acks acks, std::optional<NodeId> at) {
  const std::uint64_t number = calls_.size() + 1;
  return call(at.value_or(leader_and_isr_.leader), Append{number, acks, batch}, number);
}

std::uint64_t Partition::read(Offset offset, std::size_t max_bytes, std::optional<NodeId> at) {
  const std::uint64_t number = calls_.size() + 1;
  return call(at.value_or(leader_and_isr_.leader), Read{number, offset, max_bytes}, number);
}

std::optional<Partition::Answer> Partition::answer(std::uint64_t call) const {
  return calls_.at(call).answer;
}

bool Partition::is_acknowledged(std::uint64_t call) const {
  const auto& answer = calls_.at(call).answer;
  return answer && std::holds_alternative<Appended>(*answer);
}

void Partition::wait_for_answer(std::uint64_t call) {
  if (world_.run_until([&] { return answer(call).has_value(); }, liveness_timeout())) return;
  fail(describe("expected replica {} to respond to {} within {}; it has not", calls_.at(call).at,
                codec::to_json(calls_.at(call).what), codec::duration_text(liveness_timeout())) +
       cite("6d.7"));
}

Offset Partition::wait_for_acknowledgement(std::uint64_t call) {
  wait_for_answer(call);
  if (is_acknowledged(call)) return std::get<Appended>(*answer(call)).offset;
  fail(describe("expected leader {} to append {}; it rejects the request: {}", calls_.at(call).at,
                name(std::get<Append>(calls_.at(call).what).batch),
                to_string(std::get<Refused>(*answer(call)).reason)) +
       cite("6d.5", "6d.8"));
}

Offset Partition::append_committed(const Batch& batch) {
  return wait_for_acknowledgement(append(batch, Acks::all));
}

void Partition::expect_refusal(std::uint64_t call, Reason reason, const Violation& why) {
  wait_for_answer(call);
  const Answer response = *answer(call);
  const auto* const refused = std::get_if<Refused>(&response);
  if (refused != nullptr && refused->reason == reason) return;
  fail(why + describe(", so replica {} must reject {} with the reason {}, but it responds with {}",
                      calls_.at(call).at, codec::to_json(calls_.at(call).what), to_string(reason),
                      codec::to_json(response)));
}

Records Partition::read_now(Offset offset, std::size_t max_bytes) {
  const std::uint64_t call = read(offset, max_bytes);
  wait_for_answer(call);
  const Answer response = *answer(call);
  if (const auto* const records = std::get_if<Records>(&response)) return *records;
  fail(describe("expected leader {} to read from offset {}; it rejects the request: {}",
                leader_and_isr_.leader, offset, to_string(std::get<Refused>(response).reason)) +
       cite("6d.3"));
}

void Partition::expect_log(Offset start) {
  append_committed(batch());  // moves the high watermark past all earlier records
  std::map<Offset, Batch> log;
  for (Offset offset = start;;) {
    const Records records = read_now(offset, 100'000);
    for (const Batch& batch : records.batches) log.emplace(batch.offset, batch);
    if (records.batches.empty()) {
      expect_high_watermark(records.high_watermark);
      break;
    }
    offset = records.batches.back().offset + records.batches.back().count;
  }

  // Trim must not split a batch, so a batch that straddles `start` must be readable from its first
  // offset.
  if (!log.empty() && log.begin()->first < start) read_now(log.begin()->first);
  for (const auto& [offset, batch] : committed_.batches()) {
    if (offset < start || log.contains(offset)) continue;
    fail(describe("expected {} at offset {} of leader {}, because clients rely on it; it is gone",
                  name(batch), offset, leader_and_isr_.leader) +
         cite("6d.2", "6d.5"));
  }
}

void Partition::expect_high_watermark(Offset high_watermark) {
  const Offset reported = high_watermarks_[leader_and_isr_.leader];
  if (reported == high_watermark) return;
  fail(describe("expected leader {} to report with HighWatermarkAdvanced that its high watermark "
                "has risen to {}; the last one reported was {}",
                leader_and_isr_.leader, high_watermark, reported) +
       cite("6d.4"));
}

void Partition::on_output(NodeId id, const Output& output) {
  if (const auto* const request = std::get_if<AlterIsr>(&output)) on_output(id, *request);
  if (const auto* const advanced = std::get_if<HighWatermarkAdvanced>(&output)) {
    high_watermarks_[id] = advanced->high_watermark;
  }
  if (const auto* const appended = std::get_if<Appended>(&output)) on_response(id, *appended);
  if (const auto* const refused = std::get_if<Refused>(&output)) on_response(id, *refused);
  if (const auto* const records = std::get_if<Records>(&output)) on_response(id, *records);
}

void Partition::on_response(NodeId id, const Answer& answer) {
  const auto number = std::visit([](const auto& response) { return response.call; }, answer);
  const auto found = calls_.find(number);
  if (found == calls_.end() || found->second.at != id || found->second.answer) {
    world_.fail("each call has one answer",
                describe("replica {} responds to call {}, which is not pending there", id, number) +
                    cite("6d.7"));
    return;
  }

  Call& call = found->second;
  call.answer = answer;
  world_.end(call.trace_id, trace::Outcome::ok, answer);
  const Violation problem = check_response(call, answer);
  if (!problem.empty()) world_.fail("clients can rely on the log", problem);
}

/// Describes the rule that the response violates, if any.
Violation Partition::check_response(const Call& call, const Answer& answer) {
  if (std::holds_alternative<Refused>(answer)) return "";
  if (call.known.epoch > 0 && call.known.leader != call.at) {
    return describe("replica {} must reject {}, because it knew that {} leads; it does not",
                    call.at, codec::to_json(call.what), call.known.leader) +
           cite("6d.5");
  }

  if (const auto* const appended = std::get_if<Appended>(&answer)) {
    const auto& [number, acks, batch] = std::get<Append>(call.what);
    if (acks == Acks::leader) return "";
    Batch stored = batch;
    stored.offset = appended->offset;
    return committed_.record(call.at, stored);
  }
  return check_records(call.at, std::get<Read>(call.what), std::get<Records>(answer));
}

Violation Partition::check_records(NodeId leader, const Read& read, const Records& records) {
  Offset next = read.offset;
  std::size_t bytes = 0;
  for (const Batch& batch : records.batches) {
    const bool fits = batch.offset <= next && next < batch.offset + batch.count;
    if (!fits || (next != read.offset && batch.offset != next)) {
      return fmt::format(
                 "a consumer reads from offset {}, and gets {} at offset {} instead of the batch "
                 "with offset {}",
                 read.offset, name(batch), batch.offset, next) +
             cite("6d.3");
    }
    const Violation problem = committed_.record(leader, batch);
    if (!problem.empty()) return problem;
    next = batch.offset + batch.count;
    bytes += batch.records.size();
  }

  if (bytes > read.max_bytes && records.batches.size() > 1) {
    return fmt::format("a consumer asks for at most {} bytes, and gets {}", read.max_bytes, bytes) +
           cite("6d.3");
  }

  const auto more = committed_.batches().find(next);
  if (more != committed_.batches().end() && next + more->second.count <= records.high_watermark &&
      bytes + more->second.records.size() <= read.max_bytes) {
    return fmt::format(
               "a consumer asks for {} bytes, which leaves room for {} as well, but it gets only "
               "{} bytes",
               read.max_bytes, name(more->second), bytes) +
           cite("6d.3");
  }

  if (next > records.high_watermark && next != read.offset) {
    return fmt::format("a consumer gets records up to offset {}, but the high watermark is {}",
                       next, records.high_watermark) +
           cite("6d.3");
  }
  if (records.batches.empty() && read.offset < records.high_watermark) {
    return fmt::format(
               "a consumer gets nothing from offset {} on, although the high watermark is {}",
               read.offset, records.high_watermark) +
           cite("6d.3");
  }
  return "";
}

}  // namespace octet::topics::grader
