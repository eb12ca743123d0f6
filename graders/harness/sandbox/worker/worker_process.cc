#include "graders/harness/sandbox/worker/worker_process.h"

#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"
#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/machine/disturbance.h"
#include "graders/harness/sandbox/sandbox.h"
#include "graders/harness/sandbox/test_process.h"

namespace octet::sealed {
namespace {

using grading::Report;

constexpr std::chrono::milliseconds liveness_poll_interval{20};

/// Reset after a fork, so that the child will start a separate worker.
WorkerProcess* current_worker = nullptr;

bool is_test_process() {
  return grading::report() != nullptr && grading::report()->test_process == getpid();
}

void limit_cpu_time() {
  rlimit limit{};
  getrlimit(RLIMIT_CPU, &limit);
  if (limit.rlim_cur == RLIM_INFINITY) return;  // there is no limit, for example in a debugger
  limit.rlim_cur /= grading::judge_cpu_factor;
  limit.rlim_max = limit.rlim_cur + 1;
  setrlimit(RLIMIT_CPU, &limit);
}

cpu_set_t allowed_cpus() {
  cpu_set_t all;
  sched_getaffinity(0, sizeof all, &all);
  return all;
}

/// Copies the descriptors to the numbers that the new program expects, and closes all others.
void assign_descriptors(std::vector<int>& descriptors) {
  const int end = channel_descriptor + static_cast<int>(descriptors.size());
  // First copy each descriptor above the target range, so that dup2() can't overwrite one we need.
  for (int& each : descriptors) each = fcntl(each, F_DUPFD, end);
  int next = channel_descriptor;
  for (const int each : descriptors) dup2(each, next++);
  grading::close_from(end);
}

}  // namespace

pid_t start_worker(const std::vector<std::string>& command, std::vector<int> descriptors) {
  std::vector<char*> arguments;
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);

  const pid_t judge = getpid();
  const pid_t child = fork();
  if (child < 0) throw std::system_error(errno, std::generic_category(), "fork");
  if (child > 0) return child;

  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != judge) _exit(127);

  assign_descriptors(descriptors);
  limit_cpu_time();
  personality(ADDR_NO_RANDOMIZE);  // the judge itself still uses ASLR
  execvp(arguments.front(), arguments.data());
  _exit(127);
}

WorkerProcess& WorkerProcess::current() {
  if (current_worker == nullptr) {
    current_worker = new WorkerProcess(grading::current_invocation().worker);
    pthread_atfork(nullptr, nullptr, [] { current_worker = nullptr; });
  }
  return *current_worker;
}

std::string WorkerProcess::stop_current() {
  if (current_worker == nullptr) return {};
  WorkerProcess& worker = *current_worker;
  worker.exchange_or_exit({});  // an empty frame closes the session
  worker.stop();

  constexpr std::size_t max_length = 100;
  return worker.answer_.substr(0, max_length);
}

void WorkerProcess::stop() {
  current_worker = nullptr;
  import_disturbance();
  if (status_) return;
  kill(pid_, is_wrapped_ ? SIGTERM : SIGKILL);  // a jail kills its contents before exiting
  waitpid(pid_, nullptr, 0);
}

WorkerProcess::Override::Override(WorkerProcess& worker)
    : before_(std::exchange(current_worker, &worker)) {}

WorkerProcess::Override::~Override() {
  current_worker = before_;
}

WorkerProcess::WorkerProcess(const std::vector<std::string>& command) : WorkerProcess(command, {}) {
  is_watched_ = is_test_process();
  if (is_watched_) grading::report()->worker = pid_;
  wait_until_ready();
}

WorkerProcess::WorkerProcess(const std::vector<std::string>& command,
                             const std::vector<int>& more_descriptors)
    : memory_(Channel::make()),
      channel_(memory_.number(), Channel::Side::judge),
      worker_report_(grading::make_report(report_descriptor_)),
      is_wrapped_(command.size() > 1) {
  std::vector<int> descriptors{memory_.number(), report_descriptor_};
  descriptors.insert(descriptors.end(), more_descriptors.begin(), more_descriptors.end());

  pid_ = start_worker(command, descriptors);
  close(report_descriptor_);
  memory_.close();
  solution_pid_ = pid_;
}

void WorkerProcess::wait_until_ready() {
  wait_or_exit();
  is_ready_ = true;
  find_process();
}

bool WorkerProcess::has_ended() {
  int status = 0;
  if (!status_ && waitpid(pid_, &status, WNOHANG) == pid_) status_ = status;
  return status_.has_value();
}

void WorkerProcess::find_process() {
  pid_t next = is_wrapped_ ? grading::first_child(pid_) : 0;
  for (; next != 0; next = grading::first_child(next)) solution_pid_ = next;
  if (is_watched_) grading::report()->worker = solution_pid_;
}

/// Pins the judge and the worker to one CPU, where switching between the two is several times
/// faster and costs no parallelism because they strictly alternate. We periodically unpin them to
/// let the kernel rebalance.
void WorkerProcess::share_a_cpu() {
  constexpr std::uint32_t repin_interval = 4096;
  constexpr std::uint32_t pin_after = 8;
  const std::uint32_t now = exchanges_++ % repin_interval;
  if (now != 0 && now != pin_after) return;

  static const cpu_set_t all = allowed_cpus();
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(sched_getcpu(), &one);
  for (const pid_t process : {getpid(), solution_pid_}) {
    // Ignore a failure, which just costs speed.
    sched_setaffinity(process, sizeof one, now == pin_after ? &one : &all);
  }
}

std::string_view WorkerProcess::call(std::string_view request) {
  if (interceptor) return std::exchange(interceptor, nullptr)(request);
  exchange_or_exit(request);
  return answer_;
}

void WorkerProcess::exchange_or_exit(std::string_view frame) {
  share_a_cpu();
  channel_.send(frame);
  wait_or_exit();
}

void WorkerProcess::wait_or_exit() {
  if (is_watched_) grading::report()->is_worker_running = true;
  while (!channel_.receive(answer_, liveness_poll_interval)) {
    if (has_ended()) propagate_exit();
    if (grading::is_paused(solution_pid_)) propagate_stop();
  }
  if (is_watched_) grading::report()->is_worker_running = false;
  grading::import_prints(prints());
}

void WorkerProcess::import_disturbance() const {
  if (worker_report_->may_be_disturbed) grading::note_disturbance();
}

int WorkerProcess::import_exit_status(int status) {
  import_disturbance();
  if (Report* const ours = grading::report()) {
    ours->has_worker_ended = true;
    ours->uncaught.set(std::string(worker_report_->uncaught.get()));
    if (worker_report_->has_failed_to_allocate) ours->has_failed_to_allocate = true;
    ours->worker_crash = worker_report_->crashes.entries.front().stack;
  }

  // Like a shell, a wrapper reports a fatal signal as 128 plus the signal number.
  constexpr int signal_base = 128;
  const bool is_signal = is_wrapped_ && WIFEXITED(status) && WEXITSTATUS(status) > signal_base;
  return is_signal ? WEXITSTATUS(status) - signal_base : status;
}

void WorkerProcess::propagate_exit() {
  if (!is_ready_) grading::note_disturbance();
  grading::import_prints(prints());
  const int status = import_exit_status(*status_);
  if (WIFSIGNALED(status)) raise(WTERMSIG(status));
  _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 1);
}

/// Mirrors the worker's SIGSTOP in this process, and resumes the worker when we are resumed.
void WorkerProcess::propagate_stop() {
  raise(SIGSTOP);
  kill(solution_pid_, SIGCONT);
}

}  // namespace octet::sealed
