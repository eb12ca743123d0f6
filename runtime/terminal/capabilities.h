#pragma once

#include <unistd.h>

#include <cstdlib>
#include <string_view>

/// Decides which escape sequences we may write to a file descriptor. Scripts that run before
/// anything is built use can_redraw() in tools/progress.sh instead.
namespace octet {

/// ./lab sets this variable for a program whose stdout it relays to a terminal with colors.
inline constexpr const char* relayed_colors_variable = "OCTET_RELAYED_COLORS";

/// ./lab watch sets this variable for the commands whose output it shows.
inline constexpr const char* watch_variable = "OCTET_WATCH";

/// Whether our output goes into the screen of ./lab watch. That has its own keys and progress, so
/// we needn't suggest commands or say what comes next.
inline bool is_inside_watch() {
  return std::getenv(watch_variable) != nullptr;
}

/// Whether we can move the cursor and erase text, which a file, a pipe or Emacs's shell can't.
inline bool can_redraw(int descriptor) {
  const char* const terminal = std::getenv("TERM");
  const bool is_dumb = terminal != nullptr && std::string_view(terminal) == "dumb";
  return isatty(descriptor) == 1 && !is_dumb;
}

/// Whether stdout can show colors, and the user hasn't declined them (https://no-color.org).
inline bool stdout_has_colors() {
  const char* const no_color = std::getenv("NO_COLOR");
  if (no_color != nullptr && *no_color != '\0') return false;
  return can_redraw(STDOUT_FILENO) || std::getenv(relayed_colors_variable) != nullptr;
}

}  // namespace octet
