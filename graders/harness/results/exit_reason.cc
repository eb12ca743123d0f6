#include "graders/harness/results/exit_reason.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>

#include "graders/harness/sandbox/sanitizers.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/signal_name.h"
#include "graders/harness/text.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

std::string megabytes(std::size_t bytes) {
  return fmt::format("{} MiB", bytes >> 20);
}

std::string seconds_of(std::chrono::seconds time) {
  return count_of(static_cast<std::size_t>(time.count()), "second");
}

bool is_sanitizer_report(const SandboxResult& result) {
  return sanitized() && WIFEXITED(result.status) && WEXITSTATUS(result.status) == sanitizer_exit;
}

/// Returns the offset of a sanitizer report from the test process or a fork, or npos.
std::size_t begin_of_sanitizer_report(const std::string& text) {
  if (!sanitized()) return std::string::npos;
  std::size_t headline = std::string::npos;
  for (const char* const sign :
       {"ERROR: ", "runtime error: ", "WARNING: Thread", "hard rss limit"}) {
    headline = std::min(headline, text.find(sign));
  }
  return headline == std::string::npos ? headline : text.rfind('\n', headline) + 1;
}

/// Returns the offset in stderr of a sanitizer report or of the last line before an abort, or
/// text.size() if there is neither.
std::size_t begin_of_abort_message(const std::string& text, const SandboxResult& result) {
  const std::size_t report = begin_of_sanitizer_report(text);
  if (report != std::string::npos) return report;
  const bool aborted = WIFSIGNALED(result.status) && WTERMSIG(result.status) == SIGABRT;
  const std::string_view line = last_lines(text, 1);
  return aborted ? static_cast<std::size_t>(line.data() - text.data()) : text.size();
}

std::string abort_message(const SandboxResult& result) {
  constexpr std::size_t max_lines = 25;
  const std::string text = result.standard_error.text();
  return printable(
      first_lines(std::string_view(text).substr(begin_of_abort_message(text, result)), max_lines));
}

FailureMessage sanitizer_message(const SandboxResult& result) {
  return {std::string(sanitizer_found) + abort_message(result), FailureMessage::Source::sanitizer};
}

/// Whether the abort message is in the print buffer, as for a failed assertion. The C library's
/// internal checks write directly to the descriptor instead.
bool printed_its_abort(const Report& report, const SandboxResult& result) {
  return WIFSIGNALED(result.status) && WTERMSIG(result.status) == SIGABRT &&
         report.uncaught.length == 0 && result.standard_error.total() == 0;
}

std::string aborted(const Report& report, const SandboxResult& result) {
  if (report.uncaught.length > 0) return printable(report.uncaught.get());
  const std::string words = printed_its_abort(report, result)
                                ? printable(last_lines(report.prints.text(), 1))
                                : abort_message(result);
  return words.empty() ? "aborted (SIGABRT)" : "aborted (SIGABRT): " + words;
}

}  // namespace

FailureMessage abnormal_exit(const Report& report, const SandboxResult& result,
                             const Limits& limits) {
  if (result.hit_handler_limit) {
    return fmt::format("one call of a handler used {} of CPU time: probably an endless loop",
                       seconds_of(limits.handler));
  }
  if (result.hit_sleep_limit) {
    return "handlers slept: a handler must not wait, because nothing else happens before it "
           "returns";
  }
  if (result.hit_memory_limit) {
    return fmt::format("out of memory: a process may use {}", megabytes(limits.resident));
  }
  if (result.was_blocked)
    return "the solution keeps sleeping without doing any work: it probably waits forever";
  if (result.hit_output_limit) {
    return "printed more than " + megabytes(limits.output) + " and was stopped";
  }
  if (result.paused_itself) return "the solution stopped itself with SIGSTOP";
  if (result.hit_wall_limit) {
    return fmt::format(
        "not finished after {:.0f} seconds ({:.1f} s of CPU time): it probably waits forever",
        std::chrono::duration<double>(limits.wall).count(), result.cpu_seconds);
  }
  if (is_too_slow(result, limits)) {
    return fmt::format(
        "the test used all of its {} of CPU time, although your handlers return: look for too many "
        "messages or timers, or for a handler or view() that copies or searches much state",
        seconds_of(limits.cpu));
  }
  if (is_out_of_cpu(result, limits)) {
    return fmt::format("used all of its {} of CPU time: probably an endless loop",
                       seconds_of(limits.cpu));
  }

  if (WIFSIGNALED(result.status)) {
    const int signal = WTERMSIG(result.status);
    if (signal == SIGKILL) {
      return "killed by SIGKILL, which usually means that memory ran out: look for an endless loop "
             "that allocates, or check this machine with ./lab doctor";
    }
    return signal == SIGABRT ? aborted(report, result) : "killed by " + signal_name(signal);
  }

  const int status = WEXITSTATUS(result.status);
  if (is_sanitizer_report(result)) return sanitizer_message(result);
  if (!report.finished || status != finished_exit) {
    return fmt::format("the solution ended the process: exit({})", status);
  }

  if (result.leaked_processes > 0) {
    return {count_of(result.leaked_processes, "process was", "processes were") +
                " still running after the test had ended",
            FailureMessage::Source::leaked_process};
  }
  return {};
}

std::optional<FailureMessage> sanitizer_finding_in_fork(const SandboxResult& result) {
  const bool has_report =
      begin_of_sanitizer_report(result.standard_error.text()) != std::string::npos;
  if (!has_report || is_sanitizer_report(result)) return std::nullopt;
  return sanitizer_message(result);
}

std::string printed_by(const Report& report, const SandboxResult& result) {
  std::string text = report.prints.text();
  if (printed_its_abort(report, result)) {
    text.resize(static_cast<std::size_t>(last_lines(text, 1).data() - text.data()));
  }
  text += result.standard_output.text();
  if (!text.empty() && text.back() != '\n') text += '\n';
  const std::string error = result.standard_error.text();
  return printable(text + error.substr(0, begin_of_abort_message(error, result)));
}

}  // namespace octet::grading
