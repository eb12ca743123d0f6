#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>

#include "graders/harness/net/server_process.h"
#include "runtime/descriptor.h"

namespace octet::grading {

/// Memory that a test shares with the process of its server.
struct HostedState {
  static constexpr std::int64_t initial_time = 3'600'000'000'000;  // one hour

  std::atomic<std::int64_t> clock = initial_time;   // the time of the server's Clock
  std::atomic<std::uint16_t> port = 0;              // 0 until the server listens
  std::atomic<std::size_t> largest_allocation = 0;  // updated by sync_clock
  std::atomic<std::int64_t> live_allocations = 0;   // updated by sync_clock
  std::atomic<int> spurious_wakeups = 0;            // that are still to come
  std::atomic<bool> not_written = false;  // `message` names the location of YOUR_CODE_HERE
  std::atomic<bool> exited = false;       // the solution called exit()
  std::atomic<bool> finished = false;     // the process ended as it should
  std::array<char, 2048> message = {};    // why the process ended, if it is known
};

/// Allocates the state in memory that stays shared after a fork. Another program finds it with the
/// descriptor.
std::shared_ptr<HostedState> make_hosted_state(Descriptor& memory);
HostedState& map_hosted_state(int memory);

/// Commands from a test to the process of its server, one byte each. The process answers
/// `sync_clock` with the same byte, and sends `ready` by itself. After `serve_judge` it calls
/// HostedServer::serve_judge.
enum Command : char { ready = 'r', sync_clock = 'c', serve_judge = 'j', stop = 's' };

/// The main function of a server's process, after the fork. In sealed grading, it is that of the
/// solution's own program.
[[noreturn]] void host(const StartServer& start, HostedState& state, int control,
                       std::size_t memory_limit);

}  // namespace octet::grading
