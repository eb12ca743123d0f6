#include "stage8-capstone/apps/service/fleet.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <optional>

namespace octet::service::demo {
namespace {

using asio::ip::tcp;

/// Another program starts the servers. The first balancer has this port.
FleetConfig started_elsewhere(std::uint16_t port) {
  FleetConfig config;
  config.port = port;
  config.starts_servers = false;
  return config;
}

TEST(Fleet, SeesWhichServersOfAnotherProgramAreUp) {
  asio::io_context io;
  std::optional<tcp::acceptor> balancer(std::in_place, io,
                                        tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  const Fleet fleet(io, started_elsewhere(balancer->local_endpoint().port()));
  const auto server = std::ranges::find(fleet.servers(), "balancer-1", &Server::name);
  ASSERT_NE(server, fleet.servers().end());
  EXPECT_TRUE((*server)->is_up());
  balancer.reset();
  EXPECT_FALSE((*server)->is_up());
}

TEST(Fleet, ChangesOnlySettingsOfAnotherProgramsServers) {
  asio::io_context io;
  Fleet fleet(io, started_elsewhere(8080));
  EXPECT_TRUE(fleet.apply_action("slow", "backend-1"));
  EXPECT_FALSE(fleet.apply_action("kill", "backend-1"));
  EXPECT_FALSE(fleet.scale_up("backends"));
}

}  // namespace
}  // namespace octet::service::demo
