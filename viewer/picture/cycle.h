#pragma once

#include <string>

#include "checker/transactions/isolation.h"

namespace octet::view {

/// Renders an isolation anomaly as a standalone SVG, with a box for each transaction and a labeled
/// arrow for each dependency. Requires that the verdict is `no`.
std::string picture_of_anomaly(const checker::Transactions& history,
                               const checker::Isolation& found, const std::string& title);

}  // namespace octet::view
