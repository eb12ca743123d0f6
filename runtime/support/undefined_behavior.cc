// Handlers for the cheap UBSan checks that we compile into every solution
// (cmake/headers.cmake). Most are weak symbols so that a sanitizer runtime can override them.
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>

namespace octet::undefined_behavior {

/// Common prefix of the data that the compiler passes to each handler.
struct Location {
  const char* file;
  std::uint32_t line;
};

/// Reports just the file's base name, because submissions are built in temporary folders.
[[noreturn]] static void stop(const Location* at, const char* what) {
  const char* const file = at->file != nullptr ? basename(at->file) : "?";
  std::fprintf(stderr, "%s:%u: undefined behavior: %s\n", file, at->line, what);
  std::abort();
}

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" {

[[gnu::weak]] void __ubsan_handle_load_invalid_value_abort(const Location* at) {
  stop(at, "this bool is uninitialized, or its object does not exist");
}

[[gnu::weak]] void __ubsan_handle_missing_return(const Location* at) {
  stop(at, "this function has ended without returning a value");
}

[[gnu::weak]] void __ubsan_handle_divrem_overflow_abort(const Location* at) {
  stop(at, "a division by zero");
}

[[gnu::weak]] void __ubsan_handle_float_cast_overflow_abort(const Location* at) {
  stop(at, "a floating-point number does not fit into the integer type");
}

[[gnu::weak]] void __ubsan_handle_shift_out_of_bounds_abort(const Location* at) {
  stop(at, "a shift by too many bits, or by a negative number");
}
}
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)

/// See cmake/checked_iterators.cmake.
extern "C" [[noreturn]] void octet_invalid_iterator() noexcept {
  std::fputs("undefined behavior: this iterator is end(), or its element was erased\n", stderr);
  std::abort();
}

}  // namespace octet::undefined_behavior
