#pragma once

#include <asio/io_context.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/fleet/topology.h"

namespace octet::service::app {

/// The dashboard's list of servers, which it has its supervisor start, stop and isolate.
class Fleet {
 public:
  using Servers = std::vector<std::shared_ptr<Server>>;

  /// Starts all servers except the sharded store's groups, unless they are managed externally or
  /// an earlier dashboard has started them. In that case, we take them over with their settings,
  /// and end any night that was under way.
  Fleet(asio::io_context& io, const FleetConfig& config);

  const Servers& servers() const { return servers_; }
  const FleetConfig& config() const { return config_; }

  /// Whether an earlier dashboard of the same supervisor has started the servers.
  bool was_running() const { return was_running_; }

  /// Whether we know of each server if it is up, which takes a moment if someone else runs them.
  bool has_seen_all() const;

  /// Tells the supervisor that the dashboard has started, so that it will be restarted if it ends.
  void announce() { ask_supervisor({.action = ProcessAction::announce}); }

  /// Updates the state of each server's process, and restarts any server whose hash ring or clock
  /// has crashed it, this time without that code.
  void refresh();

  /// The name of the server with this address, or the address if it is unknown.
  std::string name_at(const std::string& address) const;

  /// Return the servers in a tier, those behind a balancer, and the balancers in front of a tier.
  Servers tier(const std::string& name) const;
  Servers upstreams_of(const Server& balancer) const { return tier(balancer.upstream_tier); }
  Servers balancers_of(const std::string& tier) const;

  /// The distinct addresses at which users reach the service.
  std::vector<net::Address> entrances() const;

  /// Applies "start", "kill", "pause", "resume", "remove", any action of Server::change_setting()
  /// or, given a network, "isolate" or "reconnect". Returns false if the server or action is
  /// unknown or unsupported; externally managed servers support only changes to their settings.
  bool apply_action(const std::string& action, const std::string& server);

  /// Switches a balancer and its twin. Returns false if the balancer or the algorithm is unknown.
  bool set_algorithm(const std::string& balancer, const std::string& algorithm);

  /// Adds a server to a tier, or returns false if the tier cannot grow. Only the frontends can,
  /// because the nodes of part 8k use a fixed Config.
  bool scale_up(const std::string& tier);

  /// Starts one group of the sharded store, reusing any records on disk.
  void start_group(std::uint32_t group);

  /// Whether the group might hold shards from an earlier run of the service.
  bool has_run(std::uint32_t group) const;

  /// Asks a server to stop in an orderly way, and removes it on a later call once it has exited.
  void retire(const std::shared_ptr<Server>& server);

  /// Kills a server and removes it from the fleet.
  void remove(const std::shared_ptr<Server>& server);

  // Each of these three kills all servers, and starts them again without any faults.

  /// Deletes the servers' data in between.
  void restart_without_data();

  /// Gives the servers an empty hall in FleetConfig::night(), and leaves the usual one untouched.
  void begin_night();

  /// Returns to the usual hall. The night's data stays on disk until the next night.
  void end_night();

  /// Changes whenever the servers get other data, which makes all earlier observations obsolete. It
  /// also differs from one dashboard to the next.
  std::uint64_t hall_id() const { return hall_id_; }

  /// Returns the JSON for POST /settings at a server's control port.
  std::string settings_for(const Server& server) const;

  /// Describes the latest crash in the code of a stage, or returns an empty string. A restart
  /// doesn't clear it, since the bug is still there.
  std::string crash_in(int stage) const;

 private:
  std::shared_ptr<Server> find(const std::string& name) const;
  void add(Server server);
  void start(Server& server);
  void remember_settings(const Server& server);
  std::filesystem::path hall_folder() const;
  void choose_empty_night_hall();
  std::vector<Server> plan_servers() const;
  void kill_all();
  void start_all();
  void ask_supervisor(const ProcessRequest& request);

  asio::io_context& io_;
  FleetConfig config_;
  Servers servers_;
  ProcessTable processes_;  // the supervisor's latest reply
  bool was_running_ = false;
  bool is_night_ = false;
  std::uint64_t hall_id_;
  std::map<int, std::string> crashes_;  // by stage
};

}  // namespace octet::service::app
