#include "tools/shared/process/subprocess.h"

#include <fmt/format.h>
#include <sys/times.h>

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <ranges>

#include "runtime/process/child_process.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/time_limit.h"

namespace octet::lab {
namespace {

/// Ignores Ctrl-C in this process while a command runs.
class IgnoreInterrupts {
 public:
  IgnoreInterrupts() : previous_(std::signal(SIGINT, SIG_IGN)) {}
  ~IgnoreInterrupts() { std::signal(SIGINT, previous_); }
  IgnoreInterrupts(const IgnoreInterrupts&) = delete;
  IgnoreInterrupts& operator=(const IgnoreInterrupts&) = delete;

 private:
  void (*previous_)(int);
};

/// Restores the effect of Ctrl-C in the child.
Launch launch(const Command& command, Launch::Output output) {
  return {.command = command,
          .output = output,
          .errors = output,
          .parent_death_signal = SIGTERM,
          .prepare = [] {
            std::signal(SIGINT, SIG_DFL);
            DelayedInterrupt::mask(SIG_UNBLOCK);
          }};
}

int status_of(const ExitStatus& exit_status) {
  return exit_status.signal != 0 ? 128 + exit_status.signal : exit_status.exit_code;
}

}  // namespace

int run(const Command& command) {
  const IgnoreInterrupts guard;
  return status_of(ChildProcess(launch(command, Launch::Output::inherit)).wait());
}

int run_lines(const Command& command, const std::function<void(std::string_view)>& on_line) {
  ChildProcess process(launch(command, Launch::Output::pipe));
  const std::jthread watchdog = TimeLimit::watch(process.pid());
  while (const auto line = process.read_line()) on_line(*line);
  const int status = status_of(process.wait());

  if (DelayedInterrupt::is_pending()) throw Failure("interrupted");
  TimeLimit::check();
  return status;
}

Captured capture(const Command& command) {
  Captured captured;
  captured.status = run_lines(command, [&](std::string_view line) {
    captured.output += line;
    captured.output += '\n';
  });
  return captured;
}

void must_run(const Command& command) {
  const Captured ran = capture(command);
  if (ran.status != 0) throw Failure(fmt::format("{} failed: {}", command[0], ran.output));
}

std::string last_line(std::string output) {
  while (output.ends_with('\n')) output.pop_back();
  return output.substr(output.rfind('\n') + 1);
}

void exec(const Command& command) {
  std::vector<char*> arguments;
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  execvp(arguments[0], arguments.data());
  throw Failure(fmt::format("cannot run {}: {}", command[0], std::strerror(errno)));
}

double children_cpu_seconds() {
  tms used{};
  times(&used);
  return static_cast<double>(used.tms_cutime + used.tms_cstime) /
         static_cast<double>(sysconf(_SC_CLK_TCK));
}

bool is_installed(std::string_view program) {
  const char* path = std::getenv("PATH");
  for (const auto part : std::views::split(std::string_view(path ? path : ""), ':')) {
    const std::string_view folder(part.begin(), part.end());
    if (access(fmt::format("{}/{}", folder, program).c_str(), X_OK) == 0) return true;
  }
  return false;
}

}  // namespace octet::lab
