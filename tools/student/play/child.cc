#include "tools/student/play/child.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <ctime>
#include <optional>
#include <system_error>

#include "graders/harness/sandbox/diagnostics/crash_trace.h"
#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/descriptor.h"

namespace octet::play {
namespace {

using Work = std::function<std::string(const Death&)>;

constexpr rlim_t max_memory = rlim_t{4} << 30;
// The wall-clock limit is this multiple of the CPU limit, and catches a handler that sleeps.
constexpr unsigned timeout_factor = 10;

void set_soft_limit(int resource, rlim_t value) {
  rlimit limit{};
  getrlimit(resource, &limit);
  limit.rlim_cur = std::min(value, limit.rlim_max);
  setrlimit(resource, &limit);
}

[[noreturn]] void run_child(int report, int cpu_seconds, const Work& work, const Death& earlier,
                            const Descriptor& answer) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  renew_cpu_limit(cpu_seconds);
  set_soft_limit(RLIMIT_AS, max_memory);
  set_soft_limit(RLIMIT_CORE, 0);

  grading::watch_this_process(report);
  grading::capture_prints();
  grading::report()->progress.fatal = earlier.handler;

  try {
    _exit(answer.write_all(work(earlier)) ? grading::finished_exit : 1);
  } catch (const std::exception& error) {
    grading::report()->uncaught.set(error.what());
    _exit(1);
  }
}

std::string reason_of(int status, const grading::Report& report) {
  if (report.uncaught.length > 0) return std::string(report.uncaught.get());
  if (WIFEXITED(status)) return fmt::format("it calls exit({})", WEXITSTATUS(status));
  const int signal = WTERMSIG(status);
  std::string how = signal == SIGXCPU || signal == SIGALRM
                        ? "it runs for seconds, probably in an endless loop"
                        : "it is killed by " + grading::signal_name(signal);

  for (const std::string& function :
       grading::symbolize(report.crashes.entries[0], report.load_address, {""})) {
    if (function.find(" at stage") != function.npos) how += "\nin " + function;
  }
  return how;
}

/// If the child dies, updates `death` and returns nullopt.
std::optional<std::string> try_in_child(int cpu_seconds, const Work& work, Death& death) {
  int descriptor = -1;
  grading::Report* const report = grading::make_report(descriptor);
  const Descriptor owner(descriptor);

  std::array<int, 2> ends{};
  const pid_t child = pipe(ends.data()) == 0 ? fork() : -1;
  if (child < 0) throw std::system_error(errno, std::system_category(), "starting a process");
  const Descriptor from_child(ends[0]);
  if (const Descriptor answer(ends[1]); child == 0) {
    run_child(descriptor, cpu_seconds, work, death, answer);
  }

  std::string answer;
  std::array<char, 4096> buffer;
  for (ssize_t size = 0; (size = read(ends[0], buffer.data(), buffer.size())) > 0;) {
    answer.append(buffer.data(), static_cast<std::size_t>(size));
  }

  int status = 0;
  waitpid(child, &status, 0);
  const bool has_answered = WIFEXITED(status) && WEXITSTATUS(status) == grading::finished_exit;
  if (!has_answered) {
    death = {.how = reason_of(status, *report),
             .printed = report->prints.text(HandlerPrints::max_bytes),
             .handler = report->progress.in_handler ? report->progress.handlers : 0};
  }
  munmap(report, sizeof(*report));
  return has_answered ? std::optional(answer) : std::nullopt;
}

}  // namespace

std::string in_child(int cpu_seconds, const Work& work) {
  Death death;
  std::optional<std::string> answer = try_in_child(cpu_seconds, work, death);
  if (!answer && death.handler != 0) answer = try_in_child(cpu_seconds, work, death);
  if (!answer) throw std::runtime_error(death.how);
  return *answer;
}

void renew_cpu_limit(int cpu_seconds) {
  set_soft_limit(RLIMIT_CPU, (std::clock() + CLOCKS_PER_SEC / 2) / CLOCKS_PER_SEC + cpu_seconds);
  alarm(timeout_factor * cpu_seconds);
}

}  // namespace octet::play
