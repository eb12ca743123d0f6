#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <regex>
#include <string>
#include <utility>
#include <vector>

#include "bench/stage5/table.h"
#include "runtime/clock.h"
#include "runtime/process/fleet.h"

namespace octet::bench {

/// Moves this thread and future child processes into a loopback-only network namespace, so that the
/// kernel's counters will reflect just our traffic. Returns false if the system doesn't allow that.
bool enter_network_namespace();

/// Describes how to run a membership system and parse the members' status reports.
struct System {
  std::string name;
  std::function<std::vector<std::string>(int member)> command;
  std::function<std::uint16_t(int member)> control;  // port that reports status changes, or 0
  // Patterns for status lines, whose first group captures the peer's number.
  std::regex alive;
  std::regex suspect;
  std::regex failed;
};

/// Runs a system's members, numbered from 1, as processes. Throws std::runtime_error if they fail
/// to converge, and Interrupted on Ctrl-C.
class Agents {
 public:
  /// Launches the members and waits until all know each other.
  Agents(System system, int count);

  /// Measures messages per member per second, which requires enter_network_namespace().
  double messages(double seconds);

  /// Kills the last member, waits until all peers have detected the failure, and restarts it.
  Detection kill();

 private:
  enum class MemberStatus { alive, suspect, failed };

  struct ReportTimes {
    Clock::time_point first;
    Clock::time_point latest;
  };

  void start(int member);
  asio::awaitable<void> listen(int member);
  void on_output(int by, const std::string& line);
  bool all_report(MemberStatus status, int about) const;
  bool has_converged() const;
  void run_for(double seconds);
  void wait_until(const std::function<bool()>& condition, const std::string& what);
  void poll();

  System system_;
  int count_;
  asio::io_context io_{1};
  std::map<std::pair<int, int>, MemberStatus> statuses_;         // by observer and subject
  std::map<std::pair<int, MemberStatus>, ReportTimes> reports_;  // by subject and status
  Fleet members_;
};

}  // namespace octet::bench
