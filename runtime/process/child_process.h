#pragma once

#include <sys/types.h>

#include <csignal>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "runtime/descriptor.h"

namespace octet {

/// The command to start, and its surroundings.
struct Launch {
  /// Where its output goes.
  enum class Output { inherit, pipe, discard };

  std::vector<std::string> command;       // searched on the PATH if its first word has no slash
  Output output = Output::inherit;        // stdout
  Output errors = Output::inherit;        // stderr; both can share one pipe
  bool own_group = false;                 // if true, Ctrl-C at the terminal does not reach it
  int parent_death_signal = SIGKILL;      // the signal that it gets when the starting thread ends
  std::function<void()> prepare = [] {};  // runs in the child first; may make system calls only
};

/// How a process ended.
struct ExitStatus {
  int exit_code = 0;
  int signal = 0;  // 0 if no signal ended it
  bool operator==(const ExitStatus&) const = default;
};

/// A program in a child process. The destructor kills it, and it also ends when this process ends.
class ChildProcess {
 public:
  /// Throws std::system_error, naming the program, when it cannot be started.
  explicit ChildProcess(const Launch& launch);
  ~ChildProcess() { kill(); }
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

  /// Waits for the next line that it writes into the pipe. Nothing at the end of its output.
  std::optional<std::string> read_line();

  /// Hands over the pipe, for a caller that reads it without read_line().
  Descriptor take_output() { return std::move(output_); }

  bool is_running();

  /// Sends a signal. False if the process has ended.
  bool signal(int number);

  /// Waits until it ends. Later calls return the same result.
  ExitStatus wait();

  /// Kills it with SIGKILL and waits until it has ended.
  ExitStatus kill();

  pid_t pid() const { return pid_; }

 private:
  bool reap(int options);

  pid_t pid_ = -1;
  std::optional<ExitStatus> exit_status_;
  Descriptor output_;
  std::string buffer_;  // read from the pipe and not yet returned
  std::size_t consumed_ = 0;
};

}  // namespace octet
