#include "checker/linearizability/formats/vocabulary.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "checker/linearizability/history.h"

namespace octet::checker {
namespace {

using nlohmann::json;
using Kind = Operation::Kind;

/// In the order of Operation::Kind.
constexpr std::array<std::string_view, 10> names = {
    "Get", "Put", "Append", "Cas", "Read", "Write", "Enqueue", "Dequeue", "Acquire", "Release"};

Kind kind_of(std::string_view name) {
  const auto found = std::ranges::find(names, name);
  if (found != names.end()) return static_cast<Kind>(found - names.begin());
  throw ParseError(
      fmt::format("\"{}\" cannot be checked; we support Get, Put, Append and Cas, Read and Write, "
                  "Enqueue and Dequeue, Acquire and Release",
                  name));
}

}  // namespace

std::string to_value(const json& value) {
  if (value.is_null()) return "";
  if (value.is_string()) return value.get<std::string>();
  if (value.is_number_float()) {
    const auto number = value.get<double>();
    constexpr double max_whole = 1e18;  // fits in std::int64_t
    const bool is_whole = std::trunc(number) == number && std::abs(number) < max_whole;
    return is_whole ? std::to_string(static_cast<std::int64_t>(number)) : value.dump();
  }
  if (value.is_primitive()) return value.dump();
  throw ParseError("a key or value must be a string, a number, true, false or null");
}

KeyedOperation parse_operation(std::string_view name, const json& arguments, const json* result,
                               std::deque<std::string>& texts) {
  const auto argument = [&](const char* field) -> std::string_view {
    if (arguments.contains(field)) return texts.emplace_back(to_value(arguments[field]));
    throw ParseError(fmt::format("{} needs \"{}\" in its arguments", name, field));
  };
  const auto returned = [&](const char* field) -> const json& {
    if (result->contains(field)) return (*result)[field];
    throw ParseError(fmt::format("{} succeeded, so it needs \"{}\" in its result", name, field));
  };
  const auto is_true = [&](const char* field) {
    if (returned(field).is_boolean()) return returned(field).get<bool>();
    throw ParseError(fmt::format("\"{}\" of {} must be true or false", field, name));
  };

  const Kind kind = kind_of(name);
  if (!arguments.is_object()) throw ParseError("\"arguments\" must be an object");
  const std::string key = arguments.contains("key") ? to_value(arguments["key"]) : "";
  Operation operation{.kind = kind};
  if (kind == Kind::cas) operation.expected = argument("expected");
  if (kind == Kind::cas || operation.only_stores()) operation.argument = argument("value");
  if (result == nullptr) return {key, operation};

  if (operation.only_reads() || kind == Kind::dequeue) {
    operation.succeeded = kind != Kind::dequeue || !returned("value").is_null();
    operation.result = texts.emplace_back(to_value(returned("value")));
  } else if (kind == Kind::cas) {
    operation.succeeded = is_true("swapped");
  } else if (kind == Kind::acquire && result->contains("acquired")) {
    operation.succeeded = is_true("acquired");
  }
  return {key, operation};
}

}  // namespace octet::checker
