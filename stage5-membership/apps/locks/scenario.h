#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"
#include "stage5-membership/apps/locks/servers.h"
#include "stage5-membership/apps/locks/shared_file.h"

namespace octet::locks::demo {

/// Ann, Bob and Cem number the lines of one file, and take turns by a lock. Meanwhile the leader of
/// the lock service is killed, and Bob is paused beyond his lease.
class Scenario {
 public:
  /// Starts the servers. `program` is this demo, which is also each worker.
  Scenario(asio::io_context& io, const std::string& service, const std::string& program,
           bool has_fence);

  /// Prints what happens. Throws std::runtime_error if the service or a worker fails.
  asio::awaitable<void> run();

  /// Prints the file up to the first wrong line. Returns whether all lines are right.
  bool check() const;

 private:
  asio::awaitable<std::size_t> leader();
  void start(const std::string& worker);
  void on_read(const std::string& worker);
  void on_append(const Line& line, bool is_written);
  void log(const std::string& what) const;
  asio::awaitable<void> wait_for_lines(std::size_t count);

  /// Waits for an event. Throws a std::runtime_error with this message if it does not happen.
  asio::awaitable<void> wait_until(std::function<bool()> condition, const char* timeout_message);

  asio::io_context& io_;
  const std::string service_;
  const std::string program_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  TemporaryFolder folder_;
  LockServers servers_;
  const std::uint16_t port_;
  SharedFile file_;
  Fleet workers_;
  std::string to_pause_;  // the worker that is paused when it has read the last number
  std::string writer_;    // the latest one, even if it was refused
};

}  // namespace octet::locks::demo
