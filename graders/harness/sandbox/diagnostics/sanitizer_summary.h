#pragma once

#include <string>

namespace octet::grading {

/// Reduces a report of a memory error or undefined behavior to its kind and the solution's lines:
///
///     heap-use-after-free
///       used at stage1-sockets/starter/echo/echo_server.cc:20
///       freed at stage1-sockets/starter/echo/frame_codec.cc:64
///
/// Returns "" if the report is of another kind or contains none of the solution's lines.
std::string summarize_sanitizer_report(const std::string& text);

}  // namespace octet::grading
