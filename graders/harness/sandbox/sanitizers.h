#pragma once

// The run-time libraries of the sanitizers define these.
extern "C" {
[[gnu::weak]] void __asan_init();  // NOLINT(bugprone-reserved-identifier)
[[gnu::weak]] void __tsan_init();  // NOLINT(bugprone-reserved-identifier)
}

namespace octet::grading {

/// Whether this program was linked with a sanitizer. The solution was compiled for it, the grader
/// was not.
inline bool sanitized() {
  return __asan_init != nullptr || __tsan_init != nullptr;
}

inline bool thread_sanitized() {
  return __tsan_init != nullptr;
}

/// The exit status after a sanitizer's report, which differs from a solution's exit().
constexpr int sanitizer_exit = 99;

}  // namespace octet::grading
