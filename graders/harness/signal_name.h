#pragma once

#include <cctype>
#include <cstring>
#include <string>

namespace octet::grading {

/// Formats a signal as, for example, "SIGSEGV (segmentation fault)".
inline std::string signal_name(int signal) {
  const char* const name = sigabbrev_np(signal);
  const char* const description = sigdescr_np(signal);
  if (!name || !description) return "signal " + std::to_string(signal);

  std::string what = description;
  if (what.size() > 1 && std::islower(static_cast<unsigned char>(what[1]))) {
    what[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(what[0])));
  }
  return "SIG" + std::string(name) + " (" + what + ")";
}

}  // namespace octet::grading
