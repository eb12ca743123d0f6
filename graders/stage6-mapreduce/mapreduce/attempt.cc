#include "graders/stage6-mapreduce/mapreduce/attempt.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>

#include "graders/harness/graded_test.h"
#include "graders/harness/kernel/proc.h"
#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "graders/harness/sandbox/process_limit.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/signal_name.h"
#include "runtime/check.h"
#include "runtime/codec/bytes.h"

namespace octet::mapreduce::grader {
namespace {

constexpr int exit_returned = 0;
constexpr int exit_threw = 1;
constexpr int exit_not_written = 2;

void limit_solution(__rlimit_resource resource, rlim_t bytes) {
  grading::limit_process(grading::solution_process(), resource, {bytes, bytes});
}

void set_limits(const AttemptLimits& limits) {
  constexpr std::size_t unlimited = std::numeric_limits<std::size_t>::max();
  std::signal(SIGXFSZ, SIG_IGN);  // a write beyond the limit fails, as on a full disk
  if (limits.file_size != unlimited) limit_solution(RLIMIT_FSIZE, limits.file_size);

  if (limits.addresses != unlimited && !grading::sanitized()) {
    const std::size_t used = grading::bytes_of(grading::solution_process(), "status", "VmSize");
    limit_solution(RLIMIT_AS, used + limits.addresses);
  }

  // Read-only file mappings don't count toward RLIMIT_DATA.
  if (limits.memory == unlimited || grading::sanitized()) return;
  grading::depend_on(grading::Need::memory_counters);
  // When the solution runs in a separate process without the test's data, we use a fixed baseline
  // so that global arrays also count toward the limit.
  constexpr std::size_t harness_bytes = 4 << 20;
  const pid_t solution = grading::solution_process();
  const std::size_t before =
      solution == getpid() ? grading::bytes_of(solution, "status", "VmData") : harness_bytes;
  limit_solution(RLIMIT_DATA, before + limits.memory);

  // The limit only prevents growth, so we also check how much memory the solution already holds.
  const std::size_t used = grading::bytes_of(solution, "status", "VmData");
  if (used <= before + limits.memory) return;
  grading::fail(
      fmt::format(
          "a task must stay within {} MB, but the solution already uses {} MB when it starts",
          limits.memory >> 20, used >> 20) +
      cite("6a.5"));
}

/// Encodes or decodes what an exception needs to cross the pipe.
struct Thrown {
  Violation& error;

  void serialize(auto& archive) {
    archive(static_cast<std::string&>(error.text), error.rules, error.kind);
  }
};

/// Runs the task and returns an exit status, after writing any exception to `errors`.
int execute(const std::function<void()>& task, int errors) {
  int status = exit_threw;
  Violation error;
  try {
    task();
    return exit_returned;
  } catch (const NotWritten& unwritten) {
    status = exit_not_written;
    error = unwritten.what();
  } catch (const grading::Failed& failed) {
    error = failed.violation;
  } catch (...) {
    error = grading::describe_current_exception();
  }

  const Bytes message = encode(Thrown{error});
  const bool is_reported = write(errors, message.data(), message.size()) >= 0;
  return is_reported ? status : exit_threw;
}

std::string read_all(int from) {
  std::string text;
  std::array<char, 4096> buffer;
  for (;;) {
    const ssize_t count = read(from, buffer.data(), buffer.size());
    if (count <= 0) return text;
    text.append(buffer.data(), static_cast<std::size_t>(count));
  }
}

}  // namespace

Attempt::Attempt(const std::function<void()>& task, AttemptLimits limits) {
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "pipe");
  }
  errors_ = Descriptor(ends[0]);
  Descriptor errors(ends[1]);

  pid_ = fork();
  if (pid_ < 0) throw std::system_error(errno, std::generic_category(), "fork");
  if (pid_ == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    const auto limited = [&] {
      set_limits(limits);
      task();
    };
    _exit(execute(limited, errors.number()));
  }

  errors.close();
  wait();
}

Attempt::~Attempt() {
  if (has_ended_) return;
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
}

void Attempt::resume() {
  kill(pid_, SIGCONT);
  wait();
}

void Attempt::wait() {
  int status = 0;
  waitpid(pid_, &status, WUNTRACED);
  has_ended_ = !WIFSTOPPED(status);
  if (!has_ended_) return;

  if (WIFSIGNALED(status)) {
    grading::note_unexpected_exit(status);
    grading::fail_as(FailureKind::crash, "a task must return or throw, but it was killed by " +
                                             grading::signal_name(WTERMSIG(status)) + cite("6a.8"));
  }

  if (WEXITSTATUS(status) == exit_returned) return;
  Thrown thrown{error_};
  if (const Bytes message = read_all(errors_.number()); !message.empty()) decode(message, thrown);
  if (WEXITSTATUS(status) == exit_not_written) throw NotWritten(error_.text);
}

}  // namespace octet::mapreduce::grader
