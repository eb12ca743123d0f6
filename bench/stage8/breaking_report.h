#pragma once

#include <string>
#include <vector>

#include "bench/stage8/load.h"
#include "runtime/clock.h"

namespace octet::bench {

/// A server that was killed with SIGKILL and restarted.
struct Crash {
  std::string server;  // "backend-2"
  Clock::time_point killed_at = {};
  Clock::time_point restarted_at = {};
};

/// What happened to a steady load while servers were killed, one after the other.
struct CrashReport {
  int per_second = 0;            // requests
  Clock::time_point begin = {};  // of the load
  Clock::time_point end = {};    // no request was due later
  std::vector<Crash> crashes = {};
  std::vector<RequestRecord> sent = {};
};

/// Prints tables for a terminal.
void print_tables(const CrashReport& report);

/// A section of the page, with plots.
std::string crash_section(const CrashReport& report);

}  // namespace octet::bench
