#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

#include "graders/harness/net/loop.h"
#include "graders/harness/net/server_process.h"

namespace octet::grading {

/// A server in the process that runs the solution, as the judge sees it (graders/harness/sealed/).
class SealedServer {
 public:
  virtual ~SealedServer() = default;

  /// The process of the server, and the one that the test has started for it, such as a jail.
  virtual pid_t pid() = 0;
  virtual pid_t child_pid() = 0;

  /// Makes the server and returns its port. Fails the test if the server does not start.
  virtual std::uint16_t start(const StartServer& start) = 0;
  /// Calls its stop().
  virtual void stop() = 0;

  /// Runs what a test has put on the server's event loop beside the server. That stays in the
  /// judge. Returns false if nothing was ready.
  virtual bool poll_local() = 0;

  /// Takes the status of child_pid(), and returns that of the server.
  virtual int ended(int status) = 0;
};

/// How a judge reaches event loops in the solution's process. Its program sets `sealing`; in every
/// other grader a solution lives in the test process or in a fork of it.
struct Sealing {
  std::unique_ptr<Loop> (*make_loop)();
  /// The process gets the two descriptors, for commands and for its HostedState (hosted.h).
  std::unique_ptr<SealedServer> (*serve_in_worker)(ServerProcess& server, int control, int state,
                                                   std::size_t memory_limit);
  void (*interleave)(int allocation, const std::function<void()>& first,
                     const std::function<void()>& second);
};
inline const Sealing* sealing = nullptr;

}  // namespace octet::grading
