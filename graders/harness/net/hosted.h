#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>

#include "graders/harness/net/server_process.h"
#include "runtime/descriptor.h"

namespace octet::grading {

/// Memory shared between a test and the server's process.
struct HostedState {
  static constexpr std::int64_t initial_time = 3'600'000'000'000;  // one hour, in nanoseconds

  std::atomic<std::int64_t> clock = initial_time;   // the server's Clock, in nanoseconds
  std::atomic<std::uint16_t> port = 0;              // 0 until the server listens
  std::atomic<std::size_t> largest_allocation = 0;  // updated by sync_clock
  std::atomic<std::int64_t> live_allocations = 0;   // updated by sync_clock
  std::atomic<int> spurious_wakeups = 0;            // number of false wakeups left to inject
  std::atomic<bool> not_written = false;       // `message` holds the location of YOUR_CODE_HERE
  std::atomic<bool> has_memory_error = false;  // AddressSanitizer has begun its report
  std::atomic<bool> exited = false;            // the solution called exit()
  std::atomic<bool> finished = false;          // the server shut down cleanly
  std::array<char, 2048> message = {};         // reason for the exit, if known
};

/// Allocates the state in shared memory, which a fork inherits and another program can map via
/// `memory`.
std::shared_ptr<HostedState> make_hosted_state(Descriptor& memory);
HostedState& map_hosted_state(int memory);

/// One-byte commands on the control socket. The server's process sends `ready` at startup,
/// acknowledges `sync_clock` by echoing it, and handles `serve_judge` by calling
/// HostedServer::serve_judge.
enum Command : char { ready = 'r', sync_clock = 'c', serve_judge = 'j', stop = 's' };

/// Main function of a server's process, which is either a fork of the test or a sealed worker.
[[noreturn]] void host(const StartServer& start, HostedState& state, int control,
                       std::size_t memory_limit);

}  // namespace octet::grading
