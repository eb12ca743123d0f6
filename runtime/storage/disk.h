#pragma once

#include <span>
#include <stdexcept>
#include <vector>

#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Says in a sentence what is wrong with a disk.
struct DiskError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The records of a node are damaged or gone, so somebody must replace them.
struct LostRecords : DiskError {
  using DiskError::DiskError;
};

/// Stores the records of a node.
class Disk {
 public:
  virtual ~Disk() = default;

  /// All records, in order.
  virtual std::vector<Bytes> read() const = 0;

  /// Performs these writes in order, and returns when all of them are durable. Throws if they may
  /// not be durable. The content of the disk is then unknown, and the caller must not write again.
  virtual void write(std::span<const AnyEffect> writes) = 0;
};

}  // namespace octet
