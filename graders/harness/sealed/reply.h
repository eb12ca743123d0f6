#pragma once

#include <string_view>

#include "runtime/node.h"

namespace octet::sealed {

/// Sends a request to the worker of this process and returns the result, still encoded. Throws what
/// the function threw there.
std::string_view round_trip(std::string_view request);

/// The same for a handler, which can ask the judge's `environment` to choose.
std::string_view round_trip(std::string_view request, Environment& environment);
}  // namespace octet::sealed
