#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/udp.hpp>
#include <optional>
#include <string>
#include <vector>

#include "graders/stage8-capstone/proxy/proxy_fixture.h"

namespace octet::service::grader {

/// Calls functions of a proxy that runs in another process.
class ProxyControl {
 public:
  ProxyControl();

  /// Starts a proxy with these upstreams. change() replaces them with the `later` ones, and the
  /// algorithm with `later_algorithm`, if there is one. The next change() goes back.
  grading::StartServer start(const Upstreams& upstreams, const Upstreams& later,
                             const ProxyConfig& config = {},
                             std::optional<Algorithm> later_algorithm = {}) const;

  void change(ProxyProcess& proxy);

  /// What upstreams() says, sorted by host:
  /// "host 4: usable, 1 in progress; host 9: not usable, 0 in progress".
  std::string state(ProxyProcess& proxy);

  /// The attempts that the proxy has reported since the last call. They begin at 0.
  std::vector<Attempt> attempts(ProxyProcess& proxy);

 private:
  std::vector<std::string> call(ProxyProcess& proxy, char command);
  std::vector<std::string> receive();

  asio::io_context io_;
  asio::ip::udp::socket socket_;
  asio::ip::udp::endpoint proxy_;  // learnt from its first packet
};

}  // namespace octet::service::grader
