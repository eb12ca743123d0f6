// A crash may have corrupted the heap, so the signal handlers in this file don't allocate memory.
#include "runtime/process/crash_report.h"

#include <execinfo.h>
#include <fcntl.h>
#include <link.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <typeinfo>
#include <utility>

#include "runtime/check.h"
#include "runtime/process/throw_hook.h"

namespace octet {
namespace {

constexpr std::size_t max_frames = 48;

struct Stack {
  std::array<void*, max_frames> frames{};
  std::size_t depth = 0;

  auto operator<=>(const Stack&) const = default;
};

/// We save the stack at each throw, because it is gone by the time that the exception is caught.
struct Throw {
  const void* object = nullptr;
  const std::type_info* type = nullptr;
  Stack stack;
};

/// Recent exceptions, newest first. We keep several because code can throw and catch other
/// exceptions while the first is still propagating.
thread_local std::array<Throw, 8> recent_throws;

bool is_reporting = false;
std::uintptr_t load_address = 0;

// These are set if std::terminate() caused the crash.
std::array<char, 256> exception_text{};
std::optional<Stack> exception_stack;

Stack current_stack() {
  Stack stack;
  stack.depth = static_cast<std::size_t>(backtrace(stack.frames.data(), max_frames));
  return stack;
}

void note_throw(void* object, const std::type_info& type) {
  std::shift_right(recent_throws.begin(), recent_throws.end(), 1);
  recent_throws.front() = {.object = object, .type = &type, .stack = current_stack()};
}

std::optional<Stack> stack_of(const std::exception& error) {
  const void* const object = dynamic_cast<const void*>(&error);
  for (const Throw& recent : recent_throws) {
    if (recent.object == object && *recent.type == typeid(error)) return recent.stack;
  }
  return std::nullopt;
}

/// Starts addr2line on a call stack, and returns the pipe with its output, or -1.
int start_addr2line(const Stack& stack) {
  const auto& [frames, depth] = stack;
  std::array<char, 32> program{};
  std::snprintf(program.data(), program.size(), "/proc/%d/exe", getpid());
  std::array<const char*, max_frames + 4> command = {"addr2line", "-ie", program.data()};
  std::array<std::array<char, 24>, max_frames> addresses{};
  for (std::size_t i = 0; i < depth; ++i) {
    // Subtract 1, because a return address points just past the call, possibly into the next line.
    const std::uintptr_t address = reinterpret_cast<std::uintptr_t>(frames[i]) - 1 - load_address;
    std::snprintf(addresses[i].data(), addresses[i].size(), "%zx", std::size_t{address});
    command[3 + i] = addresses[i].data();
  }

  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return -1;
  if (fork() == 0) {
    dup2(ends[1], STDOUT_FILENO);
    close(STDERR_FILENO);
    execvp(command[0], const_cast<char* const*>(command.data()));
    _exit(1);
  }
  close(ends[1]);
  return ends[0];
}

/// Returns a location such as "stage4-raft/starter/election/raft.cc:12", or an empty string.
std::string_view innermost_frame_of_solution(const Stack& stack) {
  static std::array<char, 64 << 10> output;
  const int pipe = start_addr2line(stack);
  std::size_t size = 0;
  for (ssize_t count = 0; (count = read(pipe, output.data() + size, output.size() - size)) > 0;) {
    size += static_cast<std::size_t>(count);
  }
  close(pipe);

  for (std::string_view rest(output.data(), size); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));

    const std::size_t stage = line.rfind("/stage");
    if (stage == line.npos) continue;

    // The line number is "?" if the optimizer has merged several, and a remark can follow it.
    const std::size_t end = std::min(line.find(' ', stage), line.find(":?", stage));
    const std::string_view place = line.substr(0, end).substr(stage + 1);
    if (stage_in_report(place)) return place;
  }
  return {};
}

const char* describe_signal(int signal) {
  if (exception_text.front() != '\0') return exception_text.data();
  if (signal == SIGVTALRM) return "is stuck in a loop";
  if (signal == SIGSEGV) return "crashed with a segmentation fault";
  return signal == SIGABRT ? "aborted" : "crashed";
}

void on_fatal_signal(int signal) {
  const Stack stack = exception_stack ? *exception_stack : current_stack();
  const std::string_view place = innermost_frame_of_solution(stack);

  std::array<char, 512> line{};
  std::snprintf(line.data(), line.size(), "%s%s%.*s\n", describe_signal(signal),
                place.empty() ? "" : " at ", static_cast<int>(place.size()), place.data());
  std::fputs(line.data(), stderr);

  // Process 1 of a container is immune to the signals that it sends to itself.
  constexpr int status_before_signals = 128;  // as in a shell
  if (getpid() == 1) _exit(status_before_signals + signal);

  raise(signal);  // terminates the process, since SA_RESETHAND removed this handler
}

[[noreturn]] void on_terminate() {
  try {
    if (std::current_exception()) throw;
  } catch (const NotWritten& unwritten) {
    std::fprintf(stderr, "%s\n", unwritten.what());
    _exit(1);
  } catch (const std::exception& error) {
    std::snprintf(exception_text.data(), exception_text.size(), "threw \"%.200s\"", error.what());
    exception_stack = stack_of(error);
  } catch (...) {
    std::snprintf(exception_text.data(), exception_text.size(), "threw an exception");
  }
  std::abort();
}

int note_load_address(dl_phdr_info* program, std::size_t, void*) {
  load_address = program->dlpi_addr;
  return 1;  // the program itself comes first, and we skip its libraries
}

}  // namespace

void report_crashes() {
  dl_iterate_phdr(note_load_address, nullptr);

  // The first call loads a library, which would be unsafe in a signal handler.
  void* frame = nullptr;
  backtrace(&frame, 1);
  if (!std::exchange(is_reporting, true)) add_throw_listener(note_throw);

  // With a stack of its own, the handler can run even after a stack overflow.
  alignas(std::max_align_t) static std::array<char, 128 << 10> memory;
  const stack_t stack{.ss_sp = memory.data(), .ss_flags = 0, .ss_size = memory.size()};
  sigaltstack(&stack, nullptr);

  struct sigaction action{};
  action.sa_handler = on_fatal_signal;
  action.sa_flags = SA_ONSTACK | static_cast<int>(SA_RESETHAND);
  for (const int signal : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP, SIGVTALRM}) {
    sigaction(signal, &action, nullptr);
  }
  std::set_terminate(on_terminate);
}

void limit_processor_time(std::chrono::seconds limit) {
  const itimerval timer{.it_interval = {}, .it_value = {.tv_sec = limit.count(), .tv_usec = 0}};
  setitimer(ITIMER_VIRTUAL, &timer, nullptr);
}

std::optional<std::string> report_of(const std::exception& error) {
  if (dynamic_cast<const NotWritten*>(&error) != nullptr) return error.what();
  const std::optional<Stack> stack = stack_of(error);
  if (!stack) return std::nullopt;

  // A server can catch the same exception for every request, and addr2line is slow.
  static std::map<Stack, std::string> places;
  const auto [place, is_new] = places.try_emplace(*stack);
  if (is_new) place->second = innermost_frame_of_solution(*stack);

  if (place->second.empty()) return std::nullopt;
  return "threw \"" + std::string(error.what()) + "\" at " + place->second;
}

/// Looks for a path such as "stage4-raft/starter/". We use the last match, because the report
/// begins with the exception's message, which could contain a path too.
std::optional<int> stage_in_report(std::string_view report) {
  constexpr std::string_view prefix = "stage";
  for (std::size_t start = 0; (start = report.rfind(prefix)) != report.npos;) {
    const std::string_view path = report.substr(start + prefix.size());
    const std::string_view inside = path.substr(std::min(path.find('/'), path.size()));
    const bool is_solution = inside.starts_with("/starter/") || inside.starts_with("/reference/");
    if (is_solution && std::isdigit(path.front()) != 0) return path.front() - '0';
    report = report.substr(0, start);
  }
  return std::nullopt;
}

}  // namespace octet
