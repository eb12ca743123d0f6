#include "runtime/crash/call_stack.h"

#include <execinfo.h>
#include <link.h>
#include <ucontext.h>

#include <csignal>

namespace octet {
namespace {

SignalListener signal_listener = nullptr;

/// Where a signal has interrupted the thread.
struct Position {
  std::uintptr_t instruction = 0;
  std::uintptr_t caller = 0;  // set if a null function pointer was called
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

CallStack call_stack_at(const Position& position) {
  CallStack stack;
  const auto add = [&](std::uintptr_t address) {
    // Return addresses point past the call, so we step back in every frame but the faulting one.
    const std::uintptr_t back = address == position.instruction ? 0 : 1;
    stack.offsets[stack.depth++] = address - back - load_address();
  };
  if (position.caller != 0) add(position.caller);

  std::array<void*, CallStack::max_depth> frames;
  const int count = backtrace(frames.data(), static_cast<int>(frames.size() - stack.depth));
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
    add(reinterpret_cast<std::uintptr_t>(frames[i]));
  }
  return stack;
}

void on_fatal_signal(int signal, siginfo_t*, void* context) {
  signal_listener(signal, call_stack_at(position_of(context)));
  raise(signal);  // SA_RESETHAND has restored the default action
}

std::uintptr_t find_load_address() {
  std::uintptr_t address = 0;
  dl_iterate_phdr(
      [](dl_phdr_info* object, std::size_t, void* result) {
        *static_cast<std::uintptr_t*>(result) = object->dlpi_addr;
        return 1;  // the program itself comes first, and we skip its libraries
      },
      &address);
  return address;
}

}  // namespace

CallStack current_call_stack() {
  return call_stack_at({});
}

std::uintptr_t load_address() {
  static const std::uintptr_t address = find_load_address();
  return address;
}

void watch_fatal_signals(std::initializer_list<int> signals, SignalListener listener) {
  // The first call loads a library, which would be unsafe in a signal handler.
  current_call_stack();

  alignas(std::max_align_t) static std::array<char, 128 << 10> memory;
  const stack_t alternate{.ss_sp = memory.data(), .ss_flags = 0, .ss_size = memory.size()};
  sigaltstack(&alternate, nullptr);

  signal_listener = listener;
  struct sigaction action{};
  action.sa_sigaction = on_fatal_signal;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | static_cast<int>(SA_RESETHAND);
  for (const int signal : signals) sigaction(signal, &action, nullptr);
}

}  // namespace octet
