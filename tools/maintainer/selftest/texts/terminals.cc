#include "tools/maintainer/selftest/texts/terminals.h"

#include <csignal>
#include <regex>

namespace octet::selftest {
namespace {

/// Recognizes the messages that our programs and the Kafka consumer print once they are ready.
bool is_ready_message(const std::string& line) {
  static const std::regex ready("Ctrl-C stops$|^% Group .* rebalanced");
  return std::regex_search(line, ready);
}

/// Runs `script` in bash under timeout(1), which also forwards Ctrl-C to all of the script's
/// processes.
Launch in_bash(const std::string& script) {
  return {.command = {"timeout", "--kill-after=10", "1200", "bash", "-c", script},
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
  while (const auto line = last.process.read_line()) {
    outcome.output += *line + "\n";
    if (!is_ready_message(*line)) continue;
    last.reader = std::thread([&process = last.process] {
      while (process.read_line()) continue;
    });
    if (line->starts_with("measuring;")) stop_last();  // a bench would take minutes
    return outcome;
  }

  const ExitStatus exit_status = last.process.wait();
  jobs_.pop_back();
  outcome.status = exit_status.signal == 0 ? exit_status.exit_code : 128 + exit_status.signal;
  if (command.starts_with("cd ") || command.starts_with("export ")) prelude_ += "\n" + command;
  return outcome;
}

bool Terminals::stop_last() {
  if (jobs_.empty()) return false;
  jobs_.pop_back();
  return true;
}

}  // namespace octet::selftest
