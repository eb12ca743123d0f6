#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/resp/words.h"

namespace octet::resp {

/// The Redis version that we report, since some client libraries check it.
constexpr char redis_version[] = "7.0.0";

/// Handles the following keyless commands, which client libraries, redis-cli and redis-benchmark
/// use when connecting. Returns nullopt for any other command.
///
///     PING [text]   ECHO text   SELECT 0   QUIT   HELLO [version ...]   INFO   COMMAND [...]
///     CLIENT SETINFO ...   CLIENT SETNAME ...   CONFIG GET name
///
/// `Reply` is a RESP value type with factories such as make_bulk(), and `command[0]` is the name.
template <class Reply>
std::optional<Reply> builtin_reply(Words command) {
  const std::string name = to_upper(command[0]);
  const Words args = command.subspan(1);
  const std::string option = args.empty() ? "" : to_upper(args[0]);
  const auto bulk = [](std::string_view text) { return Reply::make_bulk(std::string(text)); };

  if (name == "PING" && args.empty()) return Reply::make_simple("PONG");
  if ((name == "PING" || name == "ECHO") && args.size() == 1) return bulk(args[0]);
  if (name == "QUIT") return Reply::make_simple("OK");
  if (name == "COMMAND") return Reply::make_array({});  // no completion hints for redis-cli
  if (name == "INFO") {
    return bulk("redis_version:" + std::string(redis_version) + "\r\nloading:0\r\n");
  }

  if (name == "SELECT" && option == "0") return Reply::make_simple("OK");
  if (name == "CLIENT" && (option == "SETINFO" || option == "SETNAME")) {
    return Reply::make_simple("OK");
  }
  if (name == "CONFIG" && option == "GET" && args.size() == 2) {
    return Reply::make_array({bulk(args[1]), bulk("")});
  }

  // Most client libraries that request RESP3 will also accept a RESP2 reply.
  if (name == "HELLO" && (option.empty() || option == "2" || option == "3")) {
    return Reply::make_array({bulk("server"), bulk("octet"), bulk("version"), bulk(redis_version),
                              bulk("proto"), Reply::make_integer(2)});
  }
  if (name == "HELLO") return Reply::make_error("NOPROTO unsupported protocol version");

  if (name == "PING" || name == "ECHO") {
    return Reply::make_error(wrong_number_of_arguments(command[0]));
  }
  if (name == "SELECT" || name == "CLIENT" || name == "CONFIG") {
    return Reply::make_error("ERR unsupported arguments for '" + std::string(command[0]) + "'");
  }
  return std::nullopt;
}

}  // namespace octet::resp
