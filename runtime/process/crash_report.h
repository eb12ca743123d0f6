#pragma once

#include <chrono>

namespace octet {

/// From now on, a fatal signal or an uncaught exception prints one line on stderr before it ends
/// the process. The line names the innermost frame that belongs to a solution, provided that there
/// is one and that addr2line is installed:
///
///     crashed with a segmentation fault at stage5-membership/starter/swim/probes.cc:42
void report_crashes();

/// Treats it as a crash if the process uses more than `limit` of processor time before the next
/// call, which exposes an infinite loop regardless of the machine's load. Requires
/// report_crashes().
void limit_processor_time(std::chrono::seconds limit);

}  // namespace octet
