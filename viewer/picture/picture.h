#pragma once

#include <ostream>

#include "runtime/trace/trace.h"

/// Renders a run's summary (viewer/picture/summary.h) as a standalone SVG space-time diagram.
namespace octet::view {

/// The output is deterministic, and is valid XML regardless of what the trace contains.
void write_picture(std::ostream& out, const trace::Trace& trace);

}  // namespace octet::view
