#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace octet::grading {

/// One end of a TCP connection on this machine, as its kernel sees it.
struct TcpSocketInfo {
  std::uint16_t local_port = 0;
  std::uint16_t remote_port = 0;     // 0: a listener
  int state = 0;                     // TCP_ESTABLISHED, ... of netinet/tcp.h
  std::uint32_t unread = 0;          // bytes that have arrived and that no program has read yet;
                                     // for a listener: connections that wait for accept()
  std::uint32_t unacknowledged = 0;  // bytes sent that the other end has not acknowledged;
                                     // for a listener: the limit of connections that may wait
  std::uint64_t received = 0;        // all bytes that have arrived so far
  std::uint32_t inode = 0;           // of its socket; 0 if no program has it any more
};

/// All IPv4 ends of this machine except those in TIME_WAIT and sockets that only have a port. This
/// takes about half a millisecond, because the kernel goes through a large table.
std::vector<TcpSocketInfo> tcp_table();

/// The end on 127.0.0.1 with these ports, if there is one. Never returns a listener. This takes
/// microseconds.
std::optional<TcpSocketInfo> find_tcp_socket(std::uint16_t local_port, std::uint16_t remote_port);

/// The end that belongs to a socket of this process, if the socket is on 127.0.0.1 and is
/// connected, was connected or is connecting. Never returns a listener.
std::optional<TcpSocketInfo> tcp_socket_of(int socket);

/// True if something is in flight for this end: bytes from it or to it that have not arrived, a
/// handshake, or a reset.
///
/// Bytes that have arrived and wait to be read are not in flight: their reader was woken when they
/// came. Bytes that the sender holds back because the receiver's buffer is full are not in flight
/// either.
bool has_bytes_in_flight(const TcpSocketInfo& end);

}  // namespace octet::grading
