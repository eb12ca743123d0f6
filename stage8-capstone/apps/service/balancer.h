#pragma once

#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <filesystem>
#include <string>

namespace octet::service::demo {

struct BalancerOptions {
  std::string name;
  asio::ip::tcp::endpoint collector;  // of traces
  std::uint16_t port = 0;
  std::uint16_t control = 0;  // the operator's port
  std::filesystem::path tls;  // the folder of its certificate; empty: no HTTPS
  std::string upstreams;      // as in POST /upstreams
};

/// Runs a balancer of the service until a signal ends it. A second port is for its operator:
///
///     GET /metrics       what it knows about upstreams and clients, in Prometheus' text format
///     POST /upstreams    {"algorithm": "two-choices", "upstreams": [{"port": 18011, "weight": 1}]}
void run_balancer(const BalancerOptions& options);

}  // namespace octet::service::demo
