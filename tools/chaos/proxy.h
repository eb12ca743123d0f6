#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <map>
#include <memory>

#include "tools/chaos/connection.h"

namespace octet::chaos {

struct ProxyOptions {
  asio::ip::tcp::endpoint listen;  // port 0: the system picks one
  asio::ip::tcp::endpoint server;
  Faults faults = {};
  std::uint64_t seed = 1;
  OnEvent on_event;
};

/// Counts connections and forwarded bytes.
struct Totals {
  std::uint64_t connections = 0;
  std::uint64_t bytes_up = 0;
  std::uint64_t bytes_down = 0;
};

/// Listens, and forwards every connection to the server, with faults. It uses Clock, so a test can
/// set the time. Its io_context must not run after it is destroyed.
class Proxy {
 public:
  /// Throws std::system_error if it cannot listen.
  Proxy(asio::io_context& io, ProxyOptions options);

  /// Resets all connections.
  ~Proxy();
  Proxy(const Proxy&) = delete;
  Proxy& operator=(const Proxy&) = delete;

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }
  Totals totals() const;

 private:
  void accept();
  void accept_later(std::error_code error);
  void serve(asio::ip::tcp::socket client);
  void report(std::uint64_t connection, Event event) const;

  ProxyOptions options_;
  asio::ip::tcp::acceptor acceptor_;
  Timer retry_;
  Clock::time_point started_ = Clock::now();
  std::map<std::uint64_t, std::shared_ptr<Connection>> connections_;  // by their numbers
  Totals totals_;  // without the bytes of connections that are open
};

}  // namespace octet::chaos
