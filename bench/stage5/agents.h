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

/// Moves this thread, and the processes that it starts from now on, into a network of their own. It
/// has the loopback address only, so nobody else sends anything there. False if the system does not
/// allow it.
bool enter_network_namespace();

/// A system whose members are processes. They print what they believe of each other.
struct System {
  std::string name;
  std::function<std::vector<std::string>(int member)> command;
  std::function<std::uint16_t(int member)> control;  // a port that prints more; 0 if there is none
  // Each finds the number of the other member in such a line.
  std::regex alive;
  std::regex suspect;
  std::regex failed;
};

/// Members 1, 2, 3 and so on of a system. Throws std::runtime_error when they do not find each
/// other, and Interrupted.
class Agents {
 public:
  /// Starts them, and returns when all know each other.
  Agents(System system, int count);

  /// What a member sends in a second. Needs enter_network_namespace().
  double messages(double seconds);

  /// Kills the last member, waits until all others know it, and restarts it.
  Detection kill();

 private:
  enum class MemberStatus { alive, suspect, failed };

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
  std::map<std::pair<int, int>, MemberStatus> statuses_;  // by the believer and the other one
  /// When somebody first reported this about a member, and when somebody last did.
  std::map<std::pair<int, MemberStatus>, std::pair<Clock::time_point, Clock::time_point>> reports_;
  Fleet members_;
};

}  // namespace octet::bench
