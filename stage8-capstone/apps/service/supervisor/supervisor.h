#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <map>
#include <string>
#include <vector>

#include "runtime/hosts/network.h"
#include "runtime/process/fleet.h"
#include "stage8-capstone/apps/service/supervisor/messages.h"

namespace octet::service::app {

/// The parent of all processes of `./lab up 8`, which plays the role of Docker or Kubernetes. It
/// runs no student code and makes no decisions: it starts the dashboard, which tells it what else
/// to start. Since the servers aren't the dashboard's children, they keep selling if it dies, and
/// its successor finds them running.
class Supervisor {
 public:
  using Command = std::vector<std::string>;

  /// `network` provides a host for each server, or is null to run them all on the loopback.
  Supervisor(asio::io_context& io, hosts::Network* network) : io_(io), network_(network) {}

  /// Runs the dashboard with this command, and restarts it whenever it ends. Returns its exit
  /// status if it ends without ever having announced itself.
  asio::awaitable<ExitStatus> supervise(Command dashboard);

 private:
  asio::awaitable<ExitStatus> run_dashboard(const Command& command);
  void perform(const ProcessRequest& request);
  void start(const ProcessRequest& request);
  void stop(const std::string& server);
  void signal_backends(const std::string& server, int signal);
  void apply_isolation(const std::string& server);
  void on_output(const std::string& server, const std::string& line);
  void on_end(const std::string& server, const ExitStatus& status,
              const std::optional<Crash>& crash);

  asio::io_context& io_;
  hosts::Network* network_;
  octet::Fleet processes_;
  ProcessTable table_;
  std::map<std::string, std::string> last_lines_;  // of each server's stderr
  bool has_dashboard_started_ = false;
};

}  // namespace octet::service::app
