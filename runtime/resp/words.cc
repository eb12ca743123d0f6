#include "runtime/resp/words.h"

#include <algorithm>
#include <cctype>
#include <charconv>

namespace octet::resp {
namespace {

bool is_space(char byte) {
  return std::isspace(static_cast<unsigned char>(byte)) != 0;
}

char take(std::string_view& line) {
  const char byte = line.front();
  line.remove_prefix(1);
  return byte;
}

/// Consumes and decodes the escape sequence after a backslash in a double-quoted string.
char take_escaped(std::string_view& line) {
  constexpr std::string_view names = "nrtba";
  constexpr std::string_view meanings = "\n\r\t\b\a";

  if (line.size() >= 3 && line[0] == 'x') {
    unsigned char byte = 0;
    if (std::from_chars(line.data() + 1, line.data() + 3, byte, 16).ptr == line.data() + 3) {
      line.remove_prefix(3);
      return static_cast<char>(byte);
    }
  }

  const char name = take(line);
  const std::size_t known = names.find(name);
  return known == std::string_view::npos ? name : meanings[known];
}

/// Appends the quoted text to `word`. Returns false if the closing quote is missing or is followed
/// by anything but whitespace.
bool take_quoted(std::string_view& line, char quote, std::string& word) {
  while (!line.empty()) {
    const char byte = take(line);
    if (byte == quote) return line.empty() || is_space(line.front());
    const bool escapes = byte == '\\' && !line.empty() && (quote == '"' || line.front() == quote);
    if (!escapes) {
      word += byte;
    } else {
      word += quote == '"' ? take_escaped(line) : take(line);
    }
  }
  return false;
}

}  // namespace

std::string to_upper(std::string_view text) {
  std::string capitals(text);
  std::ranges::transform(capitals, capitals.begin(),
                         [](unsigned char letter) { return std::toupper(letter); });
  return capitals;
}

std::string wrong_number_of_arguments(std::string_view name) {
  return "ERR wrong number of arguments for '" + std::string(name.substr(0, 64)) + "' command";
}

bool begins_inline_command(char first) {
  return ('a' <= first && first <= 'z') || ('A' <= first && first <= 'Z') || first == '\r' ||
         first == '\n';
}

std::optional<std::vector<std::string>> parse_inline_command(std::string_view line) {
  std::vector<std::string> words;
  while (!line.empty()) {
    if (is_space(line.front())) {
      line.remove_prefix(1);
      continue;
    }

    std::string& word = words.emplace_back();
    while (!line.empty() && !is_space(line.front())) {
      const char byte = take(line);
      if (byte != '"' && byte != '\'') {
        word += byte;
      } else if (!take_quoted(line, byte, word)) {
        return std::nullopt;
      }
    }
  }

  // As Redis does, refuse HTTP requests, which any web page could send to this port.
  if (!words.empty() && (words[0] == "POST" || words[0] == "Host:")) return std::nullopt;
  return words;
}

}  // namespace octet::resp
