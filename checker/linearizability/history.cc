#include "checker/linearizability/history.h"

#include <fmt/format.h>

#include <sstream>

#include "checker/linearizability/formats/json_history.h"
#include "checker/linearizability/formats/text_history.h"

namespace octet::checker {
namespace {

std::string_view name_of(Model model) {
  static constexpr std::string_view names[] = {"a key or register", "a queue", "a lock"};
  return names[static_cast<std::size_t>(model)];
}

}  // namespace

void History::add(std::string_view object, const Operation& operation) {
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

std::size_t History::count() const {
  std::size_t count = 0;
  for (const auto& [name, operations] : objects) count += operations.size();
  return count;
}

bool is_trace(std::string_view text) {
  return text.starts_with("{\"octet_trace\"");
}

History read_history(std::string text) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  if (text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());

  if (text.empty()) throw ParseError("the history is empty");
  if (text.starts_with("{\"octet_history\"")) return read_json_history(text);
  if (is_trace(text)) {
    std::istringstream in(std::move(text));
    return history_of(trace::read_json_lines(in));
  }
  if (text.starts_with("{:") || text.find(":invoke") != std::string::npos) {
    return read_text_history(std::move(text));
  }

  throw ParseError(
      "unknown history format: line 1 must start with {\"octet_history\", {\"octet_trace\" or "
      "{:process");
}

}  // namespace octet::checker
