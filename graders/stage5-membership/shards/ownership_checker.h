#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graders/stage5-membership/shards/layout.h"
#include "runtime/text/description.h"

namespace octet::shards::grader {

/// Checks after every event that at most one group serves each shard (5h.4). Since servers can lag,
/// we represent each group by the view with the highest applied index.
class OwnershipChecker {
 public:
  OwnershipChecker(World& world, const Config& config);
  OwnershipChecker(const OwnershipChecker&) = delete;
  OwnershipChecker& operator=(const OwnershipChecker&) = delete;

  /// According to its newest view, a group holds a shard if it stores a copy, and serves the shard
  /// if it also executes calls on it.
  bool serves(Group group, Shard shard) const;
  bool holds(Group group, Shard shard) const { return latest_.at(group).held.contains(shard); }

  /// Returns the time at which a group last started serving the shard.
  Duration served_since(Shard shard) const;

  /// Formats the shard's most recent ownership events, one per line.
  std::string recent_events(Shard shard) const;

  /// Returns how many times a group or the controllers have advanced their applied index.
  std::uint64_t steps() const { return steps_; }

  /// Describes a shard whose sequence of owners contradicts these maps, or returns "" (5h.4).
  std::string check_owner_order(const std::vector<Map>& maps) const;

  /// Describes a live server whose shards differ from this map, or returns "" (5h.6).
  Description mismatch_with(const Map& map, const Nodes& ignored) const;

 private:
  struct Server {
    NodeId id;
    Group group;
    std::uint64_t handled = 0;  // its handler count when we last read its view
  };

  struct ShardLog {
    std::vector<Group> groups;        // successive owners that served the shard
    Duration since = {};              // when a group last began to serve it
    std::vector<std::string> events;  // the lines of recent_events()
  };

  // These three describe a violation of 5h.4, or return "" if there is none.

  /// Passes the view of every server that has handled an event since the last check to observe().
  Violation check();
  /// Adopts the view if it is the group's newest, and notes which shards have come and gone.
  Violation observe(Group group, View view);
  /// Records a shard's new owner, provided that the previous one has stopped serving it.
  Violation begin_to_serve(Group group, Shard shard);

  /// Adds a line such as "group 3 deletes shard 0" to the trace and to the shard's events.
  void note(Group group, std::string_view what, Shard shard);

  World& world_;
  std::vector<Server> servers_;
  std::map<Group, View> latest_;  // the view with the highest applied index
  std::map<Shard, ShardLog> shard_logs_;
  std::uint64_t steps_ = 0;
  /// Set when a server crashes inside a handler, where it might have handed over a shard without
  /// our seeing the view.
  bool has_missed_a_view_ = false;
};

}  // namespace octet::shards::grader
