#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "runtime/process/child_process.h"

namespace octet::service::app {

/// Runs a program beside a server and exchanges packets with it (host.h is the other end).
/// The server never blocks on its sidecar, and keeps running if the sidecar crashes. In that case
/// we restart the program, with exponential backoff.
class Sidecar {
 public:
  struct Callbacks {
    std::function<void()> on_start;  // the program is ready for its first packet
    std::function<void(const std::string& packet)> on_packet;
    std::function<void()> on_end;  // the program has crashed
  };

  /// Starts the program from the event loop, unless `program` is empty. `job` describes it in
  /// messages, as in "the clock (2a)".
  Sidecar(asio::io_context& io, std::string program, std::string job, Callbacks callbacks);
  Sidecar(const Sidecar&) = delete;
  Sidecar& operator=(const Sidecar&) = delete;

  /// Drops the packet and returns false if the program is down or has fallen too far behind.
  bool send(const std::string& packet);

  /// Describes the latest crash, or returns an empty string if there has been none.
  const std::string& problem() const { return problem_; }

  /// If a solution has caused that crash, lists it under "crashes" in its server's `status`.
  void add_crash(nlohmann::json& status) const;

 private:
  asio::awaitable<void> keep_running();
  asio::awaitable<std::string> run_once();
  asio::awaitable<void> receive_packets();

  asio::io_context& io_;
  std::string program_;
  std::string job_;
  Callbacks callbacks_;
  asio::posix::stream_descriptor socket_{io_};  // open while the program runs
  std::string problem_;
  std::optional<int> crashed_stage_;
};

}  // namespace octet::service::app
