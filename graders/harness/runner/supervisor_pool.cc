#include "graders/harness/runner/supervisor_pool.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>
#include <vector>

#include "graders/harness/runner/supervisor.h"

namespace octet::grading {
namespace {

[[noreturn]] void supervise(const Descriptor& outcome, pid_t runner,
                            const TestInvocation& invocation, const Limits& limits) noexcept {
  setpgid(0, 0);  // only the runner gets the terminal's signals
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (getppid() != runner) _exit(1);
  _exit(outcome.write_all(encode(run_test(invocation, limits))) ? 0 : 1);
}

/// Consumes the signal, so that it is not delivered when signals are unblocked.
void take_signal(const Descriptor& signals) {
  signalfd_siginfo signal{};
  if (read(signals.number(), &signal, sizeof signal) < 0) return;
}

}  // namespace

SupervisorPool::SupervisorPool() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, &blocked_before_);
  signals_ = Descriptor(signalfd(-1, &signals, SFD_CLOEXEC));
}

SupervisorPool::~SupervisorPool() {
  for (const Job& job : jobs_) kill(job.supervisor, SIGTERM);
  for (Job& job : jobs_) {
    job.outcome.close();  // a supervisor may be blocked in writing to it
    waitpid(job.supervisor, nullptr, 0);
  }
  sigprocmask(SIG_SETMASK, &blocked_before_, nullptr);
}

void SupervisorPool::start(const TestInvocation& invocation, const Limits& limits,
                           const OnOutcome& on_outcome) try {
  std::array<int, 2> ends;
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "pipe");
  }
  Descriptor read(ends[0]);
  const Descriptor write(ends[1]);

  const pid_t runner = getpid();
  const pid_t supervisor = fork();
  if (supervisor < 0) throw std::system_error(errno, std::generic_category(), "fork");
  if (supervisor == 0) {
    read.close();
    for (Job& other : jobs_) other.outcome.close();
    supervise(write, runner, invocation, limits);
  }

  jobs_.push_back({supervisor, std::move(read), on_outcome});
} catch (const std::system_error& fault) {
  on_outcome(no_result(fault.what()));
}

bool SupervisorPool::wait() {
  std::vector<pollfd> sources{{signals_.number(), POLLIN, 0}};
  for (const Job& job : jobs_) sources.push_back({job.outcome.number(), POLLIN, 0});
  if (poll(sources.data(), sources.size(), poll_interval.count()) < 0) return errno == EINTR;

  if (sources.front().revents != 0) {
    take_signal(signals_);
    return false;
  }

  auto next = jobs_.begin();
  for (std::size_t i = 1; i < sources.size(); ++i) {
    const auto job = next++;
    if (sources[i].revents == 0 || job->receive()) continue;

    waitpid(job->supervisor, nullptr, 0);
    const Job ended = std::move(*job);
    jobs_.erase(job);
    ended.on_outcome(decode(ended.received));
  }
  return true;
}

bool SupervisorPool::Job::receive() {
  std::array<char, 64 << 10> buffer;
  const ssize_t count = read(outcome.number(), buffer.data(), buffer.size());
  if (count > 0) received.append(buffer.data(), static_cast<std::size_t>(count));
  return count > 0;
}

}  // namespace octet::grading
