#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "stage8-capstone/apps/service/fleet/topology.h"

namespace octet::service::app {

enum class Origin : std::uint8_t {
  yours,
  borrowed,
  missing,
  unknown,  // someone else runs its program, which we haven't seen at work yet
  unused,   // another database has taken its place
};

/// What the code of one stage does in the service.
struct StageJob {
  int stage = 0;
  std::string_view topic;        // "SWIM"
  std::string_view parts;        // "5b"
  std::string_view job;          // "finds the frontends"
  std::string_view degradation;  // what happens without it
  Origin origin = Origin::yours;
};

/// Returns all eight stages.
std::vector<StageJob> stage_jobs(const FleetConfig& config);

std::string_view name_of(Origin origin);

/// Prints that all stages are the student's or, failing that, which of the earlier ones the service
/// runs without.
void print_stages(const FleetConfig& config);

}  // namespace octet::service::app
