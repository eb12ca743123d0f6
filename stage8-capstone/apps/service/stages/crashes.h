#pragma once

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <exception>

#include "runtime/crash/reporter.h"

/// However the student's code fails, the process that runs it ends with a Crash that names her
/// file. The dashboard shows it, and marks its stage.
namespace octet::service::app {

/// No handler should come close to this much processor time unless it loops forever.
inline constexpr std::chrono::seconds max_handler_time(2);

/// Call this before turning an exception into a response or ignoring it. If her code has thrown it,
/// that code's state is suspect, and a quiet error would hide the bug.
inline void crash_if_from_solution(const std::exception& error) {
  const std::optional<std::string> report = report_exception(error);
  if (!report) return;

  std::fprintf(stderr, "%s\n", report->c_str());
  std::_Exit(1);
}

}  // namespace octet::service::app
