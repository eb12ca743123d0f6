#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "runtime/trace/trace.h"

namespace octet::view {

/// The names of the fields that make up a log, at any depth of a view. An empty name means that the
/// view has no such field.
struct LogFields {
  std::string entries = {};
  std::string term = {};       // in each entry
  std::string first = {};      // the index of the first entry, which is 1 by default
  std::string committed = {};  // the index of the last committed entry
};

/// Specifies snapshots of nodes' logs at selected events. Each snapshot becomes a panel showing
/// every log as a row of boxes labeled by term, as in page/drawings/log.js.
struct LogPanels {
  LogFields fields;
  std::vector<std::pair<NodeId, std::string>> nodes = {};           // ids and display names
  std::vector<std::pair<std::uint64_t, std::string>> moments = {};  // event numbers with captions
};

struct DrawnLogs {
  std::string svg = {};  // elements with their origin at (0, 0)
  double height = 0;
  std::string description = {};  // alternative text
};

/// Puts as many panels side by side as fit into `width`. Long logs show only the last ten indexes.
DrawnLogs draw_logs(const trace::Trace& run, const LogPanels& panels, double width);

}  // namespace octet::view
