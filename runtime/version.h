#pragma once

namespace octet {

/// Results files and releases name it, because a grade depends on it. The launcher reads this line.
inline constexpr const char* octet_version = "5.0.0";

}  // namespace octet
