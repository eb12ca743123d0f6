#include "graders/stage3-partitioning/rebalancing/shard_history.h"

#include <fmt/format.h>

#include <utility>

#include "graders/dsl/text.h"
#include "graders/stage3-partitioning/verdicts/verdicts.h"
#include "runtime/erase/json.h"
#include "runtime/erase/shown.h"

namespace octet::rebalancing::trial {
namespace {

using Kind = checker::Operation::Kind;

std::uint64_t version_of(const Result& result) {
  return std::visit([](const auto& content) { return content.version; }, result);
}

bool is_get(const Operation& operation) {
  return std::holds_alternative<Get>(operation);
}

/// For the checker, a deleted key has an empty value. Versions tell the two apart.
Kind kind_of(const Operation& operation) {
  if (is_get(operation)) return Kind::get;
  return std::holds_alternative<Append>(operation) ? Kind::append : Kind::put;
}

std::string argument_of(const Operation& operation) {
  if (const auto* put = std::get_if<Put>(&operation)) return put->value;
  if (const auto* append = std::get_if<Append>(&operation)) return append->value;
  return "";
}

template <class Content>
std::string as_text(const Content& content, std::size_t most) {
  const Shown shown = erase::shown(content);
  return grading::shortened(shown.name + shown.json, most);
}

std::string shown(const std::optional<std::string>& value) {
  return value ? fmt::format("\"{}\"", grading::shortened(*value, 60)) : "no value";
}

}  // namespace

std::size_t ShardHistory::begin(std::uint64_t client, const Operation& operation) {
  const std::size_t number = calls_.size();
  calls_.push_back({.what = operation,
                    .key = key_of(operation),
                    .operation = {.client = client,
                                  .kind = kind_of(operation),
                                  .called = ++last_place_,
                                  .argument = keep(argument_of(operation)),
                                  .line = number + 1}});
  return number;
}

void ShardHistory::done(std::size_t call, const Result& result) {
  Called& called = calls_[call];
  called.result = result;
  called.operation.returned = ++last_place_;
  if (const auto* found = std::get_if<Found>(&result)) {
    called.operation.result = keep(found->value.value_or(""));
  }
}

std::string ShardHistory::problem(std::size_t call) const {
  const Called& called = calls_[call];
  if (std::string text = problem_of_versions(called); !text.empty()) return text;
  if (std::string text = problem_of_value(called); !text.empty()) return text;
  checker::Operations operations;
  for (const Called& other : calls_) {
    if (other.key == called.key) operations.push_back(other.operation);
  }
  return partitioning::trial::why_not_linearizable(called.key, operations);
}

/// Each write has its own version, which is at most the number of writes so far. A later write has
/// a later version.
std::string ShardHistory::problem_of_versions(const Called& call) const {
  const std::uint64_t version = version_of(*call.result);
  std::uint64_t writes = 0;
  for (const Called& other : calls_) {
    if (other.key != call.key || is_get(other.what)) continue;
    ++writes;
    if (&other == &call || !other.result || version_of(*other.result) != version) continue;
    if (is_get(call.what)) continue;
    return fmt::format(
        "each write must get its own version, but {} and {} both got version {} (3b.3)",
        text_of(other.what), text_of(call.what), version);
  }
  if (version > writes || (version == 0 && !is_get(call.what))) {
    return fmt::format(
        "a version must be the number of a write, but {} got version {} after {} (3b.3)",
        text_of(call.what), version, count_of(writes, "write of that key", "writes of that key"));
  }
  for (const Called& other : calls_) {
    if (other.key != call.key || other.operation.returned >= call.operation.called) continue;
    const std::uint64_t before = version_of(*other.result);
    if (before < version || (before == version && is_get(call.what))) continue;
    return fmt::format(
        "versions must rise, but {} got version {}, and {} before it had got version {} (3b.1)",
        text_of(call.what), version, text_of(other.what), before);
  }
  return "";
}

/// A read must find the value that the write with its version left.
std::string ShardHistory::problem_of_value(const Called& call) const {
  if (!is_get(call.what)) return "";
  const auto& found = std::get<Found>(*call.result);
  for (const Called& other : calls_) {
    if (other.key != call.key || is_get(other.what) || !other.result) continue;
    if (version_of(*other.result) != found.version) continue;
    const auto* put = std::get_if<Put>(&other.what);
    if (std::holds_alternative<Append>(other.what)) continue;
    const auto expected = put == nullptr ? std::nullopt : std::optional(put->value);
    if (found.value == expected) continue;
    return fmt::format("{} must find what {} left with version {}, but it found {} (3b.3)",
                       text_of(call.what), text_of(other.what), found.version, shown(found.value));
  }
  if (found.version == 0 && found.value) {
    return fmt::format("{} found {}, but no client has written that key (3b.1)", text_of(call.what),
                       shown(found.value));
  }
  return "";
}

bool fits(const Operation& operation, const Result& result) {
  return is_get(operation) == std::holds_alternative<Found>(result);
}

const std::string& key_of(const Operation& operation) {
  return std::visit([](const auto& content) -> const std::string& { return content.key; },
                    operation);
}

std::string text_of(const Operation& operation) {
  return as_text(operation, 80);
}

std::string text_of(const Result& result) {
  return as_text(result, 200);
}

std::string text_of(const Output& output) {
  return as_text(output, 200);
}

}  // namespace octet::rebalancing::trial
