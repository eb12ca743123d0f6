#include "stage3-partitioning/apps/store/commands.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "runtime/parse.h"
#include "runtime/resp/replies.h"

namespace octet::store::demo {
namespace {

using resp::Request;

constexpr std::array<std::pair<std::string_view, Level>, 3> levels = {
    {{"eventual", Level::eventual}, {"causal", Level::causal}, {"strong", Level::strong}}};

resp::Parsed<Operation> set(const Request& command) {
  if (command.size() == 3) return Operation(Overwrite{command[1], command[2]});

  if (command.size() == 4 || resp::to_upper(command[3]) != "CONTEXT") {
    return resp::error("ERR usage: SET key value [CONTEXT c]");
  }

  const auto context = bytes_of(command[4]);
  if (!context) return resp::error("ERR invalid context; pass the hex string from GETC");
  return Operation(Replace{command[1], command[2], *context});
}

resp::Parsed<Operation> level(const Request& command) {
  if (command.size() == 1) return Operation(ShowLevel{});
  const std::string name = resp::to_upper(command[1]);
  const auto found = std::ranges::find_if(
      levels, [&](const auto& known) { return resp::to_upper(known.first) == name; });
  if (found == levels.end()) return resp::error("ERR the levels are eventual, causal and strong");
  return Operation(UseLevel{found->second});
}

/// Explains why counters are unsupported, since redis-benchmark sends INCR by default.
resp::Parsed<Operation> incr(const Request&) {
  return resp::error(
      "ERR this store cannot count: two nodes could add 1 to the same value, and it has no "
      "compare-and-swap");
}

}  // namespace

resp::Parsed<Operation> parse_command(const Request& command) {
  // Each entry has the minimum and maximum number of words, including the name, and a parser.
  static const resp::Commands<Operation> all(
      "GET, GETC, SET, DEL and LEVEL",
      {{"GET", {2, 2, [](const Request& words) { return Operation(Read{words[1]}); }}},
       {"GETC",
        {2, 2,
         [](const Request& words) { return Operation(Read{words[1], /*with_context=*/true}); }}},
       {"SET", {3, 5, set}},
       {"DEL", {2, 2, [](const Request& words) { return Operation(Overwrite{words[1], {}}); }}},
       {"INCR", {2, 2, incr}},
       {"INCRBY", {3, 3, incr}},
       {"DECR", {2, 2, incr}},
       {"DECRBY", {3, 3, incr}},
       {"LEVEL", {1, 2, level}}});
  return all.parse_command(command);
}

std::string_view name_of(Level level) {
  return std::ranges::find(levels, level, &std::pair<std::string_view, Level>::second)->first;
}

std::string hex_of(std::string_view bytes) {
  std::string hex;
  for (const char byte : bytes) hex += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return hex;
}

std::optional<std::string> bytes_of(std::string_view hex) {
  if (hex.size() % 2 != 0) return std::nullopt;
  std::string bytes;
  for (; !hex.empty(); hex.remove_prefix(2)) {
    const auto byte = to_integer<unsigned char>(hex.substr(0, 2), 16);
    if (!byte) return std::nullopt;
    bytes += static_cast<char>(*byte);
  }
  return bytes;
}

std::string answer(const Read& read, const GetResult& got) {
  std::vector<std::string> shown = got.values;
  if (read.with_context) shown.insert(shown.begin(), hex_of(got.context));
  if (read.with_context || shown.size() > 1) return resp::array(shown);
  return shown.empty() ? resp::nil() : resp::bulk(shown.front());
}

std::string failure(const Output& end) {
  if (std::holds_alternative<Failed>(end)) {
    return resp::error("FAILED the request has no effect, now or later");
  }
  return resp::error(
      "UNKNOWN too few replicas responded: the write may have taken effect, or may do so later");
}

}  // namespace octet::store::demo
