#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"
#include "stage5-membership/apps/locks/lock_service.h"

namespace octet::locks::demo {

/// One of the servers of a lock service, and what it may use.
struct ServerConfig {
  std::size_t number;            // from 1
  std::filesystem::path folder;  // for its files
  std::uint16_t port;            // for clients
  std::uint16_t peer_port;       // for the other servers
  std::uint16_t extra_port;      // our control port, or ZooKeeper's election port
};

/// Three servers of a lock service, as processes of this machine. They use free ports and a
/// temporary folder, so they disturb no service that runs here. The destructor kills them and
/// removes their files.
class LockServers {
 public:
  /// Starts the servers of "octet", "zookeeper" or "etcd". `program` is this demo, which is a
  /// server of octet. The data are below `folder`.
  ///
  /// Throws std::system_error if there is no such program.
  LockServers(const std::string& service, const std::string& program,
              const std::filesystem::path& folder = std::filesystem::temp_directory_path());

  /// For clients.
  Ports ports() const;

  /// The number of the leader, from 1. Nothing until all servers answer and one leads. Throws
  /// std::runtime_error if a server has ended by itself.
  std::optional<std::size_t> leader();

  /// Kills a server with SIGKILL.
  void kill(std::size_t number) { fleet_.kill(name_of(number)); }

  /// Pauses a server with SIGSTOP. It still accepts connections, but never answers.
  void pause(std::size_t number) { fleet_.pause(name_of(number)); }

  /// Throws std::runtime_error if a server has ended by itself.
  void check() { fleet_.check(); }

 private:
  std::string name_of(std::size_t number) const;

  const std::string service_;
  TemporaryFolder folder_;
  std::vector<ServerConfig> servers_;
  Fleet fleet_;
};

}  // namespace octet::locks::demo
