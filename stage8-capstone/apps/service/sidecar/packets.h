#pragma once

#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

#include "runtime/descriptor.h"

/// Messages between a process and its child, over a local socket that preserves their boundaries.
namespace octet::service::app {

struct PacketSockets {
  Descriptor parent;
  Descriptor child;
};

/// Throws std::system_error if the process is out of descriptors.
inline PacketSockets make_packet_sockets() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot create a socket pair");
  }
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

/// Sends a nonempty packet, or returns false if the peer is gone. With MSG_DONTWAIT in `flags`, it
/// also returns false if the peer's queue is full.
inline bool send_packet(int socket, std::string_view packet, int flags = 0) {
  for (;;) {
    if (send(socket, packet.data(), packet.size(), MSG_NOSIGNAL | flags) >= 0) return true;
    if (errno != EINTR) return false;
  }
}

/// Waits for the next packet, or returns nullopt if the peer is gone.
inline std::optional<std::string> receive_packet(int socket) {
  ssize_t size = 0;
  do {
    size = recv(socket, nullptr, 0, MSG_PEEK | MSG_TRUNC);
  } while (size < 0 && errno == EINTR);
  if (size <= 0) return std::nullopt;

  std::string packet(static_cast<std::size_t>(size), '\0');
  if (recv(socket, packet.data(), packet.size(), 0) != size) return std::nullopt;
  return packet;
}

}  // namespace octet::service::app
