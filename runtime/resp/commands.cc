#include "runtime/resp/commands.h"

#include <fmt/format.h>

#include "runtime/resp/replies.h"

namespace octet::resp {

std::string unknown_command(const Request& command, const std::string& names) {
  return error(
      fmt::format("ERR unknown command '{}'; this store has {}", command[0].substr(0, 64), names));
}

std::optional<std::string> arity_error(const Request& command, std::size_t min_arguments,
                                       std::size_t max_arguments) {
  if (command.size() >= min_arguments && command.size() <= max_arguments) return std::nullopt;
  return error(wrong_number_of_arguments(command[0]));
}

}  // namespace octet::resp
