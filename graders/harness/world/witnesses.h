#pragma once

#include <cstdint>
#include <initializer_list>

#include "runtime/violation.h"

namespace octet::grading {

/// Adds events to a violation, by the numbers that World::latest_step() had for them. The check
/// must fail at the last one. We skip a 0, which stands for an event that wasn't traced.
inline Violation witnessed_by(std::initializer_list<std::uint64_t> steps) {
  Violation evidence;
  for (const std::uint64_t step : steps) {
    if (step > 0) evidence.witnesses.push_back(step);
  }
  return evidence;
}

}  // namespace octet::grading
