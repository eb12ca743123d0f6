#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/storage/disk_ids.h"
#include "runtime/storage/rollback_detector.h"

namespace octet::tcp {

/// Handshake identifying the sender and protocol, which must be the first frame on a connection.
struct Hello {
  std::string magic = "octet 4";
  std::string protocol = {};
  NodeId from = 0;
  std::string node_class = {};
  std::vector<std::uint32_t> message_types = {};  // a checksum of each schema
  DiskIds::Pair disks = {};
  std::vector<NodeId> first_members = {};
  /// If this names a run, every later frame ends with the LogPosition of the sender's disk.
  RollbackDetector::Report rollbacks = {};
};

}  // namespace octet::tcp
