#include "runtime/trace/json_lines.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

#include "runtime/codec/json.h"
#include "runtime/parse.h"
#include "runtime/text/count_of.h"
#include "runtime/text/json_limits.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/compact_json.h"
#include "runtime/trace/json_text.h"
#include "runtime/trace/whole_number.h"

namespace octet::trace {
namespace {

/// Preserves the order of fields, which nlohmann::json would sort by name.
using json = nlohmann::ordered_json;

void append_key(std::string& line, std::string_view field) {
  line.append(",\"").append(field).append("\":");
}

void append_text(std::string& line, std::string_view field, std::string_view text) {
  if (text.empty()) return;
  append_key(line, field);
  codec::write_json_string(line, text);
}

void append_json(std::string& line, std::string_view field, std::string_view value) {
  if (value.empty()) return;
  append_key(line, field);
  line += value;
}

void append_number(std::string& line, std::string_view field, std::uint64_t number) {
  if (number > 0) append_json(line, field, fmt::format_int(number).c_str());
}

/// Converts ids to plain integers, since to_json() would format a large NodeId as a hex string.
template <class Id>
std::vector<std::uint32_t> numbers_of(const std::vector<Id>& ids) {
  std::vector<std::uint32_t> numbers;
  for (const Id id : ids) numbers.push_back(id.value);
  return numbers;
}

std::string groups_json(const std::vector<Group>& groups) {
  std::string text;
  for (const Group& group : groups) {
    text += fmt::format(R"({}{{"name":{},"nodes":{}}})", text.empty() ? '[' : ',',
                        codec::to_json(group.name), codec::to_json(numbers_of(group.nodes)));
  }
  return text + ']';
}

json node_or_null(const std::optional<NodeId>& node) {
  return node ? json(node->value) : json();
}

void append_mentions(std::string& line, const Mentions& about) {
  if (about == Mentions()) return;
  append_json(line, "violation_nodes", codec::to_json(numbers_of(about.nodes)));
  append_json(line, "violation_values", codec::to_json(about.values));

  json fields;
  for (const auto& [node, path] : about.fields) {
    fields.push_back({{"node", node.value}, {"path", printable(path)}});
  }
  if (!fields.empty()) append_json(line, "violation_fields", fields.dump());

  json traffic;
  for (const auto& [from, to, since] : about.traffic) {
    traffic.push_back(
        {{"from", node_or_null(from)}, {"to", node_or_null(to)}, {"since", since.count()}});
  }
  if (!traffic.empty()) append_json(line, "violation_traffic", traffic.dump());

  if (!about.sizes.empty())
    append_json(line, "violation_sizes", codec::to_json(numbers_of(about.sizes)));
}

std::string head_line(const Trace& trace) {
  std::string line = fmt::format("{{\"octet_trace\":{}", format_version);
  append_text(line, "title", trace.title);
  append_text(line, "world", trace.world);
  append_number(line, "seed", trace.seed);
  append_text(line, "violation", trace.violation);
  append_mentions(line, trace.violation.mentions);

  if (!trace.rule.empty()) append_text(line, "rule", trace.rule);
  if (trace.kind) append_text(line, "kind", to_string(*trace.kind));
  if (trace.is_timeout) append_json(line, "is_timeout", "true");
  if (trace.failed_after > 0) append_number(line, "failed_after", trace.failed_after);

  append_json(line, "witnesses", codec::to_json(trace.witnesses));
  if (!trace.setup.empty()) append_text(line, "setup", trace.setup);
  append_json(line, "plan", codec::to_json(trace.plan));
  append_text(line, "replay", trace.replay);
  append_json(line, "nodes", codec::to_json(numbers_of(trace.nodes)));
  if (!trace.clients.empty())
    append_json(line, "clients", codec::to_json(numbers_of(trace.clients)));
  if (!trace.groups.empty()) append_json(line, "groups", groups_json(trace.groups));

  fmt::format_to(std::back_inserter(line), ",\"end\":{}}}", trace.end.count());
  return line;
}

std::string event_line(const Event& event, std::size_t number) {
  std::string line = fmt::format("{{\"n\":{},\"at\":{},\"kind\":\"{}\"", number, event.at.count(),
                                 name_of(event.kind));
  append_number(line, "node", event.node.value);
  append_number(line, "peer", event.peer.value);
  append_number(line, "id", event.id);
  append_number(line, "cause", event.cause);
  append_text(line, "name", event.name);
  append_json(line, "content", event.json);
  append_json(line, "state", event.state);
  append_json(line, "members", event.members);
  append_text(line, "text", event.text);
  append_text(line, "printed", event.printed);
  line += '}';
  return line;
}

/// Reads the next line that isn't blank, counting all lines in `number`.
bool next_line(std::istream& in, std::string& line, std::size_t& number) {
  while (std::getline(in, line)) {
    ++number;
    if (line.find_first_not_of(" \t\r") != std::string::npos) return true;
  }
  return false;
}

std::string compact_line(std::string_view line, std::size_t number) {
  if (std::optional<std::string> compact = compact_json(line)) return std::move(*compact);

  if (const auto excess = exceeded_json_line_limit(line)) {
    throw ParseError(fmt::format("line {} of the trace {}", number, *excess));
  }
  throw ParseError(fmt::format("line {} of the trace: {}", number, json_syntax_problem(line)));
}

/// Converts a value of the field `name`. The library would round or wrap an invalid number.
template <class Number>
Number to_number(const json& value, const char* name) {
  const std::optional<std::uint64_t> number = whole_number(value);
  if (number && std::in_range<Number>(*number)) return static_cast<Number>(*number);
  throw std::invalid_argument(fmt::format("\"{}\" must be a whole number from 0 to {}", name,
                                          std::numeric_limits<Number>::max()));
}

/// Returns 0 for a missing field.
template <class Number>
Number number_in(const json& fields, const char* name) {
  return fields.contains(name) ? to_number<Number>(fields[name], name) : 0;
}

template <class Number>
std::vector<Number> numbers_in(const json& fields, const char* name) {
  std::vector<Number> numbers;
  for (const json& value : fields.value(name, json::array())) {
    numbers.push_back(to_number<Number>(value, name));
  }
  return numbers;
}

template <class Id>
std::vector<Id> ids_of(const json& head, const char* field) {
  const auto numbers = numbers_in<std::uint32_t>(head, field);
  return std::vector<Id>(numbers.begin(), numbers.end());
}

/// The fields of a line after the first. They stay text, since a trace can have a million lines.
class LineFields {
 public:
  explicit LineFields(std::string_view compact) : items_(items_of(compact)) {
    std::ranges::sort(items_, {}, &JsonItem::key);
    const auto repeated = std::ranges::adjacent_find(items_, {}, &JsonItem::key);
    if (repeated == items_.end() || repeated->key.empty()) return;
    throw std::invalid_argument(fmt::format("the field {} occurs twice", repeated->key));
  }

  /// Returns "" for a missing field.
  std::string_view json_of(std::string_view name) const {
    for (const auto& [key, value] : items_) {
      if (key.size() == name.size() + 2 && key.substr(1).starts_with(name)) return value;
    }
    return {};
  }

  /// Returns 0 for a missing field.
  template <class Number>
  Number number(const char* name) const {
    const std::string_view value = json_of(name);
    if (value.empty()) return 0;

    const std::optional<Number> integer = to_integer<Number>(value);
    if (integer && !value.starts_with('-')) return *integer;
    return to_number<Number>(json::parse(value), name);
  }

  /// Returns "" for a missing field.
  std::string text(const char* name) const {
    const std::string_view value = json_of(name);
    if (value.empty()) return {};

    if (!value.starts_with('"')) {
      throw std::invalid_argument(fmt::format("\"{}\" must be a string", name));
    }
    if (value.contains('\\')) return json::parse(value).get<std::string>();
    return std::string(value.substr(1, value.size() - 2));
  }

 private:
  std::vector<JsonItem> items_;
};

Event::Kind kind_in(const LineFields& fields) {
  const std::string name = fields.text("kind");
  if (const Event::Kind kind = kind_of(name); name == name_of(kind)) return kind;
  throw std::invalid_argument(fmt::format("{:?} is not a kind of event", name.substr(0, 40)));
}

/// Events refer to each other by position, so event `number` must still be in its place.
Event read_event(const LineFields& fields, std::uint64_t number) {
  if (const auto n = fields.number<std::uint64_t>("n"); n != 0 && n != number) {
    throw std::invalid_argument(fmt::format("expected event {}, but found event {}", number, n));
  }
  for (const char* const name : {"at", "kind"}) {
    if (!fields.json_of(name).empty()) continue;
    throw std::invalid_argument(fmt::format("the field \"{}\" is missing", name));
  }

  return {.kind = kind_in(fields),
          .at = Duration(fields.number<std::int64_t>("at")),
          .node = fields.number<std::uint32_t>("node"),
          .peer = fields.number<std::uint32_t>("peer"),
          .id = fields.number<std::uint64_t>("id"),
          .cause = fields.number<std::uint64_t>("cause"),
          .name = fields.text("name"),
          .json = std::string(fields.json_of("content")),
          .state = std::string(fields.json_of("state")),
          .text = fields.text("text"),
          .printed = fields.text("printed"),
          .members = std::string(fields.json_of("members"))};
}

std::optional<NodeId> optional_node(const json& fields, const char* name) {
  if (fields.value(name, json()).is_null()) return std::nullopt;
  return number_in<std::uint32_t>(fields, name);
}

Mentions read_mentions(const json& head) {
  Mentions about{.nodes = ids_of<NodeId>(head, "violation_nodes"),
                 .values = head.value("violation_values", std::vector<std::string>()),
                 .sizes = ids_of<NodeId>(head, "violation_sizes")};
  for (const json& field : head.value("violation_fields", json::array())) {
    about.fields.push_back({number_in<std::uint32_t>(field, "node"), field.value("path", "")});
  }
  for (const json& traffic : head.value("violation_traffic", json::array())) {
    about.traffic.push_back({.from = optional_node(traffic, "from"),
                             .to = optional_node(traffic, "to"),
                             .since = Duration(number_in<std::int64_t>(traffic, "since"))});
  }
  return about;
}

/// There has been only one version so far. Any migration belongs here and in read_event().
Trace read_head(const json& head) {
  const int version = number_in<int>(head, "octet_trace");
  if (version == 0) throw ParseError("not a trace file: the first line lacks \"octet_trace\"");
  if (version != format_version) {
    throw ParseError(fmt::format("this trace has version {}; this program reads version {}",
                                 version, format_version));
  }

  Trace trace{.title = head.value("title", ""),
              .world = head.value("world", ""),
              .seed = number_in<std::uint64_t>(head, "seed"),
              .violation = head.value("violation", ""),
              .rule = head.value("rule", ""),
              .kind = parse_failure_kind(head.value("kind", "")),
              .is_timeout = head.value("is_timeout", false),
              .witnesses = numbers_in<std::uint64_t>(head, "witnesses"),
              .failed_after = number_in<std::uint64_t>(head, "failed_after"),
              .setup = head.value("setup", ""),
              .plan = head.value("plan", std::vector<std::string>()),
              .replay = head.value("replay", ""),
              .end = Duration(number_in<std::int64_t>(head, "end"))};

  trace.violation.mentions = read_mentions(head);
  trace.nodes = ids_of<NodeId>(head, "nodes");
  trace.clients = ids_of<ClientId>(head, "clients");
  for (const json& group : head.value("groups", json::array())) {
    trace.groups.push_back({group.value("name", ""), ids_of<NodeId>(group, "nodes")});
  }
  return trace;
}

}  // namespace

std::string file_name(std::string_view test, std::uint64_t seed) {
  return fmt::format("{}.seed{}.trace", test, seed);
}

void write_json_lines(std::ostream& out, const Trace& trace) {
  out << head_line(trace) << '\n';
  std::size_t number = 0;
  for (const Event& event : trace.events) out << event_line(event, ++number) << '\n';
  out << fmt::format("{{\"events\":{}}}\n", number);
}

Trace read_json_lines(std::istream& in) {
  std::string line;
  std::size_t number = 0;
  if (!next_line(in, line, number)) throw ParseError("the trace is empty");

  Trace trace;
  try {
    trace = read_head(json::parse(compact_line(line, number)));
    while (next_line(in, line, number)) {
      const std::string compact = compact_line(line, number);
      const LineFields fields(compact);
      const std::string_view count = fields.json_of("events");
      if (count.empty()) {
        trace.events.push_back(read_event(fields, trace.events.size() + 1));
        continue;
      }

      if (json::parse(count) != trace.events.size()) {
        throw ParseError(fmt::format("the trace has {}, not {:.20} as its last line says",
                                     count_of(trace.events.size(), "event"), count));
      }
      if (!next_line(in, line, number)) return trace;
      throw ParseError(fmt::format("line {} follows the end of the trace", number));
    }
  } catch (const json::exception& error) {
    const std::string_view problem = error.what();  // begins with "[json.exception...] "
    throw ParseError(
        fmt::format("line {} of the trace:{}", number, problem.substr(problem.find(']') + 1)));
  } catch (const std::invalid_argument& error) {
    throw ParseError(fmt::format("line {} of the trace: {}", number, error.what()));
  }
  throw ParseError(fmt::format("the trace ends after {}, without its last line: it was cut off",
                               count_of(trace.events.size(), "event")));
}

}  // namespace octet::trace
