#pragma once

#include <sys/types.h>

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <csignal>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "runtime/descriptor.h"
#include "runtime/process/child_process.h"

namespace octet {

/// Formats the status as, for example, "exit code 1" or "signal 15".
std::string to_string(const ExitStatus& status);

/// Manages a set of named background processes, such as servers. They are shielded from the
/// terminal's Ctrl-C, but killed when the Fleet is destroyed or this process exits.
class Fleet {
 public:
  using Command = std::vector<std::string>;

  /// Makes future starts of the named program use a virtual host (see runtime/hosts/network.h).
  void place(const std::string& name, int network_namespace) { hosts_[name] = network_namespace; }

  /// Starts a program, possibly reusing the name of one that has exited. Output is hidden, except
  /// for the error that check() reports. Throws std::system_error if the program cannot be started.
  void start(const std::string& name, const Command& command);

  /// Callbacks for a program's output and exit, which run on `io`.
  struct Listener {
    asio::io_context& io;
    std::function<void(const std::string& line)> on_line;
    std::function<void(const ExitStatus& status)> on_end;  // not called after kill()
    Launch::Output output = Launch::Output::pipe;          // use `discard` for just stderr
    std::function<void()> prepare = [] {};                 // as in Launch
  };
  void start(const std::string& name, const Command& command, const Listener& listener);

  /// Blocks until this port of 127.0.0.1 accepts connections. Throws std::runtime_error after 30
  /// seconds, or earlier if check() fails.
  void wait_for(std::uint16_t port);

  /// Whether the program is running or paused.
  bool is_up(const std::string& name) const;

  // kill(), pause() and resume() signal the process group, and return false if the program is down.

  /// Sends SIGKILL and waits for the program to exit.
  bool kill(const std::string& name);
  /// Sends SIGSTOP, after which connections are still accepted but receive no response.
  bool pause(const std::string& name) { return signal(name, SIGSTOP); }
  bool resume(const std::string& name) { return signal(name, SIGCONT); }

  /// Sends SIGTERM to allow a clean shutdown, and waits for the program to exit.
  void stop(const std::string& name);

  /// Throws std::runtime_error, quoting the last line of stderr, if a program has exited
  /// unexpectedly. Programs killed by SIGKILL are ignored.
  void check() const;

  pid_t pid(const std::string& name) const;

 private:
  struct Program;

  static asio::awaitable<void> listen(std::weak_ptr<Program> program, Descriptor output,
                                      Listener listener);
  bool signal(const std::string& name, int number);
  void enter_host(const std::string& name) const;

  std::map<std::string, int> hosts_;
  std::map<std::string, std::shared_ptr<Program>> programs_;
};

}  // namespace octet
