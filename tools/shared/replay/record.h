#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "runtime/trace/json_lines.h"
#include "tools/shared/process/subprocess.h"

/// Reruns a graded test in order to record a trace.
namespace octet::replay {

struct Job {
  lab::Command grader;
  std::string test;  // "Election.InitialElection"
  std::uint64_t seed = 1;
  std::filesystem::path folder;   // for the trace
  int variant = 0;                // value of OCTET_VARIANT; 0 is the reference
  bool shrinks_schedule = false;  // as ./lab grade does for the failure that it shows

  std::filesystem::path trace_file() const { return folder / trace::file_name(test, seed); }
};

/// Runs the test and returns the trace of the failing run, or else of the first run, which is also
/// saved in trace_file(). If there is no trace, prints the grader's output and throws lab::Failure.
trace::Trace record(const Job& job);

}  // namespace octet::replay
