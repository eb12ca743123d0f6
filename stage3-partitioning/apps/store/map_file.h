#pragma once

#include <filesystem>

#include "stage3-partitioning/apps/store/report.h"

namespace octet::store::demo {

/// Persists the operator's last two maps. Saving a map before distributing it prevents a restarted
/// operator from reusing an epoch.
class MapFile {
 public:
  /// Loads the saved maps, defaulting to `initial_map`. Throws std::runtime_error if the file is
  /// malformed, has a newer format, or uses a different slot layout.
  MapFile(std::filesystem::path folder, const SlotMap& initial_map);

  const Maps& maps() const { return maps_; }

  /// Saves `next` as the latest map. If writing fails, throws std::runtime_error and leaves maps()
  /// unchanged.
  void add(const SlotMap& next);

 private:
  std::filesystem::path folder_;
  Maps maps_;
};

}  // namespace octet::store::demo
