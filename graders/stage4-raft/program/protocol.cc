#include "graders/stage4-raft/program/protocol.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <nlohmann/json.hpp>

#include "graders/stage4-raft/program/json.h"
#include "runtime/check.h"
#include "runtime/random.h"
#include "runtime/support/missing_code.h"
#include "runtime/text/utf8.h"

namespace octet::raft::program {
namespace {

[[noreturn]] void throw_lacks(std::string_view name, std::string_view expected) {
  throw InvalidResponse(fmt::format("needs \"{}\" with {}", name, expected));
}

/// Returns null for a missing field.
const Json& field(const Json& object, std::string_view name) {
  static const Json missing;
  const auto found = std::ranges::find(object.members, name, &Json::name);
  return found == object.members.end() ? missing : *found;
}

/// Returns a required field, checking the type by comparing the opening character with `first`.
const Json& field(const Json& object, std::string_view name, char first) {
  const Json& value = field(object, name);
  if (value.text.starts_with(first)) return value;
  throw_lacks(name, first == '{'   ? "a JSON object"
                    : first == '[' ? "a JSON array"
                                   : "a JSON string");
}

std::string text_in(const Json& object, std::string_view name) {
  const std::string_view text = field(object, name, '"').text;
  if (text.find('\\') != text.npos) return nlohmann::ordered_json::parse(text);
  return std::string(text.substr(1, text.size() - 2));
}

/// By default, `max` is the limit up to which a double, and thus every language, is exact.
std::uint64_t number_in(const Json& object, std::string_view name, std::uint64_t max = 1ULL << 53) {
  const std::string_view text = field(object, name).text;
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error == std::errc() && end == text.end() && number <= max) return number;
  throw_lacks(name, fmt::format("an integer from 0 to {}", max));
}

NodeId id_in(const Json& object, std::string_view name) {
  return static_cast<std::uint32_t>(
      number_in(object, name, std::numeric_limits<std::uint32_t>::max()));
}

std::optional<NodeId> optional_id_in(const Json& object, std::string_view name) {
  return field(object, name).is_null() ? std::nullopt : std::optional(id_in(object, name));
}

std::string command_in(const Json& object) {
  const std::string command = text_in(object, "command");
  std::string bytes;
  for (std::string_view text = command; !text.empty();) {
    const std::optional<Character> character = first_character(text);
    if (!character || character->code > 0xff) throw_lacks("command", "characters up to U+00FF");
    bytes += static_cast<char>(character->code);
    text.remove_prefix(character->bytes);
  }
  return bytes;
}

/// Prefixes the JSON with a hash of the type, since the nemesis classifies messages by first byte.
Bytes typed_in(const Json& effect, std::string_view name) {
  const Json& value = field(effect, name, '{');
  return static_cast<char>(hash_of(text_in(value, "type"))) + std::string(value.text);
}

AnyEffect effect_of(const Json& effect) {
  using enum AnyEffect::Kind;
  const std::string kind = text_in(effect, "effect");

  if (kind == "send") {
    return {.kind = send, .to = id_in(effect, "to"), .bytes = typed_in(effect, "message")};
  }

  if (kind == "set_timer") {
    const std::uint64_t max = number_in(effect, "max_ns");
    return {.kind = set_timer,
            .min = Duration(number_in(effect, "min_ns", max)),
            .max = Duration(max),
            .bytes = text_in(effect, "timer")};
  }

  if (kind == "cancel_timer") return {.kind = cancel_timer, .bytes = text_in(effect, "timer")};
  if (kind == "persist") return {.kind = persist, .bytes = typed_in(effect, "record")};

  if (kind == "committed") {
    const Committed committed{Index{number_in(effect, "index")}, Term{number_in(effect, "term")},
                              command_in(effect)};
    return {.kind = emit, .bytes = encode(Output(committed))};
  }

  if (kind != "not_leader") throw InvalidResponse("has the unknown effect \"" + kind + '"');
  const NotLeader refusal{command_in(effect), optional_id_in(effect, "leader")};
  return {.kind = emit, .bytes = encode(Output(refusal))};
}

Role role_in(const Json& view) {
  const std::string role = text_in(view, "role");
  if (role == "follower") return Role::follower;
  if (role == "candidate") return Role::candidate;
  if (role == "leader") return Role::leader;
  throw_lacks("role", "follower, candidate or leader");
}

void read_view(const Json& json, OwnedView& view) {
  view.without_log = {.role = role_in(json),
                      .term = Term{number_in(json, "term")},
                      .voted_for = optional_id_in(json, "voted_for"),
                      .commit_index = Index{number_in(json, "commit_index")}};
  view.log.resize(field(json, "kept").is_null() ? 0 : number_in(json, "kept", view.log.size()));
  for (const Json& entry : field(json, "log", '[').members) {
    view.log.push_back({Term{number_in(entry, "term")}, command_in(entry)});
  }
}

/// Requests are pure ASCII, because some line readers also end a line at U+0085 or U+2028.
std::string to_ascii(const nlohmann::ordered_json& value) {
  return value.dump(/*indent=*/-1, /*indent_char=*/' ', /*ensure_ascii=*/true);
}

/// Returns a view into `line`, after normalizing the line's whitespace and escapes in place.
Json parse_response(std::string& line) {
  const auto is_plain = [](char each) { return each >= ' ' && each <= '~' && each != '\\'; };
  Json response;
  if (!std::ranges::all_of(line, is_plain) || !JsonSplitter{line}.take_value(response) ||
      response.text != line) {
    line = to_ascii(nlohmann::ordered_json::parse(line, nullptr, /*allow_exceptions=*/false));
    response = {};
    JsonSplitter{.rest = line, .is_valid = true}.take_value(response);
  }

  if (!response.text.starts_with('{'))
    throw InvalidResponse("is not a JSON object (print debug output on stderr)");

  if (field(response, "error").is_null()) return response;
  const std::string error = text_in(response, "error");
  if (error.starts_with(missing_code_marker)) throw NotWritten(error);
  throw std::runtime_error(error);
}

}  // namespace

std::string start_fields(NodeId id, const Config& config, std::span<const Bytes> records) {
  std::vector<std::uint32_t> servers;
  for (const NodeId server : config.servers) servers.push_back(server.value);
  std::vector<std::string_view> texts;
  for (const std::string_view record : records) texts.push_back(record.substr(1));
  return fmt::format(R"("request":"start","config":{{"id":{},"servers":[{}],)"
                     R"("election_timeout_ns":{},"heartbeat_interval_ns":{},"max_bytes":{}}},)"
                     R"("records":[{}])",
                     id.value, fmt::join(servers, ","), config.election_timeout.count(),
                     config.heartbeat_interval.count(), config.max_bytes, fmt::join(texts, ","));
}

std::string message_fields(std::string_view message, NodeId from) {
  return fmt::format(R"("request":"message","from":{},"message":{})", from.value,
                     message.substr(1));
}

std::string timer_fields(std::string_view timer) {
  return R"("request":"timer","timer":)" + to_ascii(timer);
}

std::string propose_fields(const Propose& proposal) {
  std::string fields = R"("request":"propose","command":")";
  for (const char byte : proposal.command) {
    const bool is_plain = byte >= ' ' && byte <= '~' && byte != '"' && byte != '\\';
    fields += is_plain ? std::string(1, byte) : fmt::format("\\u{:04x}", byte & 0xff);
  }
  return fields + '"';
}

bool read_event_response(std::string line, std::vector<AnyEffect>& effects, OwnedView& view) {
  const Json response = parse_response(line);
  for (const Json& each : field(response, "effects", '[').members)
    effects.push_back(effect_of(each));
  if (!field(response, "view").is_null()) read_view(field(response, "view", '{'), view);
  return field(response, "repeatable").text == "true";
}

Bytes read_state_response(std::string line) {
  return text_in(parse_response(line), "state");
}

Shown show_typed(std::string_view bytes) {
  auto value = nlohmann::ordered_json::parse(bytes.substr(1));
  std::string name = value.at("type");
  value.erase("type");
  return {std::move(name), value.dump()};
}

}  // namespace octet::raft::program
