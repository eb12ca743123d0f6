#pragma once

#include <filesystem>

#include "stage3-partitioning/apps/store/report.h"

namespace octet::store::demo {

/// The operator's maps on disk. No two maps may have the same epoch, so a new map is written before
/// any node gets it.
class MapFile {
 public:
  /// Reads the maps, or starts with the initial map. Throws std::runtime_error when the file has
  /// another format, or maps with other slots.
  MapFile(std::filesystem::path folder, const SlotMap& initial_map);

  const Maps& maps() const { return maps_; }

  /// Throws std::runtime_error when the file cannot be written, and keeps the latest map then.
  void add(const SlotMap& next);

 private:
  std::filesystem::path folder_;
  Maps maps_;
};

}  // namespace octet::store::demo
