#include "tools/student/compare/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <span>

#include "runtime/text/untrusted_text.h"

namespace octet::compare {
namespace {

using nlohmann::json;
using trace::Event;

/// The events with one name, or the values of one field.
struct Share {
  std::vector<json> contents = {};
  std::size_t weight = 0;
};
using Shares = std::map<std::string, Share>;

std::size_t size_of(std::span<const json> contents) {
  std::size_t size = 0;
  for (const json& content : contents) size += content.dump().size();
  return size;
}

void add_fields(const json& content, Shares& fields) {
  if (content.is_array()) {
    for (const json& element : content) add_fields(element, fields);
  } else if (content.is_object()) {
    for (const auto& [name, value] : content.items()) {
      fields[name].contents.push_back(value);
      fields[name].weight += value.dump().size();
    }
  }
}

/// Returns the path of the innermost field that accounts for over half of `total`, such as
/// "entries.value", or an empty string.
std::string largest_field(const Share& share, std::size_t total) {
  Shares fields;
  for (const json& content : share.contents) add_fields(content, fields);
  for (const auto& [name, field] : fields) {
    if (2 * field.weight <= total) continue;
    const std::string inner = largest_field(field, total);
    return printable_line(name) + (inner.empty() ? "" : "." + inner);
  }
  return {};
}

/// Whether the last quarter of the contents is more than twice as large as the first.
bool grows(std::span<const json> contents) {
  const std::size_t quarter = contents.size() / 4;
  return size_of(contents.last(quarter)) > 2 * size_of(contents.first(quarter));
}

std::string where_bytes_are(const Share& share) {
  const std::string field = largest_field(share, share.weight);
  return (field.empty() ? "" : ", mostly in " + field) +
         (grows(share.contents) ? "; they grow during the run" : "");
}

bool counts(const Event& event, Counted counted) {
  if (counted == Counted::writes) return event.kind == Event::Kind::persist;
  if (counted == Counted::ms) return event.kind == Event::Kind::fire;
  return event.kind == Event::Kind::send && event.peer != event.node;
}

}  // namespace

std::string causes(const trace::Trace& run, Counted counted) {
  constexpr int max_lines = 3;

  Shares shares;
  std::map<std::string, std::string> delays;  // by timer name, such as ", due in 300ms"
  std::size_t total = 0;
  for (const Event& event : run.events) {
    if (counted == Counted::ms && event.kind == Event::Kind::set_timer) {
      delays.emplace(event.name, ", " + event.text);
    }
    if (!counts(event, counted)) continue;
    const std::size_t weight = counted == Counted::bytes ? event.json.size() : 1;
    shares[event.name].contents.push_back(
        json::parse(event.json, nullptr, /*allow_exceptions=*/false));
    shares[event.name].weight += weight;
    total += weight;
  }

  std::string text;
  for (int line = 0; line < max_lines && total > 0 && !shares.empty(); ++line) {
    const auto largest =
        std::ranges::max_element(shares, {}, [](const auto& each) { return each.second.weight; });
    const auto& [name, share] = *largest;
    text +=
        fmt::format("    {:>3}%  {} × {}{}\n", 100 * share.weight / total, share.contents.size(),
                    name, counted == Counted::bytes ? where_bytes_are(share) : delays[name]);
    shares.erase(largest);
  }
  return text;
}

}  // namespace octet::compare
