#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "runtime/resp/server.h"
#include "stage5-membership/api/solution.h"

namespace octet::locks::demo {

/// A line that a worker wants to append, or has appended.
struct Line {
  int number = 0;
  std::string worker;
  std::uint64_t token = 0;  // of the worker's lock
};

/// A file server with one file, whose lines should be numbered from 1. Your Fence refuses old
/// tokens, unless there is no fence:
///
///     LAST worker token            returns the number of the last line, or 0
///     APPEND number worker token   returns OK
///
/// The fence sees the tokens of readers, too. Otherwise an old line could come between a worker's
/// LAST and its APPEND.
class SharedFile {
 public:
  SharedFile(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
             std::filesystem::path path, bool has_fence);

  std::vector<Line> lines() const;

  /// Called before a worker gets the last number.
  std::function<void(const std::string& worker)> on_read = [](const std::string&) {};

  /// Called when a line is written or refused.
  std::function<void(const Line& line, bool is_written)> on_append = [](const Line&, bool) {};

 private:
  std::string handle_request(const resp::Request& request);
  std::string append(const Line& line);
  bool admits(std::uint64_t token);

  const std::filesystem::path path_;
  const bool has_fence_;
  std::unique_ptr<AnyFence> fence_ = make_fence();
  resp::Server server_;
};

}  // namespace octet::locks::demo
