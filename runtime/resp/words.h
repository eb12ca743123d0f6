#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The words of a Redis client's command: its name and its arguments.
namespace octet::resp {

using Words = std::span<const std::string_view>;

std::string to_upper(std::string_view text);

/// The text of an error that names the command as the client wrote it.
std::string wrong_number_of_arguments(std::string_view name);

/// Client libraries send a command as an array, which begins with '*'. People may also type a
/// command as a line. Returns whether such a line can begin with this byte. redis-cli --pipe sends
/// an empty line.
bool begins_inline_command(char first);

/// Splits a typed line, without its line end, into words as Redis does. For example,
/// `SET k "hello world\n"` has three words, and the last one ends with a line break.
///
/// Returns nothing if a quote is not closed or if text follows a closing quote. It also refuses
/// lines of HTTP: otherwise a web page could let its reader's browser send commands.
std::optional<std::vector<std::string>> parse_inline_command(std::string_view line);

}  // namespace octet::resp
