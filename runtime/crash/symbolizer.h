#pragma once

#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "runtime/crash/call_stack.h"

namespace octet {

/// Resolves a call stack to source locations with addr2line. It yields no frames if that isn't
/// installed or the program has no debug information.
///
/// Since it never allocates memory, a signal handler can use it. It is too large for a stack.
class Symbolizer {
 public:
  struct Frame {
    std::string_view function;
    std::string_view path;  // as the compiler saw it
    int line = 0;           // 0 if the optimizer has merged several
  };

  /// Runs addr2line on a stack that was recorded by `program`. Neither has to be trustworthy if
  /// `wrapper` holds the words of a command that confines addr2line.
  void resolve(const CallStack& stack, const char* program = "/proc/self/exe",
               std::span<const char* const> wrapper = {});

  /// Returns the next frame, beginning with the innermost. It is valid until the next resolve().
  std::optional<Frame> next();

 private:
  std::array<char, 1 << 20> output_{};  // template names can be very long
  std::string_view unread_;
};

}  // namespace octet
