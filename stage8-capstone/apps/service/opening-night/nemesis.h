#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "runtime/tcp/control_connection.h"
#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/opening-night/plan.h"
#include "stage8-capstone/apps/service/stages/4-raft/store_views.h"

namespace octet::service::app::night {

/// Injects faults into the running service. It kills and pauses processes as the dashboard's
/// buttons do, and cuts Raft's links through the replicas' control ports, as `./lab cluster` does.
class Nemesis {
 public:
  /// Receives each fault that has taken effect, with a description like "paused server-2".
  using OnFault = std::function<void(const Fault& fault, const std::string& description)>;

  Nemesis(asio::io_context& io, Fleet& fleet, const StoreViews& views)
      : io_(io), fleet_(fleet), views_(views) {}

  /// Injects and heals each fault in turn. Their times count from `start`.
  asio::awaitable<void> run(std::vector<Fault> plan, Clock::time_point start, OnFault on_fault);

  /// Restarts or resumes every server that needs it, whatever the reason.
  void revive_all();

  /// Kills all processes that could remember a purchase, and starts them again (8k.3).
  void crash_everything();

 private:
  Fleet::Servers choose_victims(const Fault& fault) const;
  std::string describe(const Fleet::Servers& victims) const;
  asio::awaitable<std::string> inject(const Fault& fault, const Fleet::Servers& victims);
  asio::awaitable<std::string> cut_links(const Fault& fault, Server& victim);
  asio::awaitable<void> heal(const Fault& fault, Server& victim);
  asio::awaitable<bool> command(const Server& replica, std::string line);

  asio::io_context& io_;
  Fleet& fleet_;
  const StoreViews& views_;
  std::map<std::string, tcp::ControlConnection> controls_;  // by replica
};

}  // namespace octet::service::app::night
