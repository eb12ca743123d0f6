#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <deque>
#include <string>

#include "stage8-capstone/apps/service/stages/1-sockets/collector_client.h"

namespace octet::service::app {

/// Sends lines to one collector in the background, and resends them until they are acknowledged.
/// A line can therefore arrive twice. It is lost only if the queue overflows or the process dies.
class LogShipper {
 public:
  /// When the queue is full, the oldest line is dropped, which leaves a gap that readers can see.
  static constexpr std::size_t max_queued_lines = 4096;

  LogShipper(asio::io_context& io, const net::Address& collector, const std::string& secret);

  void ship(std::string line);

  /// Whether all lines have been acknowledged.
  bool is_idle() const { return !is_draining_; }

  /// Whether the latest attempt wasn't acknowledged.
  bool is_failing() const { return is_failing_; }

 private:
  asio::awaitable<void> drain_queue();

  asio::io_context& io_;
  CollectorClient collector_;
  std::deque<std::string> queue_;
  bool is_draining_ = false;
  bool is_failing_ = false;
};

}  // namespace octet::service::app
