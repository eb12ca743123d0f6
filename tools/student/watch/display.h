#pragma once

#include <functional>

#include "tools/student/watch/session.h"

/// The two ways to show a session. Each runs it until the user quits or `is_stopped` returns true.
namespace octet::watch {

/// How long a display waits for a key before it updates the session again.
inline constexpr int tick_ms = 50;

/// Redraws the whole terminal, and restores it afterward. Returns false at once if the terminal is
/// of an unknown type.
bool show_on_screen(Session& session, const std::function<bool()>& is_stopped);

/// Prints whatever has changed, and reads one key per line.
void show_as_lines(Session& session, const std::function<bool()>& is_stopped);

}  // namespace octet::watch
