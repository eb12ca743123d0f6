#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "runtime/node.h"

namespace octet::bench {

constexpr std::size_t copies = 3;  // of each key: N

/// How many of a key's copies a request waits for.
struct Quorums {
  std::size_t reads = 2;   // R, 1 to N
  std::size_t writes = 2;  // W, 1 to N
  bool operator==(const Quorums&) const = default;
};

/// "R/W": "2/1".
inline std::string as_text(const Quorums& quorums) {
  return std::to_string(quorums.reads) + "/" + std::to_string(quorums.writes);
}

/// The median and the 99th percentile of some latencies, in ms.
struct Latency {
  double median_ms = 0;
  double p99_ms = 0;
};

/// What one setting of R and W costs and buys in a simulated network.
struct Staleness {
  /// Reads that begin `after` a write was acknowledged.
  struct Point {
    Duration after{};
    double missed = 0;  // the share of them that do not show the write, 0 to 1
  };

  Quorums quorums;
  std::vector<Point> points;  // by time, from 0 to 50 ms
  Latency writes;             // from the request to its acknowledgement
  Latency reads;
};

/// The network of the simulation. All values between these bounds are equally likely.
constexpr const char* network_description =
    "A message takes 1 to 3 ms, and one in ten up to 40 ms longer; a disk takes 0.5 ms";

/// Runs three of the solution's store nodes in the simulator. Each has a copy of every key and a
/// disk that needs 0.5 ms. Each trial writes a new key through one node and reads it through
/// another (t-visibility; Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
/// Quorums", VLDB 2012). Copies are not compared meanwhile, so only quorums have an effect.
///
/// The same seed gives the same result. Throws std::runtime_error when a request fails, and
/// NotWritten when the solution has no store.
Staleness simulate_staleness(const Quorums& quorums, std::size_t trials, std::uint64_t seed);

}  // namespace octet::bench
