#include "tools/student/play/child.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <ctime>
#include <optional>
#include <system_error>
#include <utility>

#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/diagnostics/stack_trace.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/signal_name.h"
#include "runtime/descriptor.h"

namespace octet::play {
namespace {

constexpr rlim_t max_memory = rlim_t{4} << 30;
// The wall-clock limit is this multiple of the CPU limit, and catches a handler that sleeps.
constexpr unsigned timeout_factor = 10;
constexpr int max_descriptors = 1024;

void set_soft_limit(int resource, rlim_t value) {
  rlimit limit{};
  getrlimit(resource, &limit);
  limit.rlim_cur = std::min(value, limit.rlim_max);
  setrlimit(resource, &limit);
}

/// Sends the text with a zero byte at its end. A failure shows when we wait for the response.
void send_text(const Descriptor& socket, const std::string& text) {
  for (std::string_view rest(text.c_str(), text.size() + 1); !rest.empty();) {
    const ssize_t sent = send(socket.number(), rest.data(), rest.size(), MSG_NOSIGNAL);
    if (sent < 0) return;
    rest.remove_prefix(static_cast<std::size_t>(sent));
  }
}

/// Returns nullopt if the other process has ended.
std::optional<std::string> receive_text(const Descriptor& socket) {
  std::string text;
  std::array<char, 4096> buffer;
  while (!text.ends_with('\0')) {
    const ssize_t size = read(socket.number(), buffer.data(), buffer.size());
    if (size <= 0) return std::nullopt;
    text.append(buffer.data(), static_cast<std::size_t>(size));
  }
  text.pop_back();
  return text;
}

/// A browser's connection would otherwise stay open after the server has closed it.
void close_sockets_except(const Descriptor& kept) {
  for (int number = STDERR_FILENO + 1; number < max_descriptors; ++number) {
    struct stat status = {};
    if (number != kept.number() && fstat(number, &status) == 0 && S_ISSOCK(status.st_mode))
      close(number);
  }
}

[[noreturn]] void run_child(int report, int cpu_seconds, const Child::Work& work,
                            const Death& earlier, const Descriptor& parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  close_sockets_except(parent);
  set_soft_limit(RLIMIT_AS, max_memory);
  set_soft_limit(RLIMIT_CORE, 0);

  grading::watch_this_process(report);
  grading::capture_prints();
  grading::report()->progress.fatal = earlier.handler;

  try {
    while (const std::optional<std::string> request = receive_text(parent)) {
      renew_cpu_limit(cpu_seconds);
      const std::string response = work(*request, earlier);
      alarm(0);  // the player may take her time
      send_text(parent, response);
    }
  } catch (const std::exception& error) {
    grading::report()->uncaught.set(error.what());
  }
  _exit(1);
}

std::string reason_of(int status, const grading::Report& report) {
  if (report.uncaught.length > 0) return std::string(report.uncaught.get());
  if (WIFEXITED(status)) return fmt::format("it calls exit({})", WEXITSTATUS(status));
  const int signal = WTERMSIG(status);
  std::string how = signal == SIGXCPU || signal == SIGALRM
                        ? "it runs for seconds, probably in an endless loop"
                        : "it is killed by " + grading::signal_name(signal);

  for (const auto& frame : grading::stack_trace(report.crashes.entries[0].stack, {""})) {
    if (frame.is_in_stage()) how += "\nin " + to_string(frame);
  }
  return how;
}

}  // namespace

class Child::Process {
 public:
  Process(int cpu_seconds, const Work& work, const Death& earlier) {
    int descriptor = -1;
    report_ = grading::make_report(descriptor);
    const Descriptor owner(descriptor);

    std::array<int, 2> ends{};
    pid_ = socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0 ? fork() : -1;
    if (pid_ < 0) throw std::system_error(errno, std::system_category(), "starting a process");
    socket_ = Descriptor(ends[0]);
    const Descriptor childs_end(ends[1]);
    if (pid_ == 0) run_child(descriptor, cpu_seconds, work, earlier, childs_end);
  }

  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  ~Process() {
    if (pid_ > 0) {
      kill(pid_, SIGKILL);
      waitpid(pid_, nullptr, 0);
    }
    munmap(report_, sizeof(*report_));
  }

  /// Returns nullopt if the process dies.
  std::optional<std::string> ask(const std::string& request) {
    send_text(socket_, request);
    return receive_text(socket_);
  }

  /// Call this once, after ask() has failed.
  Death death() {
    int status = 0;
    waitpid(std::exchange(pid_, -1), &status, 0);
    return {.how = reason_of(status, *report_),
            .printed = report_->prints.text(HandlerPrints::max_bytes),
            .handler = report_->progress.in_handler ? report_->progress.handlers : 0};
  }

 private:
  grading::Report* report_ = nullptr;
  pid_t pid_ = -1;
  Descriptor socket_;
};

Child::Child(int cpu_seconds, Work work) : cpu_seconds_(cpu_seconds), work_(std::move(work)) {}

Child::~Child() = default;

std::string Child::ask(const std::string& request) {
  const std::string text = request.substr(0, request.find('\0'));

  // A process that has answered before has also run other handlers. If it dies, we need a new one
  // to find out which handler of this request is to blame.
  if (process_ != nullptr) {
    if (const auto response = process_->ask(text)) return *response;
  }
  process_ = std::make_unique<Process>(cpu_seconds_, work_, Death());
  if (const auto response = process_->ask(text)) return *response;

  const Death death = std::exchange(process_, nullptr)->death();
  if (death.handler == 0) throw std::runtime_error(death.how);
  Process skipping(cpu_seconds_, work_, death);
  if (const auto response = skipping.ask(text)) return *response;
  throw std::runtime_error(skipping.death().how);
}

std::string in_child(int cpu_seconds, const std::function<std::string(const Death&)>& work) {
  const auto respond = [&](const std::string&, const Death& death) { return work(death); };
  return Child(cpu_seconds, respond).ask("");
}

void renew_cpu_limit(int cpu_seconds) {
  set_soft_limit(RLIMIT_CPU, (std::clock() + CLOCKS_PER_SEC / 2) / CLOCKS_PER_SEC + cpu_seconds);
  alarm(timeout_factor * cpu_seconds);
}

}  // namespace octet::play
