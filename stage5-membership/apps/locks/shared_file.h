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
#include "runtime/storage/append_log.h"
#include "stage5-membership/api/solution.h"

namespace octet::locks::demo {

/// One line of the shared file, or a worker's request to append one.
struct Line {
  int number = 0;
  std::string worker;
  std::uint64_t token = 0;  // the worker's fencing token
};

/// File server for a single file whose lines should be numbered from 1. When `has_fence` is set,
/// your Fence rejects stale tokens.
///
///     LAST worker token            returns the number of the last line, or 0
///     APPEND number worker token   returns OK
///
/// Reads also have to pass through the fence, or a previous lock holder could still write between a
/// worker's LAST and APPEND.
class SharedFile {
 public:
  SharedFile(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
             std::filesystem::path path, bool has_fence);

  std::vector<Line> lines() const;

  /// Called just before replying to a worker's LAST.
  std::function<void(const std::string& worker)> on_read = [](const std::string&) {};

  /// Called after a line has been written or rejected.
  std::function<void(const Line& line, bool is_written)> on_append = [](const Line&, bool) {};

 private:
  std::string handle_request(const resp::Request& request);
  std::string append(const Line& line);
  bool admits(std::uint64_t token);

  AppendLog file_;
  const bool has_fence_;
  std::unique_ptr<AnyFence> fence_ = make_fence();
  resp::Server server_;
};

}  // namespace octet::locks::demo
