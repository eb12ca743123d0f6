#pragma once

#include <span>
#include <vector>

#include "bench/stage8/load.h"

namespace octet::bench {

/// What clients got from a service. The figures leave failed requests out: a server that refuses
/// everything at once is not fast.
struct LoadStats {
  double per_second = 0;
  double kilobytes_per_second = 0;  // in the bodies of responses
  double mean_ms = 0;
  std::vector<double> latencies_ms = {};  // sorted
  std::vector<RequestRecord> failed = {};
};

/// Sums up the requests that have ended within `seconds`. Requires at least one. Throws
/// std::runtime_error if all have failed.
LoadStats served(std::span<const RequestRecord> ended, double seconds);

}  // namespace octet::bench
