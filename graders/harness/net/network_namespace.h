#pragma once

namespace octet::grading {

/// Moves this process into a new network, which has only a loopback. Processes that it starts share
/// that network. Call this before there are threads. Throws std::system_error if the machine
/// refuses.
void enter_network_namespace();

}  // namespace octet::grading
