// The heap might be corrupt by the time that a handler runs, so this file doesn't allocate memory.
#include "runtime/process/crash_report.h"

#include <execinfo.h>
#include <fcntl.h>
#include <link.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <string_view>

#include "runtime/check.h"

namespace octet {
namespace {

constexpr std::size_t max_frames = 48;

std::uintptr_t load_address = 0;
std::array<char, 256> exception_text{};  // set if std::terminate() caused the crash

/// Starts addr2line on the current call stack, and returns the pipe with its output, or -1.
int start_addr2line() {
  std::array<void*, max_frames> frames{};
  const auto depth = static_cast<std::size_t>(backtrace(frames.data(), max_frames));

  std::array<char, 32> program{};
  std::snprintf(program.data(), program.size(), "/proc/%d/exe", getpid());
  std::array<const char*, max_frames + 4> command = {"addr2line", "-ie", program.data()};
  std::array<std::array<char, 24>, max_frames> addresses{};
  for (std::size_t i = 0; i < depth; ++i) {
    // A return address points past the call, which might be on the next line.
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
std::string_view innermost_frame_of_solution() {
  static std::array<char, 64 << 10> output;
  const int pipe = start_addr2line();
  std::size_t size = 0;
  for (ssize_t count = 0; (count = read(pipe, output.data() + size, output.size() - size)) > 0;) {
    size += static_cast<std::size_t>(count);
  }

  for (std::string_view rest(output.data(), size); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));

    const std::size_t stage = line.rfind("/stage");
    if (stage == line.npos) continue;

    // The line number is "?" if the optimizer has merged several, and a remark can follow it.
    const std::size_t end = std::min(line.find(' ', stage), line.find(":?", stage));
    const std::string_view place = line.substr(0, end).substr(stage + 1);
    if (place.find("/starter/") != place.npos || place.find("/reference/") != place.npos) {
      return place;
    }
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
  const std::string_view place = innermost_frame_of_solution();
  std::array<char, 512> line{};
  std::snprintf(line.data(), line.size(), "%s%s%.*s\n", describe_signal(signal),
                place.empty() ? "" : " at ", static_cast<int>(place.size()), place.data());
  std::fputs(line.data(), stderr);

  raise(signal);  // SA_RESETHAND has restored the default action
}

/// Since nothing has caught the exception, the stack still shows where it was thrown.
[[noreturn]] void on_terminate() {
  try {
    if (std::current_exception()) throw;
  } catch (const NotWritten& unwritten) {
    std::fprintf(stderr, "%s\n", unwritten.what());
    _exit(1);
  } catch (const std::exception& error) {
    std::snprintf(exception_text.data(), exception_text.size(), "threw \"%.200s\"", error.what());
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

  // With a stack of its own, the handler can run even after a stack overflow.
  static std::array<char, 128 << 10> memory;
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

}  // namespace octet
