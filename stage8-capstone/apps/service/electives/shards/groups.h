#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "runtime/clock.h"
#include "stage8-capstone/apps/service/fleet/fleet.h"
#include "stage8-capstone/apps/service/stages/4-raft/store_client.h"
#include "stage8-capstone/apps/service/stages/4-raft/store_views.h"

namespace octet::service::app {

/// Manages the groups that join and leave the sharded store of part 5h.
///
/// Membership is reset to the initial groups on every run. Because other groups from an earlier run
/// might still have shards on disk, we also start those and let them leave.
class Groups {
 public:
  /// Starts the groups, assuming that `fleet` already runs the controllers and the store's clients.
  Groups(asio::io_context& io, Fleet& fleet, const StoreViews& views);

  /// Starts a group, which will receive shards once ready, or returns false if max_groups are
  /// running.
  bool add();

  /// Migrates the shards of a group such as "group-2" and then stops its servers. Returns false if
  /// the group is not a member or is the last one.
  bool remove(const std::string& name);

  /// Describes the phase and shards of each running group.
  nlohmann::json state() const;

 private:
  enum class Phase { starting, member, leaving };

  struct Group {
    Phase phase = Phase::starting;
    Clock::time_point has_leader_since = Clock::now();  // last time seen without a leader
  };

  void start(std::uint32_t group, Phase phase);
  asio::awaitable<void> watch();
  void admit_new_groups();
  void stop_old_groups();
  asio::awaitable<void> send_to_controllers();

  std::set<std::uint32_t> members() const;
  nlohmann::json view_of(std::uint32_t group) const;
  bool is_migration_done() const;

  Fleet& fleet_;
  const StoreViews& views_;
  StoreClient store_;
  std::map<std::uint32_t, Group> groups_;  // running groups, by number
  std::set<std::uint32_t> confirmed_;      // groups in the latest shard map; empty if unknown
  Clock::time_point last_migration_ = Clock::now();  // last time a migration was in progress
};

}  // namespace octet::service::app
