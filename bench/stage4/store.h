#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace octet::bench {

using Clock = std::chrono::steady_clock;
using Seconds = std::chrono::duration<double>;

/// The end of a put.
struct Completion {
  std::size_t id = 0;                // the id that was passed to put()
  std::optional<std::string> error;  // none if the put is committed
};

/// Sends puts to one member of a store, over a fixed number of connections. It has no thread: all
/// work happens in next(). The destructor forgets puts that have not ended.
class Client {
 public:
  virtual ~Client() = default;

  /// Starts a put and does not wait for its end. Requires that no put in flight has this id. Puts
  /// with the same id use the same connection. If the member redirects the client, as the store's
  /// protocol may say, that is part of the put.
  virtual void put(std::size_t id, const std::string& key, const std::string& value) = 0;

  /// Waits for the next put that ends, and returns nothing if none has ended by `until`.
  virtual std::optional<Completion> next(Clock::time_point until) = 0;
};

/// A key-value store under measurement: three processes on this machine, which communicate over TCP
/// and flush acknowledged writes to disk. The destructor kills the processes and removes their
/// files.
class Store {
 public:
  virtual ~Store() = default;

  /// Whether a client connects to the leader or to a follower.
  enum class Target { leader, follower };
  virtual std::unique_ptr<Client> connect(Target member, int connections) = 0;

  /// Kills the leader with SIGKILL. Clients that are connected to a follower stay connected.
  virtual void kill_leader() = 0;

  /// Throws std::runtime_error if a member has ended, and says which one and how.
  virtual void check() = 0;
};

/// A kind of store that takes part. The caller adds its name to the messages of its exceptions.
struct Candidate {
  std::string name;

  /// Starts a new store with its data below the folder. Returns when all members know the leader.
  /// Otherwise throws std::runtime_error or std::system_error with one sentence.
  std::function<std::unique_ptr<Store>(const std::filesystem::path& folder)> start;
};

/// Starts three members of etcd. Only their addresses, data folder and log level differ from the
/// defaults.
std::unique_ptr<Store> start_etcd(const std::filesystem::path& folder);

struct OctetOptions {
  std::filesystem::path node_program;
  std::string protocol;
  bool has_tls = false;  // on all links, also those of the clients
};

/// Starts three servers of a solution's store, each as a process. The clients are nodes that run in
/// this process, with one connection to each server.
std::unique_ptr<Store> start_octet(const OctetOptions& options,
                                   const std::filesystem::path& folder);

}  // namespace octet::bench
