#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "runtime/trace/trace.h"
#include "viewer/picture/logs.h"

namespace octet::view {

/// Lesson figure that shows selected events of a run.
struct Figure {
  struct Event {
    std::uint64_t number = 0;
    std::string words;        // caption; defaults to the event's usual label
    bool shows_logs = false;  // also draws the nodes' logs in a panel below the diagram
  };

  std::string title;
  std::vector<Event> events = {};  // in the order of the run, at least one
  /// Leftmost lanes, with labels like "server".
  std::vector<std::pair<NodeId, std::string>> lanes = {};
  LogFields log = {};
};

/// Writes an SVG narrow enough for a phone, with lanes on the left and captions on the right. If
/// the run has a violation, the last event is circled in red.
void write_figure(std::ostream& out, trace::Trace run, const Figure& figure);

}  // namespace octet::view
