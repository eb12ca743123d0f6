#pragma once

#include <span>
#include <vector>

#include "runtime/storage/disk.h"

namespace octet {

/// Discards all records, for a node that always starts afresh.
class NullDisk final : public Disk {
 public:
  std::vector<Bytes> read() const override { return {}; }
  void write(std::span<const AnyEffect>) override {}
};

}  // namespace octet
