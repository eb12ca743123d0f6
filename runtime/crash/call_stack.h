#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <initializer_list>

namespace octet {

/// The instructions that a thread is executing, innermost first. They are offsets into the program,
/// so that another process can resolve them (symbolizer.h).
struct CallStack {
  static constexpr std::size_t max_depth = 64;

  std::size_t depth = 0;
  std::array<std::uintptr_t, max_depth> offsets{};

  auto operator<=>(const CallStack&) const = default;
};

CallStack current_call_stack();

/// Returns the address at which this program is loaded.
std::uintptr_t load_address();

/// Runs in a signal handler, and must not allocate memory because the heap might be corrupt.
using SignalListener = void (*)(int signal, const CallStack& stack);

/// From now on, these signals call `listener` before they end the process or any of its forks. This
/// works even after the calling thread has overflowed its stack. A process has only one listener.
void watch_fatal_signals(std::initializer_list<int> signals, SignalListener listener);

}  // namespace octet
