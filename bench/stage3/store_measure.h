#pragma once

#include <optional>
#include <string>
#include <vector>

#include "bench/stage3/sections.h"
#include "bench/stage3/staleness.h"

namespace octet::bench {

/// The results of all rounds for one operation, in order.
struct Rates {
  std::vector<double> per_second;
  std::vector<double> p99_ms;
};

/// One server under measurement.
struct StoreResult {
  std::string name;                // "redis", or R/W
  std::optional<Quorums> quorums;  // nothing for redis
  Rates sets = {};
  Rates gets = {};
};

struct MeasuredStores {
  std::vector<StoreResult> results = {};        // redis first, then by setting
  std::vector<double> flushes_per_second = {};  // of the disk without a server, by round
  double background_cpus = 0;                   // that other programs kept busy, on average
};

/// Puts real processes under load: redis, and the store with each of these R and W. Each round
/// measures all of them once, as new processes. Reports its progress on stderr. Throws
/// std::runtime_error or std::system_error when a server does not start or fails, and Interrupted.
MeasuredStores measure_stores(const Options& options, const std::vector<Quorums>& settings);

}  // namespace octet::bench
