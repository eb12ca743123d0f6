#pragma once

#include <sys/types.h>

#include <asio/io_context.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "graders/harness/net/watchdog.h"
#include "graders/harness/sandbox/solution_memory.h"
#include "runtime/clock.h"

namespace octet::grading {

/// A server inside its process: the object to keep, its port, and how to stop it.
struct HostedServer {
  std::shared_ptr<void> server;
  std::uint16_t port = 0;
  std::function<void()> stop;
  std::function<void()> serve_judge = {};  // in sealed grading: does what the judge wants now
};

using StartServer = std::function<HostedServer(asio::io_context&)>;

struct HostedState;  // memory that both processes share (hosted.h)
class SealedServer;  // sealing.h

/// Runs a solution's server in its own process, forked from the test. A crash, a leak or an exit
/// there does not disturb the test, which sees the server only through sockets and /proc. In sealed
/// grading, the process is no fork, and the test keeps what `start` has made beside the server.
///
/// The server's Clock stands at one hour until advance() moves it. Create this object before the
/// test starts threads.
class ServerProcess {
 public:
  struct Options {
    std::string name = "the server";
    std::size_t memory_limit = 2'000'000'000;  // bytes of address space beside those at the start
  };

  /// Returns when the server listens. Otherwise fails the test with the reason.
  explicit ServerProcess(StartServer start) : ServerProcess(std::move(start), Options{}) {}
  ServerProcess(StartServer start, Options options);
  ~ServerProcess();  // kills the process if it still runs
  ServerProcess(const ServerProcess&) = delete;
  ServerProcess& operator=(const ServerProcess&) = delete;

  const std::string& name() const { return name_; }
  std::uint16_t port() const { return port_; }
  pid_t pid() const { return pid_; }

  /// Waits until the server is at rest, moves its clock, and returns when it is at rest again. So
  /// the handlers of all due timers have run, whatever the number of its threads and event loops.
  void advance(Clock::duration by);

  /// Calls the server's stop() and fails the test unless the event loop then runs out of work, the
  /// server is destroyed and the process ends with status 0.
  void stop();

  /// How the process ended ("it was killed by SIGSEGV ..."), or nothing while it runs.
  std::optional<std::string> ended();

  /// Returns when the server has handled everything that was sent to it. Fails the test if the
  /// server ends or keeps the CPU busy instead.
  void settle();

  /// Fails the test if the server uses the CPU although it has nothing to do.
  void expect_idle();

  /// Pauses and resumes the process. Everything sent in between reaches the server at once.
  void pause();
  void resume();

  /// The next few times that a socket can be written, the server hears that it can be read, too.
  void cause_spurious_wakeups();

  /// Whether a signal has paused the process, although the test has not.
  bool has_paused_itself() const;

  /// Limits how many `more` descriptors the server can open; nothing removes the limit.
  void limit_descriptors(std::optional<std::size_t> more);
  std::size_t open_descriptors() const;

  // Memory in bytes, for fixed limits. With a sanitizer these are 0.

  /// The memory that the server has, as SolutionMemory counts it, and the most so far.
  std::size_t memory();
  std::size_t peak_memory() const;
  /// The largest single allocation so far, used or not.
  std::size_t largest_allocation();

  /// The server's calls of operator new minus those of operator delete, since it began to listen.
  std::int64_t live_allocations();

  /// Sends a command to the process (hosted.h).
  void command(char request);

  /// Fails the test: says what happened, and what the server was doing.
  [[noreturn]] void give_up(Watchdog::Reason why, const std::string& what);

 private:
  void start(const StartServer& start);
  void expect_own_port();
  void wait_until_idle(std::optional<std::chrono::nanoseconds> max_cpu = {});
  void sync_clock();
  bool answered(char request);

  std::string name_;
  std::size_t memory_limit_;
  SolutionMemory memory_;
  bool is_paused_ = false;  // by the test
  std::uint16_t port_ = 0;
  pid_t pid_ = -1;
  pid_t child_pid_ = -1;  // our child: the server, or a jail around it
  int control_ = -1;
  std::shared_ptr<HostedState> state_;
  std::optional<int> status_;  // from waitpid(), once the process has ended
  std::unique_ptr<SealedServer> sealed_;
};

}  // namespace octet::grading
