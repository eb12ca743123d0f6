#pragma once

#include <chrono>
#include <exception>
#include <optional>
#include <string>
#include <string_view>

namespace octet {

/// From now on, a fatal signal or an uncaught exception prints one line on stderr before it ends
/// the process. The line names the innermost frame that belongs to a solution, provided that there
/// is one and that addr2line is installed:
///
///     crashed with a segmentation fault at stage5-membership/starter/swim/probes.cc:42
void report_crashes();

/// Treats it as a crash if the process uses more than `limit` of processor time before the next
/// call, which exposes an infinite loop regardless of the machine's load. Zero removes the limit.
/// Requires report_crashes().
void limit_processor_time(std::chrono::seconds limit);

/// Describes an exception that this thread has just caught, naming the line of the solution that
/// threw it. Returns nullopt if it didn't come from a solution. Requires report_crashes(), and can
/// take a second for a line that hasn't thrown before.
///
///     threw "map::at" at stage3-partitioning/starter/placement/hash_ring.cc:57
std::optional<std::string> report_of(const std::exception& error);

/// Returns the number of the stage whose solution has a file that `report` names.
std::optional<int> stage_in_report(std::string_view report);

}  // namespace octet
