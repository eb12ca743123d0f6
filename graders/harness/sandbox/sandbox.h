#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/test_limits.h"
#include "graders/harness/text.h"

namespace octet::grading {

/// Exit status, resource usage and output of a sandboxed program.
struct SandboxResult {
  int status = 0;  // as from waitpid()
  bool hit_handler_limit = false;
  bool hit_sleep_limit = false;
  bool was_blocked = false;  // see blocked_watch.h
  bool hit_wall_limit = false;
  bool hit_output_limit = false;
  bool hit_memory_limit = false;
  bool was_advancing = false;  // handlers were still returning at the end
  bool paused_itself = false;  // raised SIGSTOP and was killed
  bool lost_folder = false;    // TMPDIR no longer existed at exit
  double cpu_seconds = 0;
  double wall_seconds = 0;
  std::size_t leaked_processes = 0;  // children that outlived the program and were killed
  CappedText standard_output;
  CappedText standard_error;
};

/// Whether the kernel killed the program for exceeding the CPU limit.
bool is_out_of_cpu(const SandboxResult& result, const Limits& limits);

/// Whether CPU time ran out while handlers were still returning, in which case no single handler is
/// to blame.
bool is_too_slow(const SandboxResult& result, const Limits& limits);

/// Whether the program reached any of the time limits.
bool has_timed_out(const SandboxResult& result, const Limits& limits);

/// Thrown on SIGTERM, so that callers can remove their temporary files before they exit.
struct Terminated {};

/// Runs `program` (or this executable, if empty) under `limits` and returns once it and all
/// descendants are dead. The program inherits the descriptors in `keep` and a private TMPDIR that
/// we remove afterward. We use `report` to find the running handler and the worker. Throws
/// std::system_error if the program cannot start.
///
/// Call this from a dedicated fork, because the caller becomes a subreaper, blocks signals, and
/// responds to SIGTERM by killing its children and throwing Terminated.
SandboxResult run_in_sandbox(const std::string& program, const std::vector<std::string>& arguments,
                             const std::vector<int>& keep, const Report& report,
                             const Limits& limits);

}  // namespace octet::grading
