#pragma once

#include <asio/awaitable.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/net/address.h"
#include "runtime/process/fleet.h"

namespace octet::service::app {

/// Begins the command of most servers.
constexpr const char* this_program = "/proc/self/exe";

/// A server of the service, and how its operator wants it to be.
struct Server {
  std::string name;  // "frontend-2"
  std::string tier;  // "frontends"
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;
  std::uint16_t control = 0;  // its port for settings; 0 if it has none
  std::uint16_t metrics = 0;  // where it tells about itself, or about the database servers
  std::uint16_t view = 0;     // the control port of a node of the store, which shows its view
  std::vector<std::string> command = {};
  std::string upstream_tier = {};  // the tier behind a balancer
  std::string algorithm = {};      // of a balancer

  bool is_new = false;  // it was added, and gets no requests before it answers
  bool is_paused = false;
  bool is_isolated = false;  // the network drops all packets of its host
  bool is_slow = false;
  bool is_drained = false;  // it gets no new requests
  bool is_leaving = false;  // it is removed as soon as it is idle
  bool is_idle = false;     // it is drained, and its last request has ended

  octet::Fleet* processes = nullptr;  // where it is; nothing if another program started it
  bool is_reachable = false;          // if another program started it
  std::string settings = {};          // the latest ones that it has
  std::string settings_error = {};    // why it does not take its settings
  std::string last_line = {};         // that it wrote to stderr
  std::string failure = {};           // why it has ended by itself

  net::Address address() const { return {host, port}; }
  bool is_up() const { return processes ? processes->is_up(name) : is_reachable; }
  bool is_running() const { return is_up() && !is_paused && !is_isolated; }

  /// Lets an operator act on it: "kill", "pause", "resume", "slow", "fast", "drain", "undrain" or
  /// "remove". False if there is no such action.
  bool apply_action(const std::string& action);

  /// Why it does not work. Empty if it does, or if somebody killed it.
  std::string problem() const { return is_up() ? settings_error : failure; }
};

/// Keeps `is_reachable` up to date, for as long as the event loop runs.
asio::awaitable<void> probe(std::shared_ptr<Server> server);

/// Sends a signal to the processes that a process has started. A PostgreSQL server has one for each
/// connection, and they are not in its group.
void signal_children(pid_t process, int signal);

}  // namespace octet::service::app
