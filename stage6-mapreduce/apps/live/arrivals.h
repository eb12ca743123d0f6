#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>

#include "stage6-mapreduce/apps/live/item.h"

namespace octet::live {

/// Returns the next line in the order in which lines arrive, or nothing at the end. `rate` is
/// the present number of lines per second.
using Arrivals = std::function<std::optional<Line>(double rate)>;

/// Taxis that leave a town from 8:00 on. Some lines arrive late, and a few arrive too late. Their
/// time passes `speed` times faster than ours, and a higher rate means more taxis in each minute.
Arrivals taxis(std::uint32_t minutes, double speed);

/// The records of a CSV file, whose first two columns are a time and a place. The first record may
/// have the names of the columns instead. Throws std::runtime_error if something is wrong.
Arrivals lines_of(const std::filesystem::path& file);

}  // namespace octet::live
