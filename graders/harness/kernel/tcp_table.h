#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace octet::grading {

/// Kernel state of one endpoint of a local TCP connection.
struct TcpSocketInfo {
  std::uint16_t local_port = 0;
  std::uint16_t remote_port = 0;  // 0 for a listener
  int state = 0;                  // TCP_ESTABLISHED, ... of netinet/tcp.h
  /// Bytes received but not yet read or, for a listener, connections waiting for accept().
  std::uint32_t unread = 0;
  /// Bytes sent but not yet acknowledged or, for a listener, the backlog limit.
  std::uint32_t unacknowledged = 0;
  std::uint64_t received = 0;  // all bytes that have arrived so far
  std::uint32_t inode = 0;     // 0 if no process has the socket open
};

/// Lists the connections between two ports of 127.0.0.1 and the listeners that can accept them,
/// except for sockets that are in TIME_WAIT or merely bound. Within this list, a pair of ports
/// therefore identifies a socket. Scanning the kernel's table takes about half a millisecond.
std::vector<TcpSocketInfo> tcp_table();

/// Looks up a non-listening socket on 127.0.0.1 by port, which takes just microseconds.
std::optional<TcpSocketInfo> find_tcp_socket(std::uint16_t local_port, std::uint16_t remote_port);

/// Looks up one of our own descriptors, provided that the socket is on 127.0.0.1 and is connecting
/// or has been connected.
std::optional<TcpSocketInfo> tcp_socket_of(int socket);

/// Whether data in either direction, a handshake or a reset is still in flight on this connection.
///
/// This excludes bytes that have arrived but are unread, since the reader has already been woken,
/// as well as bytes that the sender is holding back because the receive buffer is full.
bool has_bytes_in_flight(const TcpSocketInfo& end);

}  // namespace octet::grading
