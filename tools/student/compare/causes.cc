#include "tools/student/compare/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <utility>

#include "runtime/text/count_of.h"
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

/// Estimates the size of a value on the wire, where fields have no names (runtime/codec/bytes.h).
std::size_t encoded_size(const json& value) {
  constexpr std::size_t word = 8;  // most numbers, and the length of a string or a container

  if (value.is_number()) return word;
  if (value.is_string()) return word + value.get_ref<const std::string&>().size();
  if (!value.is_structured()) return 1;

  std::size_t size = value.is_array() ? word : 0;
  for (const json& element : value) size += encoded_size(element);
  return size;
}

std::size_t size_of(std::span<const json> contents) {
  std::size_t size = 0;
  for (const json& content : contents) size += encoded_size(content);
  return size;
}

void add_fields(const json& content, Shares& fields) {
  if (content.is_array()) {
    for (const json& element : content) add_fields(element, fields);
  } else if (content.is_object()) {
    for (const auto& [name, value] : content.items()) {
      fields[name].contents.push_back(value);
      fields[name].weight += encoded_size(value);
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

/// Groups the events that count by their names.
Shares shares_of(const trace::Trace& run, Counted counted) {
  constexpr std::size_t tag_size = 1;  // tells the receiver the type of a message

  Shares shares;
  for (const Event& event : run.events) {
    if (!counts(event, counted)) continue;
    Share& share = shares[event.name];
    share.contents.push_back(json::parse(event.json, nullptr, /*allow_exceptions=*/false));
    share.weight += counted == Counted::bytes ? tag_size + encoded_size(share.contents.back()) : 1;
  }
  return shares;
}

/// Describes the range of times between setting the timers of this name and their firing.
std::string delays_of(const trace::Trace& run, const std::string& name) {
  using std::chrono::milliseconds;

  std::map<std::pair<NodeId, std::string>, Duration> set_at;  // by node and content
  std::set<milliseconds::rep> delays;
  for (const Event& event : run.events) {
    if (event.name != name) continue;
    const std::pair timer(event.node, event.json);
    if (event.kind == Event::Kind::set_timer) set_at[timer] = event.at;
    if (event.kind == Event::Kind::fire && set_at.contains(timer)) {
      delays.insert(std::chrono::round<milliseconds>(event.at - set_at.at(timer)).count());
    }
  }

  if (delays.empty()) return "";
  if (delays.size() == 1) return fmt::format(", after {} ms", *delays.begin());
  return fmt::format(", after {} to {} ms", *delays.begin(), *delays.rbegin());
}

}  // namespace

std::string causes(const trace::Trace& run, Counted counted) {
  constexpr int max_lines = 3;

  Shares shares = shares_of(run, counted);
  std::size_t total = 0;
  for (const auto& [name, share] : shares) total += share.weight;

  std::string text;
  for (int line = 0; line < max_lines && total > 0 && !shares.empty(); ++line) {
    const auto largest =
        std::ranges::max_element(shares, {}, [](const auto& each) { return each.second.weight; });
    const auto& [name, share] = *largest;
    const std::string events = fmt::format("{} × {}", share.contents.size(), name);
    if (counted == Counted::ms) {
      text += fmt::format("    {}{}\n", events, delays_of(run, name));
    } else {
      text += fmt::format("    {:>3}%  {}{}\n", 100 * share.weight / total, events,
                          counted == Counted::bytes ? where_bytes_are(share) : "");
    }
    shares.erase(largest);
  }

  if (!shares.empty()) text += fmt::format("    and {}\n", count_of(shares.size(), "other kind"));
  return text;
}

}  // namespace octet::compare
