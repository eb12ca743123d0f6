#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/electives/https/certificate.h"

namespace octet::service::app {

/// Maps an HTTP port to the corresponding HTTPS port, such as 80 to 443 or 8080 to 8443.
constexpr std::uint16_t https_port(std::uint16_t http_port) {
  return static_cast<std::uint16_t>(http_port + 443 - 80);
}

struct TlsConfig {
  Certificate certificate;
  asio::ip::tcp::endpoint server;  // receives the decrypted traffic
  /// Time limit for the handshake, which also applies to the TLS shutdown.
  Clock::duration handshake_timeout = std::chrono::seconds(10);
  /// Limit on concurrent handshakes, beyond which the oldest is dropped.
  std::size_t max_handshakes = 256;
};

/// Terminates TLS for as long as the acceptor's event loop runs. After each handshake we open a
/// plaintext connection to the server, which therefore sees this process as the client. Throws
/// std::system_error if the certificate cannot be read.
void terminate_tls(asio::ip::tcp::acceptor acceptor, const TlsConfig& config);

}  // namespace octet::service::app
