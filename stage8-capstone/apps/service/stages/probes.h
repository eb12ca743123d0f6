#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "runtime/crash/crash.h"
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

  /// Returns the unwritten or crashing code that the probe reaches, if any.
  const std::optional<Crash>& failure() const;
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

/// Returns the unwritten or crashing code that an algorithm of part 8a reaches when it picks its
/// first host, if any.
const std::optional<Crash>& failure_of(Algorithm algorithm);

inline bool is_unwritten(const std::optional<Crash>& failure) {
  return failure && failure->kind == Crash::Kind::unwritten_code;
}

/// Returns the crashes of all probes that have failed for a reason other than unwritten code.
std::vector<Crash> probe_crashes();

/// Prints the parts that the service runs without, and the consequences. Unwritten electives are
/// worth mentioning only to a student who has written some other elective.
void print_missing_parts();

}  // namespace octet::service::app
