#pragma once

namespace octet::grading {

/// Prefix of the lines in which a jail reports a denied system call or an exceeded limit on stderr.
inline constexpr const char* jail_incident_prefix = "jail: the program ";

}  // namespace octet::grading
