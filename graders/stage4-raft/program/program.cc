#include "graders/stage4-raft/program/program.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <array>
#include <cstdlib>
#include <system_error>

#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/sandbox.h"
#include "graders/harness/signal_name.h"
#include "graders/stage4-raft/program/hang_watch.h"
#include "runtime/check.h"
#include "runtime/text/untrusted_text.h"

namespace octet::raft::program {
namespace {

constexpr std::size_t max_response_bytes = 64 << 20;
constexpr std::size_t max_printed_bytes = 64 << 10;
constexpr std::chrono::seconds max_request_cpu{5};
constexpr std::chrono::seconds max_startup_cpu{60};

/// Stops the program explicitly, since a test process exits without running destructors.
class StopAfterTests : public testing::EmptyTestEventListener {
  void OnTestProgramEnd(const testing::UnitTest&) override { Program::current().stop(); }
};

Launch launch_with(std::array<int, 3> standard_streams) {
  const char* const command = std::getenv("OCTET_PROGRAM");
  OCTET_CHECK(command != nullptr, "./lab must set OCTET_PROGRAM");
  // We limit writable memory rather than address space, which Go and Java reserve in huge amounts.
  const rlimit memory{grading::Limits().memory, grading::Limits().memory};
  setrlimit(RLIMIT_DATA, &memory);

  // Make Python's set order deterministic, and keep bytecode caches out of starter/.
  return {
      .command = {"env", "PYTHONHASHSEED=0", "PYTHONDONTWRITEBYTECODE=1", "bash", "-c", command},
      .own_group = true,
      .prepare = [standard_streams] {
        int number = 0;
        for (const int stream : standard_streams) dup2(stream, number++);
      }};
}

/// Kills a process group when the `lifeline` pipe closes, which will happen no matter how we exit.
/// A parent-death signal would reach a wrapper such as `go run` but not the wrapper's children.
Launch reaper_of(pid_t group, int lifeline) {
  return {.command = {"sh", "-c", fmt::format("read -r _; kill -9 -{}", group)},
          .output = Launch::Output::discard,
          .errors = Launch::Output::discard,
          .own_group = true,
          .parent_death_signal = 0,
          .prepare = [lifeline] { dup2(lifeline, STDIN_FILENO); }};
}

void read_some(const Descriptor& from, std::string& into) {
  std::array<char, 64 << 10> buffer;
  const ssize_t count = read(from.number(), buffer.data(), buffer.size());
  if (count > 0) into.append(buffer.data(), static_cast<std::size_t>(count));
}

std::string describe_end(ExitStatus status) {
  if (status.signal != 0) return "was killed by " + grading::signal_name(status.signal);
  if (status.exit_code == 126 || status.exit_code == 127) {
    return "is missing or not executable: check the command after --program";
  }
  return fmt::format("ended with status {} before it responded", status.exit_code);
}

}  // namespace

Program& Program::current() {
  static Program program;
  return program;
}

std::string Program::ask(std::string_view request, std::string& printed) {
  HangWatch watch(child_.pid(), has_responded_ ? max_request_cpu : max_startup_cpu);

  std::size_t end = received_.find('\n');
  while (end == std::string::npos) {
    const std::size_t searched = received_.size();
    if (searched > max_response_bytes) reject("printed a line of more than 64 MiB");
    if (const auto hang = watch.problem(); !hang.empty()) reject_in_handler(hang, printed);
    // Read once more, in case the program responded and exited right after the first transfer.
    if (!transfer(request, printed) && !child_.is_running() && !transfer(request, printed)) {
      const ExitStatus status = stop();
      grading::note_unexpected_exit(W_EXITCODE(0, status.signal));
      reject_in_handler(describe_end(status), printed);
    }
    end = received_.find('\n', searched);
  }

  has_responded_ = true;
  std::string response = received_.substr(0, end);
  received_.erase(0, end + 1);
  return response;
}

void Program::reject(const std::string& problem) {
  if (grading::report() != nullptr) grading::report()->progress.in_handler = false;
  reject_in_handler(problem, "");
}

ExitStatus Program::stop() {
  kill(-child_.pid(), SIGKILL);
  reaper_.kill();
  return child_.kill();
}

Program::Pipe::Pipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "make a pipe");
  }
  read = Descriptor(ends[0]);
  write = Descriptor(ends[1]);
}

Program::Program()
    : child_(launch_with({input_.read.number(), output_.write.number(), errors_.write.number()})),
      reaper_(reaper_of(child_.pid(), lifeline_.read.number())) {
  fcntl(input_.write.number(), F_SETFL, O_NONBLOCK);
  testing::UnitTest::GetInstance()->listeners().Append(new StopAfterTests);
}

/// Performs one round of pipe I/O, returning false if no pipe became ready within an interval.
bool Program::transfer(std::string_view& unsent, std::string& printed) {
  const ssize_t written = write(input_.write.number(), unsent.data(), unsent.size());
  if (written > 0) unsent.remove_prefix(static_cast<std::size_t>(written));

  std::array<pollfd, 3> pipes{{{output_.read.number(), POLLIN, 0},
                               {errors_.read.number(), POLLIN, 0},
                               {unsent.empty() ? -1 : input_.write.number(), POLLOUT, 0}}};
  if (poll(pipes.data(), pipes.size(), HangWatch::interval.count()) == 0) return false;

  if (pipes[0].revents != 0) read_some(output_.read, received_);
  if (pipes[1].revents != 0) read_some(errors_.read, printed);
  if (printed.size() > max_printed_bytes) printed.erase(0, printed.size() - max_printed_bytes);
  return true;
}

/// Losing the program loses all servers, so we abort the test as if a C++ handler had crashed.
void Program::reject_in_handler(const std::string& problem, const std::string& printed) {
  stop();
  const std::string sentence = "the program " + printable_line(problem);
  if (!printed.empty()) fmt::print(stderr, "{}\n", printable(grading::last_lines(printed, 30)));

  if (grading::report() == nullptr) {  // we are running in probe.cc rather than in a test
    fmt::print(stderr, "{}\n", sentence);
    std::_Exit(1);
  }
  grading::report()->uncaught.set(sentence);
  std::signal(SIGABRT, SIG_DFL);  // our own stack trace wouldn't help the student
  std::abort();
}

}  // namespace octet::raft::program
