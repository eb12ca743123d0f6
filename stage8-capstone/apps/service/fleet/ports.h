#pragma once

#include <array>
#include <cstdint>

/// The default ports of the service, which the lessons and the files in deploy/ also name. Any
/// additional instance on the same machine shifts them all by a multiple of `block_size`. A server
/// that gossips uses the UDP port with the same number as its control port.
namespace octet::service::app::ports {

/// Consecutive ports for servers that are numbered from 1.
struct Range {
  int first;
  constexpr auto operator[](int n) const { return static_cast<std::uint16_t>(first + n - 1); }
};

constexpr std::uint16_t lock = 18'000;  // the instance that listens here owns the whole block
constexpr int block_size = 300;
constexpr int block_count = 49;                   // keeps all blocks below Linux's ephemeral ports
constexpr std::uint16_t inner_balancer = 18'020;  // shared by both
constexpr Range providers{18'001}, frontends{18'011}, caches{18'091}, collectors{18'095};
constexpr Range gateways{18'021}, gateway_peers{18'025};
constexpr Range servers{18'031}, server_peers{18'035};
constexpr std::uint16_t sql_balancer = 18'040;  // its tier takes the ports of the store
constexpr Range store_clients{18'041}, store_client_peers{18'061}, store_client_controls{18'081};
constexpr Range store_peers{18'051}, store_controls{18'071};
constexpr Range shard_peers{18'141}, shard_controls{18'161};
constexpr Range replica_views{18'181};
constexpr std::array<std::uint16_t, 2> outer_balancer_controls = {18'100, 18'102};
constexpr std::array<std::uint16_t, 2> inner_balancer_controls = {18'120, 18'119};
constexpr std::uint16_t control_offset = 100;  // added to an HTTP port to get its control port

}  // namespace octet::service::app::ports
