#include "runtime/crash/crash.h"

#include <algorithm>
#include <cctype>
#include <cstdio>

namespace octet {
namespace {

/// Returns the stage if `file` begins like "stage4-raft/starter/".
std::optional<int> stage_of_solution(std::string_view file) {
  constexpr std::string_view prefix = "stage";
  const std::string_view inside = file.substr(std::min(file.find('/'), file.size()));
  const bool is_solution = inside.starts_with("/starter/") || inside.starts_with("/reference/") ||
                           inside.starts_with("/drill/");
  if (!is_solution || !file.starts_with(prefix)) return std::nullopt;

  const auto digit = static_cast<unsigned char>(file[prefix.size()]);
  if (std::isdigit(digit) == 0) return std::nullopt;
  return digit - '0';
}

const char* predicate_of(Crash::Kind kind) {
  switch (kind) {
    case Crash::Kind::segmentation_fault:
      return "crashed with a segmentation fault";
    case Crash::Kind::abort:
      return "aborted";
    case Crash::Kind::endless_loop:
      return "is stuck in a loop";
    case Crash::Kind::exception:
      return "threw an exception";
    default:
      return "crashed";
  }
}

}  // namespace

/// We search from the end, because the tree itself could be in a folder with any name.
bool Crash::locate(std::string_view path, int line_number) {
  for (std::size_t start = path.size(); start-- > 0;) {
    if (start > 0 && path[start - 1] != '/') continue;
    const std::optional<int> found = stage_of_solution(path.substr(start));
    if (!found) continue;

    stage = found;
    file = {};
    path.copy(file.data(), file.size() - 1, start);
    line = line_number;
    return true;
  }
  return false;
}

std::array<char, 2 * sizeof(Crash::Text)> Crash::sentence() const {
  std::array<char, 2 * sizeof(Text)> text{};
  const auto append = [&](const char* format, auto value) {
    const std::size_t size = std::string_view(text.data()).size();
    std::snprintf(text.data() + size, text.size() - size, format, value);
  };

  if (kind == Kind::unwritten_code) {
    append("%s", message.data());  // includes the location
    return text;
  }

  if (message.front() == '\0') {
    append("%s", predicate_of(kind));
  } else {
    append("threw \"%s\"", message.data());
  }
  if (stage) append(" at %s", file.data());
  if (line > 0) append(":%d", line);
  return text;
}

}  // namespace octet
