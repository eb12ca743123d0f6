#include "graders/stage3-partitioning/rebalancing/shard_history.h"

#include <fmt/format.h>

#include "graders/harness/world/about.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::rebalancing::grader {
namespace {

using grading::quote_briefly;
using grading::witnessed_by;
using Kind = checker::Operation::Kind;

std::uint64_t version_of(const Result& result) {
  return std::visit([](const auto& content) { return content.version; }, result);
}

bool is_get(const Operation& operation) {
  return std::holds_alternative<Get>(operation);
}

/// We model a deletion as a put of the empty string, leaving check_value() to distinguish the two.
checker::Invocation invocation_of(const Operation& operation) {
  const std::string& key = key_of(operation);
  if (const auto* put = std::get_if<Put>(&operation)) return {key, Kind::put, put->value};
  if (const auto* add = std::get_if<Append>(&operation)) return {key, Kind::append, add->value};
  return {key, is_get(operation) ? Kind::get : Kind::put};
}

Description shown(const std::optional<std::string>& value) {
  return value ? quote_briefly(*value) : "no value";
}

}  // namespace

std::size_t ShardHistory::begin(std::uint64_t client, const Operation& operation) {
  calls_.push_back({operation});
  return history_.invoke(client, invocation_of(operation));
}

void ShardHistory::done(std::size_t call, const Result& result, std::uint64_t step) {
  calls_[call].result = result;
  calls_[call].done_in = step;
  const auto* found = std::get_if<Found>(&result);
  history_.ok(call, found != nullptr ? found->value.value_or("") : "");
}

Violation ShardHistory::problem(std::size_t call) const {
  if (Violation violation = check_versions(call); !violation.empty()) return violation;
  if (Violation violation = check_value(call); !violation.empty()) return violation;

  const Description why = history_.why_not_linearizable(history_.key(call));
  return why.empty() ? "" : why + cite("3b.1", "3b.3");
}

/// Checks that writes receive distinct versions, which respect real-time order and don't exceed the
/// number of writes so far.
Violation ShardHistory::check_versions(std::size_t index) const {
  const CallRecord& call = calls_[index];
  const std::uint64_t version = version_of(*call.result);

  // Count the writes to this key, none of which may share a version with this one.
  std::uint64_t writes = 0;
  for (const CallRecord& other : calls_) {
    if (key_of(other.what) != history_.key(index) || is_get(other.what)) continue;
    ++writes;
    if (&other == &call || !other.result || version_of(*other.result) != version) continue;
    if (is_get(call.what)) continue;
    return fmt::format("each write must get its own version, but {} and {} both got version {}",
                       to_string(other.what), to_string(call.what), version) +
           cite("3b.3") + witnessed_by({other.done_in});
  }

  if (version > writes) {
    return fmt::format("{} got version {}, but clients have made only {} to that key",
                       to_string(call.what), version, count_of(writes, "write")) +
           cite("3b.3");
  }
  if (version == 0 && !is_get(call.what)) {
    return fmt::format("a write must increase the version, but {} got version 0",
                       to_string(call.what)) +
           cite("3b.3");
  }

  // A call can't go back behind one that ended before it began, and a write must advance.
  for (std::size_t i = 0; i < index; ++i) {
    const CallRecord& other = calls_[i];
    if (key_of(other.what) != history_.key(index) || !history_.precedes(i, index)) continue;
    const std::uint64_t before = version_of(*other.result);
    if (before < version || (before == version && is_get(call.what))) continue;
    return fmt::format(
               "versions must increase, but {} got version {} after {} had already returned "
               "version {}",
               to_string(call.what), version, to_string(other.what), before) +
           cite("3b.1") + witnessed_by({other.done_in});
  }
  return "";
}

/// Checks that a read returns the value left by the write with the same version.
Violation ShardHistory::check_value(std::size_t index) const {
  const CallRecord& call = calls_[index];
  if (!is_get(call.what)) return "";
  const auto& found = std::get<Found>(*call.result);

  for (const CallRecord& other : calls_) {
    if (key_of(other.what) != history_.key(index) || is_get(other.what) || !other.result) continue;
    if (version_of(*other.result) != found.version) continue;
    const auto* put = std::get_if<Put>(&other.what);
    if (std::holds_alternative<Append>(other.what)) continue;
    const auto expected = put == nullptr ? std::nullopt : std::optional(put->value);
    if (found.value == expected) continue;
    return describe(
               "{} must return the value left by {}, since both report version {}, but it found {}",
               to_string(call.what), to_string(other.what), found.version, shown(found.value)) +
           Description("", shown(expected).mentions) + cite("3b.3") + witnessed_by({other.done_in});
  }

  if (found.version == 0 && found.value) {
    return describe("{} found {} with version 0, which stands for a key that was never written",
                    to_string(call.what), shown(found.value)) +
           cite("3b.1");
  }
  return "";
}

void ResponseLog::add_request(const Request& request) {
  if (!world_.trace().empty()) keys_[request.id] = key_of(request.operation);
}

void ResponseLog::add_response(NodeId server, const Output& output) {
  if (world_.latest_step() == 0) return;
  const auto* const done = std::get_if<Done>(&output);
  const auto* const written = done == nullptr ? nullptr : std::get_if<Written>(&done->result);
  responses_.push_back({.server = server,
                        .id = id_of(output),
                        .written = written == nullptr ? std::nullopt : std::optional(*written),
                        .step = world_.latest_step()});
}

bool ResponseLog::has_same_key(const Response& one, const Response& other) const {
  return keys_.contains(one.id) && keys_.contains(other.id) &&
         keys_.at(one.id) == keys_.at(other.id);
}

Violation ResponseLog::about_latest() const {
  if (responses_.empty()) return {};
  const Response& latest = responses_.back();
  const Description server = grading::about({latest.server});

  std::map<RequestId, const Response*> first_results;
  std::uint64_t previous_write = 0;
  for (const Response& response : responses_) {
    if (!response.written || !has_same_key(response, latest)) continue;
    const bool is_latest = &response == &latest;

    const Response& first = *first_results.emplace(response.id, &response).first->second;
    if (first.written != response.written)
      return server + witnessed_by({first.step, is_latest ? 0 : response.step, latest.step});
    if (&first == &response && !is_latest) previous_write = response.step;
  }
  return server + witnessed_by({previous_write, latest.step});
}

RequestId id_of(const Output& output) {
  return std::visit([](const auto& content) { return content.id; }, output);
}

bool result_matches(const Operation& operation, const Result& result) {
  return is_get(operation) == std::holds_alternative<Found>(result);
}

const std::string& key_of(const Operation& operation) {
  return std::visit([](const auto& content) -> const std::string& { return content.key; },
                    operation);
}

std::string to_string(const Operation& operation) {
  const Description key = quote_briefly(key_of(operation));
  if (const auto* put = std::get_if<Put>(&operation)) {
    const std::string expiry =
        put->expires ? ", until " + codec::duration_text(put->expires->time_since_epoch()) : "";
    return describe("Put({}, {}{})", key, quote_briefly(put->value), expiry);
  }
  if (const auto* append = std::get_if<Append>(&operation))
    return describe("Append({}, {})", key, quote_briefly(append->value));
  return describe("{}({})", is_get(operation) ? "Get" : "Delete", key);
}

Description to_string(const Result& result) {
  if (const auto* found = std::get_if<Found>(&result))
    return describe("Found({}, version {})", shown(found->value), found->version);
  return describe("Written(version {})", version_of(result));
}

std::string to_string(const Output& output) {
  const auto* const done = std::get_if<Done>(&output);
  return done == nullptr ? "NotOwner" : to_string(done->result);
}

}  // namespace octet::rebalancing::grader
