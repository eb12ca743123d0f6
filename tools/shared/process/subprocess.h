#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace octet::lab {

using Command = std::vector<std::string>;

inline void add_words(Command& command, const Command& words) {
  command.insert(command.end(), words.begin(), words.end());
}

/// The functions that run a command throw std::system_error if it cannot be started.

/// Runs a command with our standard streams and returns the exit status, or 128 plus the fatal
/// signal as shells do. We ignore Ctrl-C while waiting, leaving the command to handle it.
int run(const Command& command);

/// Runs a command, and calls `on_line` with every line of its stdout and stderr in order.
int run_lines(const Command& command, const std::function<void(std::string_view)>& on_line);

struct Captured {
  int status = 0;
  std::string output;  // stdout and stderr
};
Captured capture(const Command& command);

/// Runs a command without showing its output. Throws Failure with that output if it fails.
void must_run(const Command& command);

/// Returns the last line of a program's output, which usually explains a failure.
std::string last_line(std::string output);

/// Replaces this process by the command. Throws Failure if it cannot be started.
[[noreturn]] void exec(const Command& command);

/// Returns the total CPU time of all child processes that we have waited for.
double children_cpu_seconds();

/// True if an executable file of this name is on the PATH.
bool is_installed(std::string_view program);

}  // namespace octet::lab
