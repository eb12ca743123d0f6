#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace octet {

/// Whether a program could listen at this port of 127.0.0.1. This only tries to get the port, and
/// never listens there. So it disturbs no program that starts at the same moment.
bool is_free(std::uint16_t port);

/// Ports of 127.0.0.1 that nobody uses, all different. For a minute, the kernel assigns them to no
/// other socket, and only a server that sets SO_REUSEADDR can bind them.
std::vector<std::uint16_t> free_ports(std::size_t count);

inline std::uint16_t free_port() {
  return free_ports(1).front();
}

}  // namespace octet
