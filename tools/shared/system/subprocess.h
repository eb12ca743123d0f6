#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace octet::lab {

using Command = std::vector<std::string>;

/// Appends to a command.
inline void add_words(Command& command, const Command& words) {
  command.insert(command.end(), words.begin(), words.end());
}

/// The functions that run a command throw std::system_error if it cannot be started.

/// Runs a command with our stdin, stdout and stderr. Returns its exit status, or 128 plus the
/// signal that killed it, as shells do. On Ctrl-C the command decides what to do, and we wait until
/// it ends.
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

/// The last line of a program's output, which usually says why it failed.
std::string last_line(std::string output);

/// A text as one word of a shell command, whatever it contains. Students choose names of files.
std::string shell_quote(const std::string& text);

/// Replaces this process by the command. Throws Failure if it cannot be started.
[[noreturn]] void exec(const Command& command);

/// The CPU time of all commands that have ended.
double children_cpu_seconds();

/// True if an executable file of this name is on the PATH.
bool is_installed(std::string_view program);

}  // namespace octet::lab
