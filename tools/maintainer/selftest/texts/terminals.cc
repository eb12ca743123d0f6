#include "tools/maintainer/selftest/texts/terminals.h"

#include <csignal>
#include <optional>
#include <regex>

namespace octet::selftest {
namespace {

/// Recognizes the messages that our programs and the Kafka consumer print once they are ready.
bool is_ready_message(const std::string& line) {
  static const std::regex ready("Ctrl-C stops$|^% Group .* rebalanced");
  return std::regex_search(line, ready);
}

bool is_benchmark_message(const std::string& line) {
  return line.starts_with("measuring;");
}

/// Whether later commands in the same terminal would depend on this one.
bool changes_the_shell(const std::string& command) {
  return command.starts_with("cd ") || command.starts_with("export ");
}

/// Returns the status that a shell would report in $?.
int shell_status(const ExitStatus& status) {
  constexpr int signal_base = 128;
  return status.signal == 0 ? status.exit_code : signal_base + status.signal;
}

/// Appends lines to `output` until the process says that it is ready, and returns that line.
/// Returns nullopt if the output ends first.
std::optional<std::string> read_until_ready(ChildProcess& process, std::string& output) {
  while (auto line = process.read_line()) {
    output += *line + "\n";
    if (is_ready_message(*line)) return line;
  }
  return std::nullopt;
}

/// Runs `script` in bash under timeout(1), which also forwards Ctrl-C to all of the script's
/// processes.
Launch in_bash(const std::string& script) {
  constexpr auto time_limit = "20m";  // a command may have to build a whole stage first
  return {.command = {"timeout", "--kill-after=10s", time_limit, "bash", "-c", script},
          .output = Launch::Output::pipe,
          .errors = Launch::Output::pipe,
          .parent_death_signal = SIGTERM};
}

}  // namespace

Terminals::BackgroundJob::~BackgroundJob() {
  process.signal(SIGINT);
  process.wait();
  if (!reader.joinable()) return;

  // Terminate the whole process group too. If SIGINT reaches `timeout` before it has returned from
  // fork(), it exits without forwarding the signal, and its children would keep the pipe open
  // forever.
  kill(-process.pid(), SIGTERM);
  reader.join();
}

Terminals::Outcome Terminals::type(const std::string& command) {
  BackgroundJob& last = jobs_.emplace_back(in_bash(prelude_ + "\n" + command));
  Outcome outcome;

  // A command that reports being ready keeps running in its terminal.
  if (const auto ready = read_until_ready(last.process, outcome.output)) {
    last.reader = std::thread([&process = last.process] {
      while (process.read_line()) continue;
    });
    if (is_benchmark_message(*ready)) stop_last();  // a bench would take minutes
    return outcome;
  }

  outcome.status = shell_status(last.process.wait());
  jobs_.pop_back();
  if (changes_the_shell(command)) prelude_ += "\n" + command;
  return outcome;
}

bool Terminals::stop_last() {
  if (jobs_.empty()) return false;
  jobs_.pop_back();
  return true;
}

}  // namespace octet::selftest
