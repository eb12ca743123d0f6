#pragma once

#include <cerrno>
#include <exception>
#include <new>
#include <system_error>

/// The exit statuses of all our commands, which docs/formats.md documents. Scripts get theirs from
/// tools/progress.sh.
namespace octet::exit_status {

inline constexpr int success = 0;
inline constexpr int failure = 1;        // a negative verdict, or an error in a command without one
inline constexpr int invalid_input = 2;  // such as an invalid command line
inline constexpr int no_result = 3;      // a machine fault, or too little evidence for a verdict
inline constexpr int interrupted = 130;  // Ctrl-C

/// Returns true if the error means that the machine ran out of something, or that its disk failed.
inline bool is_machine_fault(const std::error_code& error) {
  for (const int fault : {ENOMEM, ENOSPC, EDQUOT, EFBIG, EROFS, EIO, EMFILE, ENFILE, EAGAIN}) {
    if (error == std::error_condition(fault, std::generic_category())) return true;
  }
  return false;
}

inline bool is_machine_fault(const std::exception& error) {
  if (dynamic_cast<const std::bad_alloc*>(&error) != nullptr) return true;
  const auto* const of_system = dynamic_cast<const std::system_error*>(&error);
  return of_system != nullptr && is_machine_fault(of_system->code());
}

/// Returns the status for a program that `error` ends.
inline int after(const std::exception& error) {
  return is_machine_fault(error) ? no_result : failure;
}

/// Like error.what(), but in plain words for std::bad_alloc.
inline const char* cause_of(const std::exception& error) {
  const bool is_memory = dynamic_cast<const std::bad_alloc*>(&error) != nullptr;
  return is_memory ? "this machine ran out of memory" : error.what();
}

}  // namespace octet::exit_status
