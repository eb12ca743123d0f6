#include "runtime/crash/reporter.h"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <typeinfo>
#include <utility>

#include "runtime/check.h"
#include "runtime/crash/channel.h"
#include "runtime/crash/symbolizer.h"
#include "runtime/crash/throw_hook.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/missing_code.h"

namespace octet {
namespace {

/// We save the stack at each throw, because it is gone by the time that the exception is caught.
struct Throw {
  const void* object = nullptr;
  const std::type_info* type = nullptr;
  CallStack stack;
};

/// Recent exceptions, newest first. We keep several because code can throw and catch other
/// exceptions while the first is still propagating.
thread_local std::array<Throw, 8> recent_throws;

bool is_reporting = false;
int channel = -1;

void note_throw(void* object, const std::type_info& type) {
  std::shift_right(recent_throws.begin(), recent_throws.end(), 1);
  recent_throws.front() = {.object = object, .type = &type, .stack = current_call_stack()};
}

std::optional<CallStack> stack_of(const std::exception& error) {
  const void* const object = dynamic_cast<const void*>(&error);
  for (const Throw& recent : recent_throws) {
    if (recent.object == object && *recent.type == typeid(error)) return recent.stack;
  }
  return std::nullopt;
}

/// Returns a crash at the innermost frame that belongs to a solution, if there is one.
Crash crash_at(const CallStack& stack, Crash::Kind kind) {
  static Symbolizer symbolizer;
  symbolizer.resolve(stack);

  Crash crash{.kind = kind};
  while (const std::optional<Symbolizer::Frame> frame = symbolizer.next()) {
    if (crash.locate(frame->path, frame->line)) break;
  }
  return crash;
}

/// NotWritten knows its own location, which spares us from running addr2line.
Crash crash_of_unwritten(const NotWritten& unwritten) {
  const std::string location = missing_code_in(unwritten.what());
  const std::size_t colon = location.rfind(':');

  Crash crash{.kind = Crash::Kind::unwritten_code};
  crash.locate(location.substr(0, colon), std::atoi(location.substr(colon + 1).c_str()));
  return crash;
}

Crash with_message(Crash crash, const std::exception& error) {
  std::snprintf(crash.message.data(), crash.message.size(), "%s", error.what());
  return crash;
}

void send_to_parent(const Crash& crash) {
  // A failure leaves the parent with just our exit status.
  [[maybe_unused]] const ssize_t written = write(channel, &crash, sizeof(crash));
}

void report_fatal(const Crash& crash) {
  send_to_parent(crash);

  std::array<char, sizeof(crash.sentence()) + 1> line{};
  std::snprintf(line.data(), line.size(), "%s\n", crash.sentence().data());
  std::fputs(line.data(), stderr);
}

Crash::Kind kind_of(int signal) {
  if (signal == SIGVTALRM) return Crash::Kind::endless_loop;
  if (signal == SIGSEGV) return Crash::Kind::segmentation_fault;
  return signal == SIGABRT ? Crash::Kind::abort : Crash::Kind::unknown;
}

/// Process 1 of a container is immune to the signals that it sends to itself.
void exit_if_process_one(int signal) {
  constexpr int status_before_signals = 128;  // as in a shell
  if (getpid() == 1) _exit(status_before_signals + signal);
}

void report_signal(int signal, const CallStack& stack) {
  report_fatal(crash_at(stack, kind_of(signal)));
  exit_if_process_one(signal);
}

[[noreturn]] void on_terminate() {
  if (!std::current_exception()) std::abort();

  try {
    throw;
  } catch (const NotWritten& unwritten) {
    report_fatal(with_message(crash_of_unwritten(unwritten), unwritten));
    _exit(1);
  } catch (const std::exception& error) {
    const CallStack stack = stack_of(error).value_or(current_call_stack());
    report_fatal(with_message(crash_at(stack, Crash::Kind::exception), error));
  } catch (...) {
    report_fatal(crash_at(current_call_stack(), Crash::Kind::exception));
  }

  exit_if_process_one(SIGABRT);
  std::signal(SIGABRT, SIG_DFL);  // we have reported this crash already
  std::abort();
}

std::optional<Crash> crash_of_solution(const std::exception& error) {
  if (const auto* const unwritten = dynamic_cast<const NotWritten*>(&error)) {
    return with_message(crash_of_unwritten(*unwritten), error);
  }

  // A full disk isn't the solution's fault, even if its code was the one to notice.
  const auto* const of_system = dynamic_cast<const std::system_error*>(&error);
  if (of_system != nullptr && exit_status::is_machine_fault(of_system->code())) return std::nullopt;

  const std::optional<CallStack> stack = stack_of(error);
  if (!stack) return std::nullopt;

  // A server can catch the same exception for every request, and addr2line is slow.
  static std::map<CallStack, Crash> known;
  if (!known.contains(*stack)) known[*stack] = crash_at(*stack, Crash::Kind::exception);

  if (!known.at(*stack).stage) return std::nullopt;
  return with_message(known.at(*stack), error);
}

}  // namespace

void report_crashes() {
  channel = CrashChannel::inherited_descriptor();
  if (!std::exchange(is_reporting, true)) add_throw_listener(note_throw);
  watch_fatal_signals({SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP, SIGVTALRM},
                      report_signal);
  std::set_terminate(on_terminate);
}

void limit_processor_time(std::chrono::seconds limit) {
  const itimerval timer{.it_interval = {}, .it_value = {.tv_sec = limit.count(), .tv_usec = 0}};
  setitimer(ITIMER_VIRTUAL, &timer, nullptr);
}

std::optional<std::string> report_exception(const std::exception& error) {
  const std::optional<Crash> crash = crash_of_solution(error);
  if (!crash) return std::nullopt;

  send_to_parent(*crash);
  return to_string(*crash);
}

}  // namespace octet
