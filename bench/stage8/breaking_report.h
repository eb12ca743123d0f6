#pragma once

#include <string>
#include <vector>

#include "bench/stage8/load.h"
#include "runtime/clock.h"

namespace octet::bench {

/// A server that was killed with SIGKILL and restarted.
struct Break {
  std::string server;  // "backend-2"
  Clock::time_point killed_at = {};
  Clock::time_point restarted_at = {};
};

/// What happened to a steady load while servers were killed, one after the other.
struct BreakingReport {
  int per_second = 0;            // requests
  Clock::time_point begin = {};  // of the load
  Clock::time_point end = {};    // no request was due later
  std::vector<Break> breaks = {};
  std::vector<Sent> sent = {};
};

/// Prints tables for a terminal.
void print_tables(const BreakingReport& report);

/// A section of the page, with plots.
std::string breaking_section(const BreakingReport& report);

}  // namespace octet::bench
