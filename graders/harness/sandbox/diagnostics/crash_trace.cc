#include "graders/harness/sandbox/diagnostics/crash_trace.h"

#include <execinfo.h>
#include <fmt/format.h>
#include <signal.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <span>

#include "graders/harness/sandbox/sanitizers.h"

namespace octet::grading {
namespace {

struct Position {
  std::uintptr_t instruction = 0;
  std::uintptr_t caller = 0;  // the caller, if a null function pointer was called
};

Position position_of([[maybe_unused]] const void* context) {
#if defined(__x86_64__)
  const auto& registers = static_cast<const ucontext_t*>(context)->uc_mcontext.gregs;
  const auto instruction = static_cast<std::uintptr_t>(registers[REG_RIP]);
  if (instruction != 0) return {instruction, 0};
  return {0, *reinterpret_cast<const std::uintptr_t*>(registers[REG_RSP])};
#elif defined(__aarch64__)
  const auto& machine = static_cast<const ucontext_t*>(context)->uc_mcontext;
  return {machine.pc, machine.pc == 0 ? machine.regs[30] : 0};
#else
  return {};
#endif
}

void note_crash(int signal, siginfo_t*, void* context) {
  Report::Crash& crash = report()->crashes.add();
  crash.process = getpid();
  crash.signal = signal;

  const Position position = position_of(context);
  int depth = 0;
  if (position.caller != 0)
    crash.addresses[static_cast<std::size_t>(depth++)] = position.caller - 1;

  std::array<void*, 62> frames;
  const int count = backtrace(frames.data(), static_cast<int>(frames.size()));
  for (int i = 0; i < count; ++i) {
    const auto address = reinterpret_cast<std::uintptr_t>(frames[static_cast<std::size_t>(i)]);
    // Return addresses point past the call, so we step back in every frame but the faulting one.
    const std::uintptr_t back = address == position.instruction ? 0 : 1;
    crash.addresses[static_cast<std::size_t>(depth++)] = address - back;
  }

  crash.depth = depth;
  raise(signal);  // SA_RESETHAND has restored the default action
}

void handle(int signal) {
  struct sigaction action{};
  action.sa_sigaction = &note_crash;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | static_cast<int>(SA_RESETHAND);
  sigaction(signal, &action, nullptr);
}

/// Gives signal handlers their own stack, so that they can run even after a stack overflow.
void install_alternate_stack() {
  alignas(std::max_align_t) static std::array<char, 128 << 10> memory;
  stack_t stack{};
  stack.ss_sp = memory.data();
  stack.ss_size = memory.size();
  sigaltstack(&stack, nullptr);
}

std::string output_of(const std::string& command) {
  const std::unique_ptr<FILE, int (*)(FILE*)> pipe(popen(command.c_str(), "r"), &pclose);
  std::string output;
  std::array<char, 4096> buffer;
  constexpr std::size_t max = 1'000'000;
  while (pipe && output.size() < max && std::fgets(buffer.data(), buffer.size(), pipe.get())) {
    output += buffer.data();
  }
  return output;
}

std::string for_shell(const std::string& word) {
  std::string text = "'";
  for (const char each : word) text += each == '\'' ? "'\\''" : std::string(1, each);
  return text + "'";
}

/// Since a worker's binary is untrusted, we run addr2line in the same jail. The binary is passed as
/// a descriptor because the jail's user might not be able to reach the path.
std::string addr2line_command(const std::vector<std::string>& command) {
  if (command.back().empty()) return fmt::format("addr2line -Cfip -e /proc/{}/exe", getpid());
  std::string text = "env -u TMPDIR";  // otherwise the jail would get access to TMPDIR
  for (const std::string& word : std::span(command).first(command.size() - 1)) {
    text += " " + for_shell(word);
  }
  return text + " addr2line -Cfip -e /proc/self/fd/3 3<" + for_shell(command.back());
}

/// Whether a source location is in harness code, which would clutter every stack trace.
bool is_harness(std::string_view location) {
  constexpr std::array<std::string_view, 15> locations{"graders/harness/sandbox/",
                                                       "graders/harness/runner/",
                                                       "graders/harness/graded_test.cc",
                                                       "graders/harness/sealed/",
                                                       "graders/harness/world/guard.cc",
                                                       "graders/harness/world/report_",
                                                       "graders/harness/world/model_check.",
                                                       "graders/harness/world/simulate.",
                                                       "runtime/check.cc",
                                                       "runtime/codec/",
                                                       "runtime/minimize/",
                                                       "runtime/model_checker/",
                                                       "runtime/sim/",
                                                       "runtime/type_erasure/",
                                                       "runtime/support/undefined_behavior.cc"};
  return std::any_of(locations.begin(), locations.end(),
                     [&](std::string_view prefix) { return location.starts_with(prefix); });
}

/// Whether a demangled name, such as "void std::sort<int*>(int*, int*)", belongs to the standard
/// library. Merely returning or taking one of its types doesn't count.
bool is_of_standard_library(std::string_view function) {
  std::string name;  // the last word before the parameters, without template arguments
  int depth = 0;
  for (const char each : function) {
    if (each == '<') ++depth;
    if (depth == 0 && each == '(') break;
    if (depth == 0) name = each == ' ' ? "" : name + each;
    if (each == '>' && depth > 0) --depth;
  }
  return name.starts_with("std::") || name.starts_with("__gnu_cxx::");
}

/// Makes "f() at /tree/stage1-sockets/starter/f.cc:12" relative to the tree, or returns "" to hide
/// the frame.
std::string project_frame(std::string_view line) {
  constexpr std::string_view inlined = " (inlined by) ";
  if (line.starts_with(inlined)) line.remove_prefix(inlined.size());
  const std::size_t at = line.rfind(" at ");
  if (at == std::string_view::npos) return {};

  std::string_view location = line.substr(at + 4);
  location = location.substr(0, location.find(" (discriminator"));
  const std::string path = std::filesystem::path(location).lexically_normal().string();
  const std::string root = std::string(OCTET_SOURCE_DIR) + "/";

  const std::string_view function = line.substr(0, at);
  if (!path.starts_with(root) || function == "main" || function.ends_with("_Test::TestBody()")) {
    return {};
  }
  // Hide check_failed() by name, since addr2line can report the wrong file for it in a unity build.
  if (function.starts_with("octet::check_failed(")) return {};
  // If the library has inlined a student's function, addr2line can pair its name with her file.
  if (is_of_standard_library(function)) return {};

  const std::string_view in_tree = std::string_view(path).substr(root.size());
  return is_harness(in_tree) ? std::string() : fmt::format("{} at {}", function, in_tree);
}

}  // namespace

void install_crash_handlers() {
  std::array<void*, 1> frame;
  // Call backtrace() once now, because the first call loads a library, which is unsafe in a signal
  // handler.
  backtrace(frame.data(), 1);

  install_alternate_stack();
  for (const int signal : {SIGABRT, SIGXCPU, SIGQUIT, SIGSYS}) handle(signal);
  if (sanitized()) return;
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP}) handle(signal);
}

std::vector<std::string> symbolize(const Report::Crash& crash, std::uintptr_t load_address,
                                   const std::vector<std::string>& started_by) {
  // The solution could have written this record, so we can't trust the depth.
  const auto max = static_cast<int>(crash.addresses.size());
  const auto depth = static_cast<std::size_t>(std::clamp(crash.depth, 0, max));
  if (depth == 0) return {};

  std::string command = addr2line_command(started_by);
  for (std::size_t i = 0; i < depth; ++i) {
    command += fmt::format(" {:#x}", crash.addresses[i] - load_address);
  }
  std::string output = output_of(command + " 2>/dev/null");

  std::vector<std::string> frames;
  constexpr std::size_t max_frames = 100;  // a function can be inlined any number of times
  for (std::size_t begin = 0; begin < output.size() && frames.size() < max_frames;) {
    const std::size_t end = std::min(output.find('\n', begin), output.size());
    std::string frame = project_frame(std::string_view(output).substr(begin, end - begin));
    const bool repeated = !frames.empty() && frames.back() == frame;
    if (!frame.empty() && !repeated) frames.push_back(std::move(frame));
    begin = end + 1;
  }
  return frames;
}

std::string signal_name(int signal) {
  const char* const name = sigabbrev_np(signal);
  const char* const description = sigdescr_np(signal);
  if (!name || !description) return fmt::format("signal {}", signal);

  std::string what = description;
  if (what.size() > 1 && std::islower(static_cast<unsigned char>(what[1]))) {
    what[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(what[0])));
  }
  return fmt::format("SIG{} ({})", name, what);
}

}  // namespace octet::grading
