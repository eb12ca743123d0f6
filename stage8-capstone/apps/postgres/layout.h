#pragma once

#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <filesystem>
#include <string>

#include "runtime/node.h"

namespace octet::service::app::postgres {

/// Ports and files of the database tier, which consists of three servers behind a balancer.
struct Layout {
  static constexpr std::uint32_t servers = 3;  // numbered from 1

  std::string host = "127.0.0.1";  // the balancer's address; servers always use the loopback
  std::uint16_t port = 18'040;     // the balancer's port
  std::filesystem::path folder;

  /// The port on which the balancer serves /metrics.
  std::uint16_t metrics_port() const { return static_cast<std::uint16_t>(port + 1); }
  std::uint16_t port_of(NodeId server) const {
    return static_cast<std::uint16_t>(port + 10 + server.value);
  }
  asio::ip::tcp::endpoint endpoint_of(NodeId server) const {
    return {asio::ip::address_v4::loopback(), port_of(server)};
  }
  std::string name_of(NodeId server) const { return "database-" + std::to_string(server.value); }

  /// Creates `folder` under `data`, generating a password on first use. Because PostgreSQL won't
  /// run as root, a root process gives the folder to the user "postgres" and places it in that
  /// user's home if `data` is inaccessible. Throws std::runtime_error if PostgreSQL is not
  /// installed, or if the folder is damaged or belongs to a newer release.
  void prepare(const std::filesystem::path& data);

  /// Returns the password of the PostgreSQL superuser.
  std::string password() const;

  /// Returns the current primary, which is stored on disk so that a starting server can learn its
  /// role. Throws DiskError if the file names no server.
  NodeId primary() const;
  void set_primary(NodeId server) const;
};

/// Switches to the user "postgres" if running as root, and arranges for this process to exit with
/// its parent.
void drop_privileges();

/// Returns the path of a PostgreSQL program in the newest of Debian's per-version folders, or an
/// empty path if none is installed.
std::filesystem::path program(const std::string& name,
                              const std::filesystem::path& versions = "/usr/lib/postgresql");

}  // namespace octet::service::app::postgres
