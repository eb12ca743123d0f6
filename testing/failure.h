#pragma once

#include <functional>
#include <source_location>
#include <stdexcept>
#include <string>
#include <utility>

#include "runtime/violation.h"

/// How a test fails and tells its story, whichever framework runs it.
namespace octet::grading {

/// Exception thrown by fail() to abort the running test, or a scenario's run.
struct Failed : std::runtime_error {
  explicit Failed(Violation found) : std::runtime_error(found.text), violation(std::move(found)) {}

  Violation violation;
};

/// Fails the test. The call site tells this check from others, however its text is worded.
[[noreturn]] void fail(Violation violation,
                       std::source_location site = std::source_location::current());

/// Appends a step to the log that is printed if the test fails. Describe one participant's action
/// in the present tense, as in log_step("client 1 sends 3 of 9 bytes").
void log_step(const std::string& line);

/// Scope guard that redirects log_step() to a listener (not thread-safe).
class LogRedirect {
 public:
  using Listener = std::function<void(const std::string&)>;
  explicit LogRedirect(Listener listener);
  ~LogRedirect();
  LogRedirect(const LogRedirect&) = delete;
  LogRedirect& operator=(const LogRedirect&) = delete;

 private:
  Listener before_;
};

/// Keeps the rules and mentions of something that this thread is streaming into a failed
/// expectation, of which the framework keeps only the text.
void note_streamed(const Violation& piece);

/// Combines the framework's report of a failed expectation with what was streamed into it.
Violation failed_expectation(std::string message, const char* file, int line);

}  // namespace octet::grading
