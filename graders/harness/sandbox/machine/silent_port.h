#pragma once

#include <chrono>
#include <cstdint>

namespace octet::grading {

/// Whether an attempt to connect to this port of 127.0.0.1 is neither accepted nor refused within
/// `timeout`. Throws std::system_error if we can't make the attempt.
bool is_silent(std::uint16_t port, std::chrono::milliseconds timeout);

/// Whether a port without a listener is silent, as under WSL's mirrored networking.
bool is_closed_port_silent();

}  // namespace octet::grading
