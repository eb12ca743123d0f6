#include "graders/harness/sandbox/diagnostics/prints.h"

#include <unistd.h>

#include <cstdio>
#include <ext/stdio_sync_filebuf.h>
#include <iostream>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_process.h"
#include "runtime/check.h"

namespace octet::grading {
namespace {

std::string_view own_name;

/// Whether the body of a student's own test is printing, and she has asked to see its output.
bool is_requested_test_output() {
  const TestInvocation& invocation = current_invocation();
  return invocation.shows_prints && invocation.test.starts_with("My.") && own_name.empty() &&
         !report()->progress.in_handler;
}

ssize_t append_print(void*, const char* bytes, std::size_t size) {
  // The next handler will clear the buffer, so such output goes straight to the supervisor.
  if (is_requested_test_output()) return write(STDOUT_FILENO, bytes, size);
  captured_prints->append({bytes, size}, own_name);
  return static_cast<ssize_t>(size);
}

}  // namespace

void capture_prints() {
  captured_prints = &report()->prints;
  std::fflush(stdout);  // output from static constructors

  // The first call to sync_with_stdio(false) replaces the streams' buffers. We make that call now,
  // so that a call by the solution can't undo our redirection.
  std::ios::sync_with_stdio(false);

  stdout = stderr = fopencookie(nullptr, "w", {nullptr, &append_print, nullptr, nullptr});
  OCTET_CHECK(stdout != nullptr, "fopencookie() should not run out of memory in a new process");
  std::setvbuf(stdout, nullptr, _IONBF, 0);

  static std::streambuf* buffer = nullptr;  // never freed, so that global destructors can print
  buffer = new __gnu_cxx::stdio_sync_filebuf<char>(stdout);
  for (std::ostream* const stream : {&std::cout, &std::cerr, &std::clog}) stream->rdbuf(buffer);
  std::cerr.tie(nullptr);
  std::cerr << std::nounitbuf;
}

void print_as(std::string_view name) {
  own_name = name;
}

void import_prints(PrintBuffer& from, std::string_view name) {
  if (captured_prints != nullptr) from.move_to(*captured_prints, name.empty() ? own_name : name);
}

}  // namespace octet::grading
