#include "tools/shared/jail/guard.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <format>
#include <fstream>
#include <optional>
#include <print>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "runtime/descriptor.h"
#include "runtime/process/child_process.h"
#include "tools/shared/jail/entrance.h"
#include "tools/shared/jail/isolation.h"
#include "tools/shared/jail/landlock.h"
#include "tools/shared/jail/permissions.h"
#include "tools/shared/jail/stream.h"
#include "tools/shared/jail/syscall_filter.h"

namespace octet::jail {
namespace {

using namespace std::chrono_literals;
using SteadyClock = std::chrono::steady_clock;

constexpr int setup_failed_status = 125;
constexpr std::chrono::milliseconds poll_interval{200};
constexpr int max_refusals = 1000;
constexpr int max_silent_attempts = 3;
// While the machine is out of processes, we keep trying to start a jail for about a minute.
constexpr std::size_t max_setup_attempts = 600;
constexpr auto setup_retry_interval = 100ms;
// Output this long may be shortened in reports, so we repeat the denied calls at its end.
constexpr std::size_t long_output_bytes = 10'000;

/// A connection between the supervisor and its child.
struct Sockets {
  Descriptor outside;
  Descriptor inside;
};

Sockets make_sockets() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot create a socket pair");
  }
  const int yes = 1;
  setsockopt(ends[0], SOL_SOCKET, SO_PASSCRED, &yes, sizeof yes);
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

/// Blocks SIGTERM and SIGCHLD, and returns a descriptor from which to read them.
Descriptor make_signalfd() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGCHLD);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  return Descriptor(signalfd(-1, &signals, SFD_CLOEXEC));
}

/// Returns the uid to use in the jail, or 0 for no change. Since root is exempt from process
/// limits, we run a solution as an otherwise unused uid. Without isolation, compilers must also
/// drop root or they could read any file.
unsigned user_for(const Jail& jail, Isolation isolation) {
  const bool is_solution = jail.writable.empty();
  if (geteuid() != 0 || (!is_solution && isolation != Isolation::none)) return 0;

  constexpr unsigned compiler = 59'999;
  constexpr unsigned first_solution = 60'000;
  constexpr unsigned solution_users = 5'000;
  const unsigned user =
      is_solution ? first_solution + static_cast<unsigned>(getpid()) % solution_users : compiler;
  const bool has_access = grant_access(user, jail);
  return has_access || is_solution ? user : 0;
}

/// Builds the octet_jail command line to run inside the jail.
Command child_command(const Command& command, Jail jail, Isolation isolation, int socket) {
  const unsigned user = user_for(jail, isolation);
  // RLIMIT_NPROC is per user, so without isolation we can apply it only to a dedicated uid.
  const bool is_alone = user != 0 && jail.writable.empty();
  if (isolation == Isolation::none && !is_alone) jail.max_tasks = 0;

  Command words = jailed(command, jail);
  words.insert(words.begin() + 1,
               {std::format("--guard={}", socket), std::format("--user={}", user)});
  if (isolation == Isolation::none && has_landlock()) words.insert(words.begin() + 1, "--landlock");
  return words;
}

/// Returns the bytes written by a process and its reaped children. We include deleted files because
/// a program might still hold them open.
std::size_t bytes_written_by(pid_t process) {
  std::ifstream counters(std::format("/proc/{}/io", process));
  std::size_t max = 0;  // remains 0 if the process has exited
  std::size_t bytes = 0;
  for (std::string name; counters >> name >> bytes;) {
    // wchar measures write() calls, while write_bytes measures disk I/O and excludes tmpfs.
    if (name == "wchar:" || name == "write_bytes:") max = std::max(max, bytes);
  }
  return max;
}

/// Kills and reaps the children that are left after bubblewrap exits. Bubblewrap doesn't wait for
/// its children, and if it is killed during startup, they would otherwise run forever.
void reap_orphans() {
  do {
    std::ifstream children("/proc/thread-self/children");
    for (pid_t child = 0; children >> child;) kill(child, SIGKILL);
  } while (waitpid(-1, nullptr, 0) > 0);
}

/// Starts one jailed program, relays the output and enforces the limits.
class Supervisor {
 public:
  Supervisor(const Command& command, const Jail& jail, Isolation isolation) : jail_(jail) {
    Sockets sockets = make_sockets();
    const Command child = child_command(command, jail, isolation, sockets.inside.number());
    start(isolated(isolation, child, jail), sockets.inside);
    sockets.inside.close();

    // Wait until the child has entered the jail or has died.
    pollfd greeting{sockets.outside.number(), POLLIN, 0};
    while (poll(&greeting, 1, poll_interval.count()) == 0) {
      if (!process_->is_running()) reap_orphans();
    }

    if (auto process_info = wait_for_child(sockets.outside)) {
      pid_ = process_info->id;
      pidfd_ = std::move(process_info->process);
      monitor_.emplace(std::move(process_info->seccomp_listener));
    }
  }

  bool has_started() const { return monitor_.has_value(); }

  /// Returns the error that bubblewrap or the child printed if startup failed.
  std::string startup_error() {
    process_->wait();
    return errors_.take_line();
  }

  int wait() {
    while (process_->is_running()) poll_once();

    out_.relay();  // one call drains a full pipe
    errors_.relay();
    if (relayed_bytes_ > long_output_bytes && monitor_->count() > 0) {
      errors_.end_line();
      monitor_->print_denied();
    }

    const ExitStatus status = process_->wait();
    reap_orphans();
    return status.signal != 0 ? 128 + status.signal : status.exit_code;
  }

 private:
  void start(const Command& command, const Descriptor& inside) {
    const Descriptor dev_null(open("/dev/null", O_RDONLY | O_CLOEXEC));
    sigset_t no_signals;
    sigemptyset(&no_signals);
    process_.emplace(Launch{.command = command, .prepare = [&] {
                              fcntl(inside.number(), F_SETFD, 0);
                              sigprocmask(SIG_SETMASK, &no_signals, nullptr);
                              dup2(dev_null.number(), STDIN_FILENO);
                              dup2(out_.write_end(), STDOUT_FILENO);
                              dup2(errors_.write_end(), STDERR_FILENO);
                            }});

    out_.close_write_end();
    errors_.close_write_end();
  }

  void poll_once() {
    std::array<pollfd, 4> sources{{{signals_.number(), POLLIN, 0},
                                   {monitor_->descriptor(), POLLIN, 0},
                                   {out_.descriptor(), POLLIN, 0},
                                   {errors_.descriptor(), POLLIN, 0}}};
    const auto& [signals, denied_calls, out, errors] = sources;
    const int ready = poll(sources.data(), sources.size(), poll_interval.count());
    if (ready < 0) return;  // interrupted by a signal

    if (SteadyClock::now() > deadline_) stop(std::format("{} seconds", jail_.max_wall_seconds));
    if (signals.revents != 0 && next_signal() == SIGTERM) kill_program();

    if ((denied_calls.revents & POLLIN) != 0) {
      errors_.end_line();
      monitor_->deny_next();
    }
    if ((denied_calls.revents & (POLLHUP | POLLERR)) != 0) monitor_->finish();

    relayed_bytes_ += out_.relay() + errors_.relay();
    stop_if_over_limits();
  }

  unsigned next_signal() const {
    signalfd_siginfo signal{};
    return read(signals_.number(), &signal, sizeof signal) > 0 ? signal.ssi_signo : 0;
  }

  void stop_if_over_limits() {
    if (monitor_->count() >= max_refusals) stop(std::format("{} refused calls", max_refusals));
    if (relayed_bytes_ > static_cast<std::size_t>(jail_.max_output_mb) << 20) {
      stop(std::format("{} MB of output", jail_.max_output_mb));
    }
    if (bytes_written_by(pid_) > static_cast<std::size_t>(jail_.max_written_mb) << 20) {
      stop(std::format("{} MB of files", jail_.max_written_mb));
    }
  }

  void stop(const std::string& limit) {
    if (!std::exchange(is_stopped_, true)) {
      errors_.end_line();
      std::print(stderr, "{}was stopped after {}\n", incident_prefix, limit);
    }
    kill_program();
  }

  /// Kills the program, after which bubblewrap tears down the jail and exits. If we killed
  /// bubblewrap instead, the program could briefly outlive us.
  void kill_program() {
    const long sent = syscall(SYS_pidfd_send_signal, pidfd_.number(), SIGKILL, nullptr, 0);
    if (sent != 0 && errno != ESRCH) kill(pid_, SIGKILL);  // fallback without pidfd support
  }

  const Jail& jail_;
  pid_t pid_ = 0;  // of the program
  Descriptor signals_ = make_signalfd();
  std::optional<ChildProcess> process_;  // bubblewrap
  Descriptor pidfd_;
  Stream out_{STDOUT_FILENO};
  Stream errors_{STDERR_FILENO};
  std::optional<SeccompMonitor> monitor_;
  SteadyClock::time_point deadline_ =
      SteadyClock::now() + std::chrono::seconds(jail_.max_wall_seconds);
  std::size_t relayed_bytes_ = 0;
  bool is_stopped_ = false;
};

}  // namespace

int supervise(const Command& command, const Jail& jail) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // adopt the jail's orphans so that we can reap them

  std::vector<Isolation> attempts = {Isolation::complete, Isolation::shared_proc, Isolation::none};
  if (!jail.best_effort) attempts.assign(max_setup_attempts, Isolation::complete);

  std::string setup_error;
  int silent_attempts = 0;  // failures without a message, as when bubblewrap is killed
  for (const Isolation isolation : attempts) {
    if (setup_error.empty() && ++silent_attempts > max_silent_attempts) break;
    if (!setup_error.empty() && !jail.best_effort) {
      // Retry on EAGAIN, since other submissions might be using all available processes.
      if (!setup_error.contains("temporarily unavailable")) break;
      std::this_thread::sleep_for(setup_retry_interval);
    }

    try {
      Supervisor supervisor(command, jail, isolation);
      if (supervisor.has_started()) {
        if (isolation != Isolation::complete && !jail.quiet) {
          std::print(stderr, "jail: on this machine {} ({})\n", weakness_of(isolation),
                     setup_error);
        }
        return supervisor.wait();
      }
      if (setup_error.empty() || isolation == Isolation::none)
        setup_error = supervisor.startup_error();
    } catch (const std::system_error& problem) {  // bubblewrap is not installed
      if (setup_error.empty()) setup_error = problem.what();
    }
  }

  std::print(stderr, "jail: this machine cannot make a complete jail: {}\n", setup_error);
  return setup_failed_status;
}

}  // namespace octet::jail
