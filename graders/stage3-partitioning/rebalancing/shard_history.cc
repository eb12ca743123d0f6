#include "graders/stage3-partitioning/rebalancing/shard_history.h"

#include <fmt/format.h>

#include "graders/harness/text.h"
#include "runtime/codec/json.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"

namespace octet::rebalancing::grader {
namespace {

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

template <class Content>
std::string as_text(const Content& content, std::size_t max_length) {
  const Shown shown = codec::shown(content);
  return grading::shortened(shown.name + shown.json, max_length);
}

Description shown(const std::optional<std::string>& value) {
  return value ? quote(grading::shortened(*value, 60)) : "no value";
}

}  // namespace

std::size_t ShardHistory::begin(std::uint64_t client, const Operation& operation) {
  calls_.push_back({operation});
  return history_.invoke(client, invocation_of(operation));
}

void ShardHistory::done(std::size_t call, const Result& result) {
  calls_[call].result = result;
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
           cite("3b.3");
  }

  if (version > writes || (version == 0 && !is_get(call.what))) {
    return fmt::format("a version must count the writes to its key, but {} got version {} after {}",
                       to_string(call.what), version,
                       count_of(writes, "write of that key", "writes of that key")) +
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
           cite("3b.1");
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
           cite("3b.3");
  }

  if (found.version == 0 && found.value) {
    return describe("{} found {}, but no client has written that key", to_string(call.what),
                    shown(found.value)) +
           cite("3b.1");
  }
  return "";
}

bool result_matches(const Operation& operation, const Result& result) {
  return is_get(operation) == std::holds_alternative<Found>(result);
}

const std::string& key_of(const Operation& operation) {
  return std::visit([](const auto& content) -> const std::string& { return content.key; },
                    operation);
}

std::string to_string(const Operation& operation) {
  return as_text(operation, 80);
}

std::string to_string(const Result& result) {
  return as_text(result, 200);
}

std::string to_string(const Output& output) {
  return as_text(output, 200);
}

}  // namespace octet::rebalancing::grader
