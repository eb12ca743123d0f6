#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "graders/stage4-raft/cluster.h"

namespace octet::raft::grader {

/// Issues reads on behalf of each server's application. Checks that every read index covers
/// whatever any server had reported as Committed when the read arrived (4e.1), and that no read
/// receives more than one response (4e.5).
class Reader {
 public:
  /// `rules` is the citation to use when reporting a stale read.
  Reader(sim::World& world, Cluster& cluster, Citation rules = cite("4e.1"));
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  /// Identifies one read. Numbers restart at 1 in each incarnation because the application crashes
  /// with the server, and number 0 means that the server was down.
  struct Request {
    NodeId at;
    std::uint64_t incarnation = 0;
    std::uint64_t number = 0;
    auto operator<=>(const Request&) const = default;
  };
  Request read(NodeId at);
  std::vector<Request> read_many(NodeId at, std::size_t count);

  /// Runs for `time`, issuing a read at this server once per `every`.
  void read_for(NodeId at, Duration every, Duration time);

  /// Like read_for(), but also proposes a command at each new leader to make `old` stale.
  void read_during_failover(NodeId old, Duration every, Duration time);

  /// Schedules one read per `every` up to time `until`, rotating through the servers.
  void keep_reading(Duration every, Duration until);

  /// Schedules future reads for the moments when a stale result is most likely. Each new leader
  /// immediately receives a read and a command, and after every commit we read from any older
  /// leaders.
  void read_at_leader_changes();

  bool is_answered(const Request& request) const { return answers_.contains(request); }
  bool has_ended(const Request& request) const;  // served or rejected

  /// Returns how many reads this server has served with ReadAt, across all incarnations.
  std::size_t answered(NodeId at) const;

  /// Expects these servers to commit a command and their leader to serve a read, so that a solution
  /// can't pass by never responding. Also expects every read index so far to be committed
  /// eventually, and a response to every read that these servers received as leaders.
  void expect_read(const std::vector<NodeId>& among);

  /// Expects this leader, which must be connected to a majority, to serve reads without
  /// communicating.
  void expect_lease(NodeId leader);

 private:
  void on_output(NodeId at, const Output& output);
  void check_open(const Request& request);
  void check_index(const Request& request, Index index);
  void expect_no_read_left(const std::vector<NodeId>& among);
  void expect_no_index_ahead(const std::vector<NodeId>& among);
  bool is_reached(const std::vector<NodeId>& among) const;

  sim::World& world_;
  Cluster& cluster_;
  Citation rules_;
  std::map<Request, Committed> before_;  // the last committed command when the read was sent
  std::map<Request, Index> answers_;
  std::set<Request> refused_;
  std::set<Request> at_leaders_;
  /// Each server's incarnation and latest read number.
  std::map<NodeId, std::pair<std::uint64_t, std::uint64_t>> last_;
};

}  // namespace octet::raft::grader
