#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::view {

struct SummaryEvent {
  std::uint64_t number = 0;  // from 1
  std::size_t left_out = 0;  // drawable events that are skipped just before this one
  bool is_witness = false;   // is a witness of the violation, or caused one
};

/// Returns the events that a picture shows, in order. These are the end of the run and, if it has
/// failed, the events of its explanation.
std::vector<SummaryEvent> summary_events(const trace::Trace& trace);

}  // namespace octet::view
