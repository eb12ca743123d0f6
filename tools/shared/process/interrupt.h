#pragma once

#include <csignal>
#include <cstdio>

namespace octet::lab {

/// Scope guard that defers SIGINT until the objects created after it have been destroyed.
///
/// Child processes are still interrupted immediately, in which case run_lines() throws instead of
/// returning partial output. If a SIGINT is pending, the destructor prints `advice` and then lets
/// the signal terminate the process.
class DelayedInterrupt {
 public:
  explicit DelayedInterrupt(const char* advice) : advice_(advice) { mask(SIG_BLOCK); }
  ~DelayedInterrupt() {
    if (is_pending()) std::fprintf(stderr, "\ninterrupted; %s\n", advice_);
    mask(SIG_UNBLOCK);
  }
  DelayedInterrupt(const DelayedInterrupt&) = delete;
  DelayedInterrupt& operator=(const DelayedInterrupt&) = delete;

  /// Whether a blocked SIGINT is pending. Once Ctrl-C has stopped a child process, this returns
  /// true in every thread.
  static bool is_pending() {
    sigset_t pending;
    return sigpending(&pending) == 0 && sigismember(&pending, SIGINT) == 1;
  }

  /// Blocks or unblocks SIGINT in this thread and in any threads it subsequently creates.
  static void mask(int how) {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    pthread_sigmask(how, &signals, nullptr);
  }

 private:
  const char* advice_;
};

}  // namespace octet::lab
