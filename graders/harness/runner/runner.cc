#include "graders/harness/runner/runner.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <list>
#include <system_error>
#include <utility>

#include "graders/harness/runner/progress.h"
#include "graders/harness/runner/supervisor.h"
#include "runtime/descriptor.h"

namespace octet::grading {
namespace {

/// A supervisor process that is running one test, with either a single seed or all of them.
struct Job {
  pid_t supervisor = -1;
  Descriptor outcome;
  std::string received;
  std::size_t test = 0;
  std::uint64_t seed = 0;
};

/// Blocks termination signals so that the main loop can poll for them through a signalfd.
class StopSignals {
 public:
  StopSignals() {
    sigset_t signals;
    sigemptyset(&signals);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, signal);
    sigprocmask(SIG_BLOCK, &signals, &before_);
    descriptor_ = Descriptor(signalfd(-1, &signals, SFD_CLOEXEC));
  }
  ~StopSignals() { sigprocmask(SIG_SETMASK, &before_, nullptr); }
  int descriptor() const { return descriptor_.number(); }
  /// Consumes the signal, so that it is not delivered when signals are unblocked.
  void take() const {
    signalfd_siginfo signal{};
    if (read(descriptor(), &signal, sizeof signal) < 0) return;
  }

 private:
  sigset_t before_{};
  Descriptor descriptor_;
};

[[noreturn]] void supervise(const Descriptor& outcome, pid_t runner,
                            const TestInvocation& invocation, const Limits& limits) noexcept {
  setpgid(0, 0);  // only the runner gets the terminal's signals
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (getppid() != runner) _exit(1);
  _exit(outcome.write_all(encode(run_test(invocation, limits))) ? 0 : 1);
}

using SteadyClock = std::chrono::steady_clock;

constexpr std::chrono::duration<int, std::milli> poll_interval{100};

// We throttle the listener because serializing the results takes longer than most tests.
constexpr std::chrono::seconds listener_interval{2};

SteadyClock::duration time_limit(const GradeOptions& options) {
  constexpr double default_for_each_seed = 60;
  const double minutes = options.time_limit > 0
                             ? options.time_limit
                             : default_for_each_seed * static_cast<double>(options.seeds);
  return std::chrono::duration_cast<SteadyClock::duration>(
      std::chrono::duration<double, std::ratio<60>>(minutes));
}

void remove_traces(const std::string& folder, const std::vector<RegisteredTest>& tests) {
  if (folder.empty()) return;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    const std::string name = file.path().filename();
    const bool is_old = std::ranges::any_of(
        tests, [&](const RegisteredTest& test) { return name.starts_with(test.name() + "."); });
    if (is_old) std::filesystem::remove(file);
  }
}

class Runner {
 public:
  Runner(const std::vector<RegisteredTest>& tests, const GradeOptions& options,
         const Listener& listener)
      : options_(options), listener_(listener) {
    if (options.shows_progress) progress_.emplace(tests);
    for (const RegisteredTest& registered : tests) {
      TestResult& result = results_.emplace_back();
      result.registered = registered;
      result.seed = options.seed;
      result.seeds_left = options.seeds;
      result.outcome.messages = {"the grader was stopped before this test had finished"};
    }

    remove_traces(options.traces, tests);
    notify_listener();
  }

  std::optional<std::vector<TestResult>> run() {
    while (start_more() || !running_.empty()) {
      if (SteadyClock::now() >= listener_due_) notify_listener();
      if (!wait()) {
        stop();
        notify_listener();
        return std::nullopt;
      }
      if (is_time_over()) {
        stop();
        break;
      }
    }
    notify_listener();
    return std::move(results_);
  }

 private:
  bool has_failed(std::size_t test) const {
    return results_[test].seeds_run > 0 && !results_[test].passed();
  }

  /// Fills the available job slots and returns true if more work is waiting. Because seeds are
  /// started in increasing order, we always find the lowest failing seed regardless of timing.
  bool start_more() {
    while (running_.size() < options_.jobs && next_test_ < results_.size()) {
      if (has_failed(next_test_)) {
        end_seeds(results_[next_test_], options_.seeds - next_seed_);
        next_seed_ = options_.seeds;
      } else {
        start(next_test_, options_.seed + next_seed_);
        next_seed_ += seeds_per_process_;
      }

      if (next_seed_ < options_.seeds) continue;
      next_seed_ = 0;
      ++next_test_;
    }
    return next_test_ < results_.size();
  }

  void start(std::size_t test, std::uint64_t seed) try {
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
      supervise(write, runner, invocation_of(results_[test].registered, seed), options_.limits);
    }

    if (progress_) progress_->show(results_[test].registered);
    running_.push_back({supervisor, std::move(read), {}, test, seed});
  } catch (const std::system_error& fault) {
    record(results_[test], seed, no_result(fault.what()));
  }

  TestInvocation invocation_of(const RegisteredTest& test, std::uint64_t seed) const {
    TestInvocation invocation{.test = test.name(),
                              .seed = seed,
                              .seeds = seeds_per_process_,
                              .traces = options_.traces,
                              .keep_passing = options_.keep_passing,
                              .shows_prints = options_.run_one.shows_prints,
                              .verdict_only = options_.run_one.verdict_only,
                              .checks_coverage = options_.run_one.checks_coverage,
                              .shrinks_schedule = options_.run_one.shrinks_schedule,
                              .schedule = options_.run_one.schedule,
                              .worker = options_.run_one.worker,
                              .rules = test.rule_kinds()};

    if (test.test.body == nullptr) invocation.program = options_.program_of(*test.part);
    for (std::string& word : invocation.worker) {
      constexpr std::string_view placeholder = "PART";
      if (word.ends_with(".PART"))
        word.replace(word.size() - placeholder.size(), placeholder.size(), test.part->id);
    }
    invocation.replay = replay_command(options_.stage, options_.solution, invocation);
    return invocation;
  }

  /// Charges the time since the previous call against the limit. We cap the charge because a long
  /// gap means that the process was suspended, for example by Ctrl-Z.
  bool is_time_over() {
    const auto before = std::exchange(last_look_, SteadyClock::now());
    time_left_ -= std::min<SteadyClock::duration>(last_look_ - before, 10 * poll_interval);
    return time_left_ <= SteadyClock::duration::zero();
  }

  /// Polls the supervisors for output. Returns false on a termination signal or a polling error.
  bool wait() {
    std::vector<pollfd> sources{{signals_.descriptor(), POLLIN, 0}};
    for (const Job& each : running_) sources.push_back({each.outcome.number(), POLLIN, 0});
    if (poll(sources.data(), sources.size(), poll_interval.count()) < 0) return errno == EINTR;

    if (sources.front().revents != 0) {
      signals_.take();
      return false;
    }

    auto each = running_.begin();
    for (std::size_t i = 1; i < sources.size(); ++i) {
      const auto here = each++;
      if (sources[i].revents != 0 && !receive(*here)) {
        finish(*here);
        running_.erase(here);
      }
    }
    return true;
  }

  bool receive(Job& from) {
    std::array<char, 64 << 10> buffer;
    const ssize_t count = read(from.outcome.number(), buffer.data(), buffer.size());
    if (count > 0) from.received.append(buffer.data(), static_cast<std::size_t>(count));
    return count > 0;
  }

  void finish(const Job& ended) {
    waitpid(ended.supervisor, nullptr, 0);
    Outcome outcome = decode(ended.received);
    name_unlisted_member(options_.unlisted, outcome);
    record(results_[ended.test], ended.seed, std::move(outcome));
  }

  void record(TestResult& result, std::uint64_t seed, Outcome outcome) {
    const bool first = result.seeds_run == 0;
    result.seeds_run += seeds_per_process_;

    const bool lower_failure = !outcome.passed && (first || result.passed() || seed < result.seed);
    if (lower_failure) result.seed = seed;
    if (first || lower_failure) result.outcome = std::move(outcome);
    end_seeds(result, seeds_per_process_);
  }

  void end_seeds(TestResult& result, std::uint64_t count) {
    result.seeds_left -= count;
    if (result.seeds_left > 0) return;
    if (progress_) progress_->finish(result);
    withdraw_points_after_audits(results_);
    listener_due_ = std::min(listener_due_, SteadyClock::now() + listener_interval);
  }

  void notify_listener() {
    listener_(results_);
    listener_due_ = SteadyClock::time_point::max();
  }

  void stop() {
    for (const Job& each : running_) kill(each.supervisor, SIGTERM);
    for (const Job& each : running_) waitpid(each.supervisor, nullptr, 0);
    running_.clear();
  }

  const GradeOptions& options_;
  const Listener& listener_;
  const std::uint64_t seeds_per_process_ = options_.seeds_in_one_process ? options_.seeds : 1;
  SteadyClock::duration time_left_ = time_limit(options_);
  SteadyClock::time_point last_look_ = SteadyClock::now();
  SteadyClock::time_point listener_due_;
  StopSignals signals_;
  std::optional<Progress> progress_;
  std::vector<TestResult> results_;
  std::list<Job> running_;
  std::size_t next_test_ = 0;
  std::uint64_t next_seed_ = 0;
};

}  // namespace

std::optional<std::vector<TestResult>> run_tests(const std::vector<RegisteredTest>& tests,
                                                 const GradeOptions& options,
                                                 const Listener& listener) {
  return Runner(tests, options, listener).run();
}

}  // namespace octet::grading
