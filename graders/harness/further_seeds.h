#pragma once

#include <cstdint>

namespace octet::grading {

/// Requires the running test to pass with this many seeds in addition to the requested ones. Call
/// it at the beginning of a test that generates its scenarios. The further runs start only after
/// all other runs, so they never delay the first report (runner/further_runs.h).
void require_further_seeds(std::uint32_t count);

/// Spares a test that has already failed its further seeds, because failing runs are too expensive
/// to search them for a safety violation.
void give_up_search_for_harm();

}  // namespace octet::grading
