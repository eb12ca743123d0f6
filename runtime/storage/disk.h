#pragma once

#include <span>
#include <vector>

#include "runtime/storage/disk_error.h"
#include "runtime/storage/log_position.h"
#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Interface to a node's stable storage.
class Disk {
 public:
  virtual ~Disk() = default;

  /// All records, in order.
  virtual std::vector<Bytes> read() const = 0;

  /// Performs the writes in order and blocks until all are durable. If this throws, the disk's
  /// contents are unknown and the caller must not attempt any further writes.
  virtual void write(std::span<const AnyEffect> writes) = 0;

  /// Increases with every write, unless this kind of disk doesn't keep track.
  virtual LogPosition position() const { return {}; }
};

}  // namespace octet
