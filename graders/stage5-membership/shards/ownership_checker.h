#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage5-membership/shards/layout.h"
#include "runtime/description.h"

namespace octet::shards::grader {

/// Follows which group serves which shard, and checks after every event that there is at most one
/// (5h.4). A server may be behind its group, so the view with the highest index speaks for all.
class OwnershipChecker {
 public:
  OwnershipChecker(World& world, const Config& config);
  OwnershipChecker(const OwnershipChecker&) = delete;
  OwnershipChecker& operator=(const OwnershipChecker&) = delete;

  bool serves(Group group, Shard shard) const;
  bool holds(Group group, Shard shard) const { return latest_.at(group).held.contains(shard); }

  /// The time at which a group last began to serve the shard.
  Duration served_since(Shard shard) const;

  /// The last things that groups have done with the shard, one in each line.
  std::string recent_events(Shard shard) const;

  /// How many times a group, or the controllers, have applied more of their log.
  std::uint64_t steps() const { return steps_; }

  /// Says which shard has left the route that these maps prescribe, or nothing (5h.4).
  std::string check_owner_order(const std::vector<Map>& maps) const;

  /// Says what a live server holds or lacks, unlike this map, or nothing (5h.6).
  Description mismatch_with(const Map& map, const Nodes& ignored) const;

 private:
  struct Server {
    NodeId id;
    Group group;
    std::uint64_t handled = 0;
  };
  struct ShardLog {
    std::vector<Group> groups;  // that have served the shard, in this order
    Duration since = {};
    std::vector<std::string> events;
  };

  std::string check();
  std::string observe(Group group, View view);
  std::string begin_to_serve(Group group, Shard shard);
  void note(Group group, std::string_view what, Shard shard);

  World& world_;
  std::vector<Server> servers_;
  std::map<Group, View> latest_;
  std::map<Shard, ShardLog> shard_logs_;
  std::uint64_t steps_ = 0;
  /// A server that crashes inside a handler may have sent a shard away, and no view has shown it.
  bool has_missed_a_view_ = false;
};

}  // namespace octet::shards::grader
