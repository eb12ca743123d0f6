#pragma once

#include <string>

#include "graders/stage8-capstone/box-office/day.h"

namespace octet::box_office::grader {

/// Explains how the capacity of the store and the servers was spent during `window`, and how the
/// requests of the given kind failed.
std::string diagnosis(const Day& day, Window window, Kind kind);

/// Traces one of those failed requests through the tiers, or the slowest request if none failed.
std::string typical_request(const Day& day, Window window, Kind kind);

}  // namespace octet::box_office::grader
