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

/// "exit code 1" or "signal 15".
std::string to_string(const ExitStatus& status);

/// Servers and other programs that this process needs beside it, by name. The destructor kills
/// them, and they also end when this process ends. Ctrl-C at the terminal does not reach them.
class Fleet {
 public:
  using Command = std::vector<std::string>;

  /// From now on, the program with this name starts on a host of runtime/hosts/network.h.
  void place(const std::string& name, int network_namespace) { hosts_[name] = network_namespace; }

  /// Starts a program. Its name may be that of a program that has ended. Nobody sees what it
  /// prints, but check() tells why it has ended. Throws std::system_error if it cannot be started.
  void start(const std::string& name, const Command& command);

  /// Reads a program's output, in an io_context.
  struct Listener {
    asio::io_context& io;
    std::function<void(const std::string& line)> on_line;  // that it prints
    std::function<void(const ExitStatus& status)> on_end;  // not if kill() has ended it
    Launch::Output output = Launch::Output::pipe;          // discard: on_line gets only stderr
  };
  void start(const std::string& name, const Command& command, const Listener& listener);

  /// Returns when a program listens at this port of 127.0.0.1. Throws std::runtime_error if nobody
  /// does within half a minute, and if check() throws.
  void wait_for(std::uint16_t port);

  /// Whether it has been started and has not ended. A paused program is up.
  bool is_up(const std::string& name) const;

  // Each of these returns false if the program is not up. They reach what it has started, too.

  /// Kills it with SIGKILL and waits until it has ended.
  bool kill(const std::string& name);
  /// Stops it with SIGSTOP. It still accepts connections, but never answers.
  bool pause(const std::string& name) { return signal(name, SIGSTOP); }
  bool resume(const std::string& name) { return signal(name, SIGCONT); }

  /// Ends it with SIGTERM, so that it can clean up, and waits until it has ended.
  void stop(const std::string& name);

  /// Throws std::runtime_error if a program has ended by itself. The message has the last line that
  /// it wrote to stderr. A program that somebody has killed with SIGKILL does not count.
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
