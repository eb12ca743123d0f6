#pragma once

#include <cstdint>
#include <filesystem>

#include "runtime/net/stream.h"

namespace octet::tls {

/// The transport for real networks: TLS 1.3, in which both sides show a certificate of the folder's
/// authority (certificates.h). A connection fails when the network silently drops its packets.
/// Throws std::runtime_error unless the folder has a valid certificate for this node.
net::Transport mutual_tls(const std::filesystem::path& folder, std::uint32_t id);

}  // namespace octet::tls
