#include "graders/harness/sandbox/sandbox.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <string_view>
#include <system_error>
#include <utility>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"
#include "graders/harness/sandbox/blocked_watch.h"
#include "graders/harness/sandbox/handler_watch.h"
#include "graders/harness/sandbox/memory/memory_watch.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "runtime/descriptor.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;
using SteadyClock = std::chrono::steady_clock;

[[noreturn]] void throw_errno(const char* what) {
  throw std::system_error(errno, std::generic_category(), what);
}

struct Pipe {
  Descriptor read;
  Descriptor write;
};

Pipe make_pipe() {
  std::array<int, 2> ends;
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw_errno("pipe");
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

void limit(__rlimit_resource resource, rlim_t soft, rlim_t hard) {
  const rlimit values{soft, hard};
  setrlimit(resource, &values);
}

void set_limits(const Limits& limits) {
  const int share = limits.is_sealed ? judge_cpu_factor : 1;
  const auto cpu = static_cast<rlim_t>(limits.cpu.count() * share);
  limit(RLIMIT_CPU, cpu, cpu + 1);  // SIGXCPU for a stack trace, then SIGKILL
  limit(RLIMIT_CORE, 0, 0);
  limit(RLIMIT_FSIZE, limits.file, limits.file);
  if (!sanitized()) limit(RLIMIT_AS, limits.memory, limits.memory);
}

/// Sanitizers reserve far more address space than they use, so they have to enforce the memory
/// limit themselves. We quarantine 16 MB of freed memory because the default of 256 MB doubles the
/// run time, and use addr2line to avoid the large package with Clang's symbolizer.
void set_sanitizer_options(const Limits& limits) {
  const std::string ours =
      "external_symbolizer_path=/usr/bin/addr2line:"
      "print_stacktrace=1:quarantine_size_mb=16:exitcode=" +
      std::to_string(sanitizer_exit) + ":hard_rss_limit_mb=" + std::to_string(limits.memory >> 20);
  for (const char* const name : {"ASAN_OPTIONS", "UBSAN_OPTIONS", "TSAN_OPTIONS", "LSAN_OPTIONS"}) {
    const char* const given = std::getenv(name);
    setenv(name, (given ? given + (":" + ours) : ours).c_str(), 1);
  }
}

/// Removes the variables that would change a test's run. GoogleTest reads them before main(), so
/// the test process can't do this itself.
void clear_googletest_variables() {
  std::vector<std::string> names;
  for (char** entry = environ; *entry; ++entry) {
    const std::string_view text = *entry;
    const bool is_googletests = text.starts_with("GTEST_") || text.starts_with("TESTBRIDGE_") ||
                                text.starts_with("XML_OUTPUT_FILE=") ||
                                text.starts_with("TEST_PREMATURE_EXIT_FILE=");
    if (is_googletests) names.emplace_back(text.substr(0, text.find('=')));
  }
  for (const std::string& name : names) unsetenv(name.c_str());
}

/// Marks every descriptor close-on-exec except stdio and `kept`.
void keep_only(const std::vector<int>& kept) {
  for (const int other : descriptors_of(getpid())) {
    if (other > STDERR_FILENO) fcntl(other, F_SETFD, FD_CLOEXEC);
  }
  for (const int each : kept) fcntl(each, F_SETFD, 0);
}

/// Replaces this process with the program, or returns with errno set on failure.
void exec_child(const std::string& program, std::vector<std::string> arguments, const Pipe& out,
                const Pipe& err, const std::vector<int>& keep, pid_t supervisor,
                const TemporaryFolder& folder, const Limits& limits) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != supervisor) _exit(127);

  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);

  const int dev_null = open("/dev/null", O_RDONLY | O_CLOEXEC);
  if (dev_null < 0) return;  // the program must not inherit the grader's stdin
  dup2(dev_null, STDIN_FILENO);
  dup2(out.write.number(), STDOUT_FILENO);
  dup2(err.write.number(), STDERR_FILENO);
  keep_only(keep);

  if (sanitized()) set_sanitizer_options(limits);
  clear_googletest_variables();
  setenv("TMPDIR", folder.path().c_str(), 1);

  std::vector<char*> pointers;
  for (std::string& argument : arguments) pointers.push_back(argument.data());
  pointers.push_back(nullptr);

  // Disable ASLR where the kernel allows it, to make the solution's addresses reproducible.
  if (!limits.is_sealed) personality(ADDR_NO_RANDOMIZE);
  set_limits(limits);
  execv(program.empty() ? "/proc/self/exe" : program.c_str(), pointers.data());
}

/// Collects a child's output and enforces the limits until the child exits.
class ChildMonitor {
 public:
  ChildMonitor(pid_t child, Pipe out, Pipe err, Descriptor signals, const TemporaryFolder& folder,
               const Report& report, const Limits& limits)
      : child_(child),
        report_(report),
        out_(std::move(out)),
        err_(std::move(err)),
        signals_(std::move(signals)),
        folder_(folder),
        handlers_(child, report),
        blocked_(child, report),
        limits_(limits) {
    for (Pipe* const pipe : {&out_, &err_}) {
      pipe->write.close();
      fcntl(pipe->read.number(), F_SETFL, O_NONBLOCK);
    }
  }

  SandboxResult run() {
    while (!dead_) {
      const bool is_quiet = !poll_events();
      handlers_.sample(is_quiet);
      blocked_.sample(is_quiet);
      drain(out_.read, result_.standard_output);
      drain(err_.read, result_.standard_error);
      stop_if_over_limits();
      reap();
    }

    result_.wall_seconds = std::chrono::duration<double>(SteadyClock::now() - start_).count();
    result_.leaked_processes = living_children(getpid()).size();
    kill_descendants();
    result_.lost_folder = !std::filesystem::exists(folder_.path());
    drain(out_.read, result_.standard_output);
    drain(err_.read, result_.standard_error);
    return std::move(result_);
  }

 private:
  /// Waits one sampling interval for output or a signal, and returns whether any arrived.
  bool poll_events() {
    for (auto waited = 0ms; waited < HandlerWatch::interval; waited += memory_watch_interval) {
      stop_if_over_memory_limit();
      if (poll_once(memory_watch_interval)) return true;
    }
    return false;
  }

  bool poll_once(std::chrono::milliseconds timeout) {
    std::array<pollfd, 3> sources{{{out_.read.number(), POLLIN, 0},
                                   {err_.read.number(), POLLIN, 0},
                                   {signals_.number(), POLLIN, 0}}};
    if (poll(sources.data(), sources.size(), static_cast<int>(timeout.count())) == 0) return false;

    signalfd_siginfo signal{};
    if (!(sources[2].revents & POLLIN)) return true;
    if (read(signals_.number(), &signal, sizeof signal) != sizeof signal) return true;
    if (signal.ssi_signo == SIGCHLD) return true;

    kill_descendants();
    throw Terminated();
  }

  void drain(Descriptor& from, CappedText& into) {
    std::array<char, 64 << 10> buffer;
    ssize_t count = 0;
    // Bound the reads so that we still enforce the limits when the test prints faster than we read.
    constexpr int max_reads = 16;
    for (int reads = 0; reads < max_reads && from.is_open(); ++reads) {
      count = read(from.number(), buffer.data(), buffer.size());
      if (count == 0) from.close();
      if (count <= 0) return;
      into.append({buffer.data(), static_cast<std::size_t>(count)});
    }
  }

  void stop_if_over_limits() {
    const std::size_t printed = result_.standard_output.total() + result_.standard_error.total();
    if (printed > limits_.output && !result_.hit_output_limit) {
      result_.hit_output_limit = true;
      kill(child_, SIGKILL);
    }

    if (is_stopping_ && SteadyClock::now() >= deadline_) kill(child_, SIGKILL);
    if (is_stopping_) return;

    result_.hit_handler_limit = handlers_.cpu_time() >= limits_.handler;
    result_.was_advancing = handlers_.is_advancing();
    result_.hit_sleep_limit = handlers_.asleep() >= limits_.handler_sleep();
    result_.was_blocked = blocked_.is_blocked(limits_);
    // Discount the time spent waiting for a CPU, which can be long on a busy machine.
    result_.hit_wall_limit =
        SteadyClock::now() >= deadline_ && SteadyClock::now() - waited_for_cpu(child_) >= deadline_;
    is_stopping_ = result_.hit_handler_limit || result_.hit_sleep_limit || result_.was_blocked ||
                   result_.hit_wall_limit;
    if (is_stopping_) begin_stopping();
  }

  void stop_if_over_memory_limit() {
    if (is_stopping_ || !has_used_more_memory(child_, limits_.resident)) return;

    result_.hit_memory_limit = true;
    is_stopping_ = true;
    begin_stopping();
  }

  /// Sends SIGQUIT to record where the process is, followed by SIGKILL if necessary.
  void begin_stopping() {
    kill(report_.is_worker_running ? report_.worker.load() : child_, SIGQUIT);
    deadline_ = SteadyClock::now() + std::chrono::seconds(5);
  }

  void reap() {
    for (;;) {
      int status = 0;
      rusage used{};
      const pid_t ended = wait4(-1, &status, WNOHANG | WUNTRACED, &used);
      if (ended <= 0) return;
      if (ended != child_) continue;
      if (WIFSTOPPED(status)) {
        // Ignore Ctrl-Z, which stops the whole process group until `fg`.
        if (WSTOPSIG(status) != SIGSTOP) continue;
        result_.paused_itself = true;
        kill(child_, SIGKILL);
        continue;
      }

      dead_ = true;
      result_.status = status;
      const auto seconds = [](const timeval& time) {
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
      };
      result_.cpu_seconds = seconds(used.ru_utime) + seconds(used.ru_stime);

      // The verdict must not depend on whether the test has ended before our next sample.
      const std::size_t peak_bytes = static_cast<std::size_t>(used.ru_maxrss) * 1024;
      if (!is_stopping_ && peak_bytes > limits_.resident) result_.hit_memory_limit = true;
    }
  }

  pid_t child_;
  const Report& report_;
  Pipe out_;
  Pipe err_;
  Descriptor signals_;
  const TemporaryFolder& folder_;
  HandlerWatch handlers_;
  BlockedWatch blocked_;
  const Limits& limits_;
  SteadyClock::time_point start_ = SteadyClock::now();
  SteadyClock::time_point deadline_ = start_ + limits_.wall;
  bool is_stopping_ = false;
  bool dead_ = false;
  SandboxResult result_;
};

Descriptor open_signalfd() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGTERM, SIGINT, SIGHUP}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, nullptr);

  Descriptor descriptor(signalfd(-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK));
  if (!descriptor.is_open()) throw_errno("signalfd");
  return descriptor;
}

}  // namespace

bool is_out_of_cpu(const SandboxResult& result, const Limits& limits) {
  if (!WIFSIGNALED(result.status)) return false;
  const int signal = WTERMSIG(result.status);
  return signal == SIGXCPU ||
         (signal == SIGKILL && result.cpu_seconds >= static_cast<double>(limits.cpu.count()));
}

bool is_too_slow(const SandboxResult& result, const Limits& limits) {
  return is_out_of_cpu(result, limits) && result.was_advancing;
}

bool has_timed_out(const SandboxResult& result, const Limits& limits) {
  return result.hit_handler_limit || result.hit_sleep_limit || result.was_blocked ||
         result.hit_wall_limit || is_out_of_cpu(result, limits);
}

SandboxResult run_in_sandbox(const std::string& program, const std::vector<std::string>& arguments,
                             const std::vector<int>& keep, const Report& report,
                             const Limits& limits) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  Descriptor signals = open_signalfd();

  Pipe out = make_pipe();
  Pipe err = make_pipe();
  // Carries errno if exec fails. We don't use an exit status, since the program could fake one.
  Pipe exec_error = make_pipe();
  const TemporaryFolder folder;

  const pid_t supervisor = getpid();
  const pid_t child = fork();
  if (child < 0) throw_errno("fork");
  int error = 0;
  if (child == 0) {
    exec_child(program, arguments, out, err, keep, supervisor, folder, limits);
    error = errno;
    _exit(write(exec_error.write.number(), &error, sizeof error) > 0 ? 1 : 127);
  }

  exec_error.write.close();
  if (read(exec_error.read.number(), &error, sizeof error) > 0) {
    waitpid(child, nullptr, 0);
    throw std::system_error(error, std::generic_category(), "start a test process");
  }
  return ChildMonitor(child, std::move(out), std::move(err), std::move(signals), folder, report,
                      limits)
      .run();
}

}  // namespace octet::grading
