#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/storage/node_folder.h"

namespace octet::tcp {

/// Handshake identifying the sender and protocol, which must be the first frame on a connection.
struct Hello {
  std::string magic = "octet 5";
  std::string protocol = {};
  NodeId from = 0;
  std::string node_class = {};
  std::vector<std::uint32_t> message_types = {};  // a checksum of each schema
  std::vector<NodeId> first_members = {};
  /// If this names a run, every later frame ends with a Trailer.
  NodeFolder::Greeting folder = {};
  /// When the receiver's latest run began, as far as the sender knows. The sender no longer takes
  /// messages from the earlier ones.
  std::uint64_t receivers_run = 0;

  /// When the sender's run began, or 0 if it has no folder.
  std::uint64_t run() const { return folder.rollbacks.run.began; }
};

struct Trailer {
  static constexpr std::size_t encoded_bytes = sizeof(LogPosition) + 2 * sizeof(bool);

  LogProgress progress = {};  // of the sender's log
  bool is_notice = false;     // the frame has the sender's ActiveRuns instead of a message
};

}  // namespace octet::tcp
