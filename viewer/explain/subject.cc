#include "viewer/explain/subject.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/trace/json_text.h"

namespace octet::explain {
namespace {

constexpr std::size_t max_fields = 12;

/// Collects the numbers and strings that aren't in a list, along with their names.
void collect_fields(std::string_view json, std::vector<std::string>& fields) {
  if (!json.starts_with('{')) return;
  for (const auto& [key, value] : trace::items_of(json)) {
    collect_fields(value, fields);
    const bool is_telling = value.find_first_of("\"123456789") == 0 && value != "\"\"";
    if (is_telling && fields.size() < max_fields)
      fields.push_back(fmt::format("{}:{}", key, value));
  }
}

bool has_field(std::string_view json, std::string_view field) {
  for (auto at = json.find(field); at != json.npos; at = json.find(field, at + 1)) {
    if (json.find_first_of(",}", at + field.size()) == at + field.size()) return true;
  }
  return false;
}

Number anchor_of(const Run& run) {
  const Numbers& witnesses = run.trace().witnesses;
  if (!witnesses.empty()) return run.step_of(witnesses.back());

  const Numbers calls = run.open_calls();
  return calls.empty() ? 0 : run.step_of(calls.front());
}

/// A field such as the current term is in most messages, and singles out none of them.
bool is_common(const Run& run, const std::string& field) {
  std::size_t steps = 0;
  std::size_t matches = 0;
  for (Number step = 1; step <= run.size(); ++step) {
    if (!run.is_step(step)) continue;
    ++steps;
    if (has_field(run.at(step).json, field)) ++matches;
  }
  return 2 * matches > steps;
}

}  // namespace

Subject::Subject(const Run& run) : values_(run.quoted_values()) {
  if (const Number anchor = anchor_of(run); anchor > 0)
    collect_fields(run.at(anchor).json, fields_);
  std::erase_if(fields_, [&](const std::string& field) { return is_common(run, field); });
}

bool Subject::is_in(const trace::Event& event) const {
  const auto shared = std::ranges::count_if(
      fields_, [&](const std::string& field) { return has_field(event.json, field); });
  return is_quoted_in(event) || (shared > 0 && 2 * shared >= std::ssize(fields_));
}

bool Subject::is_quoted_in(const trace::Event& event) const {
  return std::ranges::any_of(
      values_, [&](const std::string& value) { return trace::has_value(event.json, value); });
}

}  // namespace octet::explain
