#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "stage8-capstone/api/solution.h"

namespace octet::service::app {

/// An optional dependency on one of the student's parts, without which the service degrades
/// gracefully.
struct Part {
  std::string_view id;           // "8f"
  std::string_view degradation;  // what happens while the part is unimplemented
  void (*probe)();               // calls all functions that the service needs

  /// Also false if the probe crashes, which this process survives.
  bool is_written() const;

  /// Describes the unwritten or crashing code that the probe reaches, or returns an empty string.
  const std::string& failure() const;
};

extern const Part clock_part;
extern const Part health_part;
extern const Part proxy_part;
extern const Part box_office_part;
extern const Part deadline_part;
extern const Part sessions_part;
extern const Part cache_part;
extern const Part limiter_part;
extern const Part resolver_part;
extern const Part autoscaler_part;
extern const Part histogram_part;
extern const Part tracing_part;

/// Describes the unwritten or crashing code that an algorithm of part 8a reaches when it picks its
/// first host, or returns an empty string.
std::string missing_code(Algorithm algorithm);

/// Returns the crash reports of all probes that have failed for a reason other than unwritten code.
std::vector<std::string> probe_crashes();

/// Prints the parts that the service runs without, and the consequences. Unwritten electives are
/// worth mentioning only to a student who has written some other elective.
void print_missing_parts();

}  // namespace octet::service::app
