#include "checker/linearizability/formats/vocabulary.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "checker/exact_json.h"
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

std::string_view json_name(Kind kind) {
  return names[static_cast<std::size_t>(kind)];
}

/// Converts a scalar other than null to a string, treating 1 and 1.0 alike.
std::string scalar_text(const json& value) {
  if (value.is_string()) return value.get<std::string>();
  if (value.is_structured()) {
    throw ParseError("a key or value must be a string, a number, true, false or null");
  }
  return exact_text(value);
}

std::string_view notation_of(const json& value) {
  return value.is_string() ? Spellings::quoted : "";
}

/// An argument that we don't know, such as a time to live, could change what the operation does.
void check_argument_names(Kind kind, const json& arguments) {
  if (!arguments.is_object()) throw ParseError("\"arguments\" must be an object");
  for (const auto& argument : arguments.items()) {
    const std::string& name = argument.key();
    const bool is_known =
        name == "key" || name == "value" || (name == "expected" && kind == Kind::cas);
    if (is_known || argument.value().is_null()) continue;
    throw ParseError(fmt::format("{} has the unknown argument {:?}", json_name(kind), name));
  }
}

}  // namespace

KeyedOperation OperationParser::parse(std::string_view name, const json& arguments,
                                      const json* result) {
  KeyedOperation keyed{.key = std::nullopt, .operation = {.kind = kind_of(name)}};
  check_argument_names(keyed.operation.kind, arguments);

  if (arguments.contains("key") && !arguments["key"].is_null()) {
    keyed.key = scalar_text(arguments["key"]);
    spellings_.add_key(*keyed.key, notation_of(arguments["key"]));
  }

  read_arguments(arguments, keyed);
  if (result != nullptr) read_result(*result, keyed);
  return keyed;
}

void OperationParser::read_arguments(const json& arguments, KeyedOperation& keyed) {
  Operation& operation = keyed.operation;
  const bool may_be_null = operation.kind == Kind::cas || operation.only_writes();
  const auto argument = [&](const char* field) -> const json& {
    if (arguments.contains(field) && (may_be_null || !arguments[field].is_null())) {
      return arguments[field];
    }
    throw ParseError(
        fmt::format("{} needs \"{}\" in its arguments", json_name(operation.kind), field));
  };

  if (operation.kind == Kind::cas) operation.expected = value_of(argument("expected"), keyed);
  if (operation.kind == Kind::append) {  // a piece of a string, whatever its own type is
    operation.argument = texts_.emplace_back(scalar_text(argument("value")));
  } else if (operation.kind == Kind::cas || operation.only_stores()) {
    operation.argument = value_of(argument("value"), keyed);
  }
}

void OperationParser::read_result(const json& result, KeyedOperation& keyed) {
  Operation& operation = keyed.operation;
  const std::string_view name = json_name(operation.kind);
  const auto returned = [&](const char* field) -> const json& {
    if (result.contains(field)) return result[field];
    throw ParseError(fmt::format("{} succeeded, so it needs \"{}\" in its result", name, field));
  };
  const auto is_true = [&](const char* field) {
    if (returned(field).is_boolean()) return returned(field).get<bool>();
    throw ParseError(fmt::format("\"{}\" of {} must be true or false", field, name));
  };

  if (operation.only_reads() || operation.kind == Kind::dequeue) {
    operation.succeeded = operation.only_reads() || !returned("value").is_null();
    if (operation.succeeded) operation.result = value_of(returned("value"), keyed);
  } else if (operation.kind == Kind::cas) {
    operation.succeeded = is_true("swapped");
  } else if (operation.kind == Kind::acquire && !result.empty()) {
    operation.succeeded = is_true("acquired");
  }
}

std::string_view OperationParser::value_of(const json& value, const KeyedOperation& keyed) {
  if (value.is_null()) return nil;
  const std::string_view text = texts_.emplace_back(scalar_text(value));
  spellings_.add_value(keyed.key.value_or(""), text, notation_of(value));
  return text;
}

}  // namespace octet::checker
