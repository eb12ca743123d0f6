#include "checker/linearizability/history.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "checker/linearizability/formats/json_history.h"
#include "checker/linearizability/formats/text_history.h"

namespace octet::checker {
namespace {

std::string_view name_of(Model model) {
  static constexpr std::string_view names[] = {"a key or register", "a queue", "a lock"};
  return names[static_cast<std::size_t>(model)];
}

bool implies_nil(const Operation& operation) {
  const bool is_on_register =
      operation.kind == Operation::Kind::read || operation.kind == Operation::Kind::write;
  return is_on_register || operation.argument == nil || operation.expected == nil ||
         operation.result == nil;
}

/// Whether the first line is a JSON object that mentions `field`. Tools such as jq can reorder the
/// fields and add spaces.
bool has_header(std::string_view text, std::string_view field) {
  constexpr std::string_view blanks_and_byte_order_mark = " \t\r\n\xef\xbb\xbf";
  text.remove_prefix(std::min(text.find_first_not_of(blanks_and_byte_order_mark), text.size()));
  const std::string_view line = text.substr(0, text.find('\n'));
  return line.starts_with('{') && line.contains(field);
}

}  // namespace

void History::add(std::optional<std::string_view> key, const Operation& operation) {
  const auto model = static_cast<std::size_t>(model_of(operation.kind));
  std::size_t& first = key ? first_with_key[model] : first_without_key[model];
  if (first == 0) first = operation.line;
  if (first_with_key[model] != 0 && first_without_key[model] != 0) {
    throw ParseError(fmt::format("{0} {1}: this operation has no key, unlike that of {0} {2}", unit,
                                 first_without_key[model], first_with_key[model]));
  }

  const std::string_view object = key.value_or("");
  auto position = objects.find(object);
  if (position == objects.end()) position = objects.emplace(object, Operations()).first;
  Operations& all = position->second;

  if (!all.empty() && model_of(all.front().kind) != model_of(operation.kind)) {
    throw ParseError(fmt::format("{} {}: \"{}\" is {} here and {} at {} {}", unit, operation.line,
                                 object, name_of(model_of(operation.kind)),
                                 name_of(model_of(all.front().kind)), unit, all.front().line));
  }
  all.push_back(operation);
}

void History::choose_initial_value() {
  bool starts_as_nil = false;
  for (const auto& [name, operations] : objects) {
    starts_as_nil = starts_as_nil || std::ranges::any_of(operations, implies_nil);
  }

  for (auto& [name, operations] : objects) {
    for (Operation& operation : operations) operation.starts_as_nil = starts_as_nil;
  }
}

std::size_t History::count() const {
  std::size_t count = 0;
  for (const auto& [name, operations] : objects) count += operations.size();
  return count;
}

bool is_trace(std::string_view text) {
  return has_header(text, "\"octet_trace\"");
}

bool is_json_history(std::string_view text) {
  return has_header(text, "\"octet_history\"");
}

History read_history(std::string text) {
  if (text.empty()) throw ParseError("the history is empty");
  if (is_json_history(text)) return read_json_history(text);
  if (is_trace(text)) {
    std::istringstream in(std::move(text));
    return history_of(trace::read_json_lines(in));
  }
  if (text.starts_with("{:") || text.contains("invoke")) {
    return read_text_history(std::move(text));
  }

  throw ParseError(
      "unknown history format: line 1 must start with {\"octet_history\", {\"octet_trace\" or "
      "{:process");
}

}  // namespace octet::checker
