#include "runtime/terminal/screen.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

namespace octet {
namespace {

std::size_t number_in_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? 0 : std::strtoul(value, nullptr, 10);
}

/// The offset of the first character that doesn't fit into these columns, or else the line's size.
std::size_t end_of_row(std::string_view line, std::size_t columns) {
  for (std::size_t at = 0; at < line.size(); ++at) {
    const bool continues_character = (line[at] & 0xc0) == 0x80;
    if (line[at] == '\x1b') {
      at = std::min(line.find('m', at), line.size());
    } else if (!continues_character && columns-- == 0) {
      return at;
    }
  }
  return line.size();
}

}  // namespace

std::optional<Screen> screen_of(int descriptor) {
  winsize size{};
  if (ioctl(descriptor, TIOCGWINSZ, &size) != 0) return std::nullopt;
  return size.ws_col > 0 && size.ws_row > 0 ? Screen{size.ws_col, size.ws_row} : Screen();
}

std::optional<Screen> stdout_screen() {
  const Screen screen{number_in_variable("COLUMNS"), number_in_variable("LINES")};
  if (screen.columns > 0 && screen.rows > 0) return screen;
  return screen_of(STDOUT_FILENO);
}

std::vector<std::string> wrap_line(std::string line, std::size_t columns, std::size_t indent) {
  columns = std::max<std::size_t>(columns, 20);
  indent = std::min(indent, columns / 3);

  std::vector<std::string> rows;
  for (std::size_t end = 0; (end = end_of_row(line, columns)) < line.size();) {
    const std::size_t space = line.rfind(' ', end) + 1;  // 0 if there is none
    const std::size_t comma = line.rfind(',', end - 1) + 1;
    const std::size_t best = space > columns / 2 ? space : std::max(space, comma);
    if (best > indent + 1) end = best;

    rows.push_back(line.substr(0, line.find_last_not_of(' ', end - 1) + 1));
    line.replace(0, line.find_first_not_of(' ', end), indent, ' ');
  }
  rows.push_back(line);
  return rows;
}

std::string wrap_text(std::string_view text, std::size_t columns) {
  std::string wrapped;
  while (!text.empty()) {
    const std::string line(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const bool is_command = line.contains("./lab ") || line.starts_with("http");
    for (const std::string& row :
         wrap_line(line, is_command ? line.size() : columns, line.find_first_not_of(" -"))) {
      wrapped += row + '\n';
    }
  }
  return wrapped;
}

std::size_t count_rows(std::string_view text, std::size_t columns) {
  std::size_t rows = 0;
  for (; !text.empty(); ++rows) {
    const std::string_view line = text.substr(0, text.find('\n'));
    const std::size_t end = end_of_row(line, columns);
    text.remove_prefix(std::min(end == line.size() ? end + 1 : end, text.size()));
  }
  return rows;
}

void print_wrapped(std::string_view text) {
  std::fputs(wrap_text(text, stdout_screen().value_or(Screen()).columns).c_str(), stdout);
  std::fflush(stdout);
}

}  // namespace octet
