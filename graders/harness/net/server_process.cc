#include "graders/harness/net/server_process.h"

#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"
#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/net/hosted.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "graders/harness/sandbox/process_limit.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "graders/harness/signal_name.h"
#include "runtime/check.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

// Using more CPU time than this without any input indicates a busy loop.
constexpr auto max_idle_cpu = 1s;

// How long the server must sleep before settle() considers it idle. This is shorter than
// IdleWatch's default, which is safe because returning too early can at worst miss a bug.
constexpr auto settle_window = 50ms;

/// We can't trust the server's process to have null-terminated the message.
std::string exit_message(const HostedState& state) {
  return {state.message.data(), strnlen(state.message.data(), state.message.size())};
}

/// While the sanitizer looks up line numbers, the server seems idle. It exits afterward.
bool is_reporting_error(const HostedState& state) {
  return sanitized() && state.has_memory_error;
}

std::string describe_exit(int status, const HostedState& state) {
  if (state.message[0] != '\0') return exit_message(state);
  if (WIFSIGNALED(status)) {
    return fmt::format("it was killed by {}", signal_name(WTERMSIG(status)));
  }
  if (state.finished) return "it has stopped";
  return fmt::format("it called {}({})", state.exited ? "exit" : "_exit", WEXITSTATUS(status));
}

std::string describe(Watchdog::Reason why) {
  switch (why) {
    case Watchdog::Reason::ended:
      return "has ended";
    case Watchdog::Reason::idle:
      return "is idle: every thread sleeps and nothing will wake it";
    case Watchdog::Reason::busy:
      return "is in an endless loop: it used 3 s of CPU time without any progress";
    case Watchdog::Reason::paused:
      return "has stopped itself with SIGSTOP";
    case Watchdog::Reason::stuck:
      return "has made no progress for 30 s";
  }
  return {};
}

}  // namespace

ServerProcess::ServerProcess(StartServer start, Options options)
    : name_(std::move(options.name)), memory_limit_(options.memory_limit) {
  depend_on(Need::sockets);
  this->start(start);

  Watchdog watchdog(*this);
  while (!answered(ready)) watchdog.wait_or_fail(control_, POLLIN, name_ + " did not start");

  if (!sealed_) port_ = state_->port;
  expect_own_port();
  log_step(fmt::format("{} starts", name_));
}

/// Prevents a solution from claiming the port of one of the test's own servers.
void ServerProcess::expect_own_port() {
  for (const TcpSocketInfo& end : tcp_table()) {
    const bool is_named = end.remote_port == 0 && end.local_port == port_;
    if (!is_named || has_socket(pid_, end.inode)) continue;

    if (ended()) return;  // the test will report the exit instead
    fail(fmt::format("{} claims to listen on port {}, but that port belongs to another process",
                     name_, port_));
  }
}

void ServerProcess::start(const StartServer& start) {
  std::array<int, 2> ends = {};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    throw std::system_error(errno, std::generic_category(), "socketpair");
  }
  control_ = ends[0];

  Descriptor memory;
  state_ = make_hosted_state(memory);

  if (sealing != nullptr) {
    sealed_ = sealing->serve_in_worker(*this, ends[1], memory.number(), memory_limit_);
    pid_ = sealed_->pid();
    child_pid_ = sealed_->child_pid();
  } else {
    pid_ = child_pid_ = fork();
    if (pid_ < 0) throw std::system_error(errno, std::generic_category(), "fork");
    if (pid_ == 0) {
      print_as(name_);
      host(start, *state_, ends[1], memory_limit_);
    }
  }

  close(ends[1]);
  if (sealed_) port_ = sealed_->start(start);
}

ServerProcess::~ServerProcess() {
  if (!ended()) {
    if (!is_reporting_error(*state_)) kill(pid_, SIGKILL);
    waitpid(child_pid_, nullptr, 0);
  }
  if (control_ >= 0) close(control_);
}

void ServerProcess::command(char request) {
  if (::send(control_, &request, 1, MSG_NOSIGNAL) != 1) {
    settle();  // fails with the reason if the server has exited
    fail(fmt::format("the test cannot reach {}", name_));
  }
}

bool ServerProcess::answered(char request) {
  char answer = 0;
  const ssize_t size = recv(control_, &answer, 1, MSG_DONTWAIT);
  if (size == 0) close(std::exchange(control_, -1));  // the process is exiting
  return size == 1 && answer == request;
}

void ServerProcess::advance(Clock::duration by) {
  log_step(fmt::format("the clock moves by {} ms",
                       std::chrono::duration<double, std::milli>(by).count()));
  settle();
  state_->clock += by.count();
  sync_clock();
  settle();
}

void ServerProcess::sync_clock() {
  command(grading::sync_clock);
  Watchdog watchdog(*this);
  while (!answered(grading::sync_clock)) {
    watchdog.wait_or_fail(control_, POLLIN, name_ + " did not react when the clock moved");
  }
}

void ServerProcess::stop() {
  log_step(fmt::format("{} is told to stop", name_));
  command(grading::stop);
  if (sealed_) sealed_->stop();

  Watchdog watchdog(*this);
  while (!ended()) {
    const auto reason = watchdog.wait(-1, 0);
    if (!reason || *reason == Watchdog::Reason::ended) continue;
    give_up(*reason, fmt::format("after stop() the event loop of {} still has work to do: an "
                                 "operation was not cancelled",
                                 name_));
  }

  if (!state_->finished) give_up(Watchdog::Reason::ended, fmt::format("{} did not stop", name_));
}

std::optional<std::string> ServerProcess::ended() {
  int status = 0;
  const int wait_if_ending = is_exiting(pid_) ? 0 : WNOHANG;
  if (!status_ && waitpid(child_pid_, &status, wait_if_ending) == child_pid_) {
    status_ = sealed_ ? sealed_->ended(status) : status;
  }

  if (!status_) return std::nullopt;
  if (WIFSIGNALED(*status_) && WTERMSIG(*status_) == SIGKILL && report() != nullptr)
    report()->was_server_killed = true;
  note_unexpected_exit(*status_);
  return describe_exit(*status_, *state_);
}

void ServerProcess::settle() {
  do {
    wait_until_idle();
  } while (sealed_ && sealed_->poll_local());
}

void ServerProcess::expect_idle() {
  wait_until_idle(max_idle_cpu);
}

void ServerProcess::wait_until_idle(std::optional<std::chrono::nanoseconds> max_cpu) {
  Watchdog watchdog(*this, settle_window);
  const auto cpu = cpu_time_of(pid_);
  while (!watchdog.server_is_mostly_asleep()) {
    const auto reason = watchdog.wait(-1, 0);
    if (reason == Watchdog::Reason::idle) return;
    if (reason) give_up(*reason, fmt::format("{} did not become idle", name_));
    if (max_cpu && cpu_time_of(pid_) - cpu > *max_cpu) {
      fail_as(FailureKind::cost,
              fmt::format("{} keeps the CPU busy although nothing happens: a loop polls instead "
                          "of waiting",
                          name_));
    }
  }
}

void ServerProcess::pause() {
  is_paused_ = true;
  kill(pid_, SIGSTOP);
  const auto running = [](const ThreadState& thread) { return thread.state != 'T'; };
  while (std::ranges::any_of(threads_of(pid_), running) && !ended()) continue;
}

void ServerProcess::cause_spurious_wakeups() {
  log_step("the system may now tell " + name_ +
           " that a socket is readable although it has no data" + cite("1a.6").text());
  constexpr int wakeup_count = 10;
  state_->spurious_wakeups = wakeup_count;
}

void ServerProcess::resume() {
  kill(pid_, SIGCONT);
  is_paused_ = false;
}

bool ServerProcess::has_paused_itself() const {
  return !is_paused_ && is_paused(pid_);
}

void ServerProcess::limit_descriptors(std::optional<std::size_t> more) {
  rlimit limit = {};
  getrlimit(RLIMIT_NOFILE, &limit);
  if (more) {
    // RLIMIT_NOFILE bounds the highest descriptor number, so we have to count the gaps below it.
    const std::vector<int> open = descriptors_of(pid_);
    std::size_t free = 0;
    int next = 0;
    while (free < *more || std::binary_search(open.begin(), open.end(), next)) {
      if (!std::binary_search(open.begin(), open.end(), next)) ++free;
      ++next;
    }
    limit.rlim_cur = static_cast<rlim_t>(next);
  }

  limit_process(pid_, RLIMIT_NOFILE, limit);
}

std::size_t ServerProcess::open_descriptors() const {
  return descriptors_of(pid_).size();
}

std::size_t ServerProcess::memory() {
  sync_clock();
  return memory_.used_by(pid_);
}

std::size_t ServerProcess::peak_memory() const {
  return memory_.peak_used_by(pid_);
}

std::size_t ServerProcess::largest_allocation() {
  sync_clock();
  return state_->largest_allocation;
}

std::int64_t ServerProcess::live_allocations() {
  sync_clock();
  return state_->live_allocations;
}

void ServerProcess::give_up(Watchdog::Reason why, const std::string& what) {
  if (state_->not_written) throw NotWritten(exit_message(*state_));
  if (is_reporting_error(*state_))
    fail_as(FailureKind::crash, fmt::format("{}; the sanitizer stopped {}", what, name_));
  if (why == Watchdog::Reason::ended)
    fail_as(FailureKind::crash, fmt::format("{}: {}", what, *ended()));

  const std::string message = fmt::format("{}; {} {}", what, name_, describe(why));
  if (why == Watchdog::Reason::paused) fail_as(FailureKind::crash, message);
  if (why == Watchdog::Reason::stuck) depend_on(Need::speed);
  fail_as(FailureKind::progress, message);
}

}  // namespace octet::grading
