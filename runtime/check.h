#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

namespace octet {

/// Thrown where a student has not written anything yet; the grader names the location.
class NotWritten : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

/// Throws NotWritten with this location.
[[noreturn]] void not_written(const char* file, int line, const char* function);

/// Prints the broken condition, the reason and the location on stderr, and aborts.
[[noreturn]] void check_failed(std::string_view condition, std::string_view why, const char* file,
                               int line) noexcept;

}  // namespace octet

/// States what must hold here and why; always on. A false condition is a bug in the program.
#define OCTET_CHECK(condition, why)                                               \
  do {                                                                            \
    if (!(condition)) ::octet::check_failed(#condition, why, __FILE__, __LINE__); \
  } while (false)

/// Stands where a student's code belongs. Replace it.
#define YOUR_CODE_HERE ::octet::not_written(__FILE__, __LINE__, __PRETTY_FUNCTION__)
