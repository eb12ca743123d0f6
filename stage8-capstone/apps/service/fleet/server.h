#pragma once

#include <asio/awaitable.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/supervisor/messages.h"

namespace octet::service::app {

/// Most servers run this same executable with a different subcommand.
constexpr const char* this_program = "/proc/self/exe";

/// Desired and observed state of one of the service's servers.
struct Server {
  std::string name;  // "frontend-2"
  std::string tier;  // "frontends"
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;
  std::uint16_t control = 0;       // port that accepts settings, or 0
  std::uint16_t metrics = 0;       // port that serves /metrics, or 0
  std::uint16_t view = 0;          // port that exposes a replica's view, or 0
  std::uint16_t node_control = 0;  // port on a replica's loopback that can cut its links, or 0
  std::vector<std::string> command = {};
  std::string code = {};           // the student's folders that it runs, for error messages
  std::string upstream_tier = {};  // the tier behind a balancer
  std::string algorithm = {};      // for balancers only
  bool keeps_log = false;          // of its orders, which the clock of part 2a stamps

  bool is_new = false;  // just added, and hasn't responded yet
  bool is_slow = false;
  bool is_partitioned = false;  // a frontend that can't gossip with the other frontends
  bool is_drained = false;      // receives no new requests
  bool is_leaving = false;      // will be removed once idle
  bool is_idle = false;         // drained, with no requests in progress

  ProcessState process = {};
  bool is_probed = false;           // at least once, by probe()
  std::string settings = {};        // the settings most recently accepted
  std::string settings_error = {};  // why the settings were rejected

  net::Address address() const { return {host, port}; }
  net::Address control_address() const { return {host, control}; }

  bool is_balancer() const { return !upstream_tier.empty(); }
  bool is_up() const { return process.is_up; }
  bool is_running() const { return is_up() && !process.is_paused && !process.is_isolated; }

  /// Applies "slow", "fast", "partition", "heal", "drain" or "undrain", and returns false for any
  /// other action.
  bool change_setting(const std::string& action);

  OperatorSettings operator_settings() const;
  void restore(const OperatorSettings& chosen);

  /// Explains what is wrong, or returns an empty string if the server is healthy or was killed
  /// deliberately.
  std::string problem() const;
};

/// Keeps is_up() current for a server that isn't our process, for as long as the event loop runs.
asio::awaitable<void> probe(std::shared_ptr<Server> server);

/// Signals the children of `process`, even those that have left its process group.
void signal_children(pid_t process, int signal);

}  // namespace octet::service::app
