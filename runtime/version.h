#pragma once

namespace octet {

/// The version of the course, which we record in results files and releases because grades depend
/// on it. The launcher script parses the line below.
inline constexpr const char* octet_version = "5.4.0";

}  // namespace octet
