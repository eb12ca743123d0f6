#include "checker/linearizability/formats/json_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "checker/exact_json.h"
#include "checker/linearizability/explain/timeline.h"
#include "checker/linearizability/formats/vocabulary.h"
#include "checker/trace_operations.h"
#include "runtime/text/json_limits.h"
#include "runtime/trace/history.h"
#include "runtime/trace/whole_number.h"

namespace octet::checker {
namespace {

using nlohmann::json;
using trace::Outcome;

const json& field(const json& fields, const char* name) {
  if (fields.contains(name)) return fields[name];
  throw ParseError(fmt::format("missing field \"{}\"", name));
}

std::uint64_t number(const json& value, const char* name) {
  if (const auto whole = trace::whole_number(value)) return *whole;
  throw ParseError(fmt::format("\"{}\" must be a whole number", name));
}

std::uint32_t client_of(const json& fields) {
  const std::uint64_t client = number(field(fields, "client"), "client");
  if (std::in_range<std::uint32_t>(client)) return static_cast<std::uint32_t>(client);
  throw ParseError("\"client\" must be below 2^32");
}

std::string string_of(const json& value, const char* name) {
  if (value.is_string()) return value.get<std::string>();
  throw ParseError(fmt::format("\"{}\" must be a string", name));
}

Outcome outcome_of(const json& fields) {
  const std::string name = string_of(field(fields, "outcome"), "outcome");
  const Outcome outcome = trace::outcome_of(name);
  if (name == trace::name_of(outcome)) return outcome;
  throw ParseError(fmt::format("\"{}\" is not an outcome; use ok, failed or unknown", name));
}

/// Reads the time from field `name` and the event number from events[position].
Timestamp timestamp(const json& fields, const char* name, std::size_t position) {
  Timestamp when{.time = number(field(fields, name), name)};
  const json events = fields.value("events", json::array());
  if (!events.is_array()) throw ParseError("\"events\" must be a list of event numbers");
  if (position < events.size()) when.event = number(events[position], "events");
  return when;
}

/// Accepts an annotation such as "node":"n1", but not a field that may be an optional one under a
/// wrong name. Those are the only fields that contain lists or objects.
void check_unknown_fields(const json& fields) {
  constexpr std::array<std::string_view, 8> known = {"client", "call",      "return", "op",
                                                     "result", "arguments", "events", "outcome"};
  for (const auto& each : fields.items()) {
    if (std::ranges::contains(known, each.key())) continue;
    for (const char* const name : {"arguments", "result", "events"}) {
      const bool is_list = name == std::string_view("events");
      const bool is_alike = is_list ? each.value().is_array() : each.value().is_object();
      if (!is_alike || fields.contains(name) || each.key() == "error") continue;
      throw ParseError(
          fmt::format("the field {:?} is unknown, and \"{}\" is missing", each.key(), name));
    }
  }
}

/// Returns nullopt for a failed operation.
std::optional<TimedOperation> timed_operation(const json& fields, std::size_t line,
                                              OperationParser& parser) {
  const Outcome outcome = outcome_of(fields);
  if (outcome == Outcome::failed) return std::nullopt;
  check_unknown_fields(fields);

  TimedOperation timed{.call = timestamp(fields, "call", /*position=*/0)};
  if (fields.contains("return")) timed.end = timestamp(fields, "return", /*position=*/1);
  timed.is_known = outcome == Outcome::ok && timed.end;

  const json result = fields.value("result", json::object());
  timed.keyed =
      parser.parse(string_of(field(fields, "op"), "op"), fields.value("arguments", json::object()),
                   timed.is_known ? &result : nullptr);
  timed.keyed.operation.client = client_of(fields);
  timed.keyed.operation.line = line;

  if (outcome == Outcome::ok && !timed.end) {
    throw ParseError("the outcome is \"ok\", but the field \"return\" is missing");
  }
  return timed;
}

class JsonReader {
 public:
  explicit JsonReader(std::string_view text) : rest_(text) {}

  History read() {
    read_head();
    while (!is_finished_ && has_next()) read_line(next());

    if (!is_finished_) {
      throw ParseError(
          fmt::format("the history ends after line {}, without a trailer; was the file cut off?",
                      line_number_));
    }
    if (has_next()) {
      throw ParseError(fmt::format("line {} follows the end of the history", line_number_ + 1));
    }

    add_in_order(std::move(all_), history_);
    return std::move(history_);
  }

 private:
  /// Skips blank lines, and returns true if another line follows.
  bool has_next() {
    const std::size_t first = rest_.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos) return false;
    line_number_ += std::ranges::count(rest_.substr(0, first), '\n');
    rest_.remove_prefix(first);
    return true;
  }

  json next() {
    const std::string_view line = rest_.substr(0, rest_.find('\n'));
    rest_.remove_prefix(std::min(rest_.size(), line.size() + 1));
    ++line_number_;
    if (const auto excess = exceeded_json_line_limit(line)) {
      throw ParseError(fmt::format("line {} {}", line_number_, *excess));
    }

    try {
      json fields = parse_exactly(line);
      if (fields.is_object()) return fields;
      throw ParseError("expected a JSON object");
    } catch (const ParseError& error) {
      throw ParseError(fmt::format("line {}: {}", line_number_, error.what()));
    }
  }

  void read_head() {
    if (!has_next()) throw ParseError("the history is empty");
    const json head = next();
    const json version = head.value("octet_history", json());
    if (version == trace::history_version) return;
    throw ParseError(fmt::format("this history has version {}; this program reads version {}",
                                 exact_text(version), trace::history_version));
  }

  void read_line(const json& fields) {
    if (fields.contains("operations")) {
      end(fields["operations"]);
      return;
    }

    ++count_;
    try {
      if (auto timed = timed_operation(fields, line_number_, parser_)) {
        all_.push_back(std::move(*timed));
      }
    } catch (const ParseError& error) {
      throw ParseError(fmt::format("line {}: {}", line_number_, error.what()));
    }
  }

  void end(const json& count) {
    is_finished_ = true;
    if (count == count_) return;
    throw ParseError(
        fmt::format("found {} operations, but the last line says {}", count_, exact_text(count)));
  }

  std::string_view rest_;
  std::size_t line_number_ = 0;
  std::size_t count_ = 0;
  bool is_finished_ = false;
  std::vector<TimedOperation> all_;
  History history_;
  OperationParser parser_{history_.texts};
};

json parsed(const std::string& text) {
  return text.empty() ? json::object() : parse_exactly(text);
}

Timestamp timestamp(const trace::Trace& trace, std::uint64_t number) {
  return {static_cast<std::uint64_t>(trace.events[number - 1].at.count()), number};
}

/// Returns nullopt for a failed operation.
std::optional<TimedOperation> timed_operation(const trace::Trace& trace,
                                              const trace::Operation& operation,
                                              OperationParser& parser) {
  const trace::Event& call = trace.events[operation.call - 1];
  TimedOperation timed{.call = timestamp(trace, operation.call)};
  json result;

  if (operation.result > 0) {
    const trace::Event& end = trace.events[operation.result - 1];
    const Outcome outcome = trace::outcome_of(end.name);
    if (outcome == Outcome::failed) return std::nullopt;
    timed.end = timestamp(trace, operation.result);
    timed.is_known = outcome == Outcome::ok;
    result = parsed(end.json);
  }

  timed.keyed = parser.parse(call.name, parsed(call.json), timed.is_known ? &result : nullptr);
  timed.keyed.operation.client = call.node.value;
  timed.keyed.operation.line = operation.call;
  return timed;
}

}  // namespace

History read_json_history(std::string_view text) {
  return JsonReader(text).read();
}

History history_of(const trace::Trace& trace) {
  History history{.objects = {}, .unit = "event", .texts = {}};
  OperationParser parser(history.texts);
  std::vector<TimedOperation> all;
  for (const trace::Operation& operation : all_operations(trace)) {
    try {
      if (auto timed = timed_operation(trace, operation, parser)) all.push_back(std::move(*timed));
    } catch (const ParseError& error) {
      throw ParseError(fmt::format("event {}: {}", operation.call, error.what()));
    }
  }

  add_in_order(std::move(all), history);
  return history;
}

}  // namespace octet::checker
