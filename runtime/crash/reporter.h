#pragma once

#include <chrono>
#include <exception>
#include <optional>
#include <string>

namespace octet {

/// From now on, a fatal signal or an uncaught exception is reported as a Crash (crash.h) before it
/// ends the process. We print its sentence on stderr, and send it to the parent if that has a
/// CrashChannel (channel.h).
void report_crashes();

/// Treats it as a crash if the process uses more than `limit` of processor time before the next
/// call, which exposes an infinite loop regardless of the machine's load. Zero removes the limit.
/// Requires report_crashes().
void limit_processor_time(std::chrono::seconds limit);

/// If a solution threw the exception that this thread has just caught, sends it to the parent as a
/// Crash and returns its sentence for the caller to print. Returns nullopt for our own exceptions
/// and for faults of the machine. Requires report_crashes(), and can take a second for a line that
/// hasn't thrown before.
std::optional<std::string> report_exception(const std::exception& error);

}  // namespace octet
