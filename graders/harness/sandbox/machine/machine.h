#pragma once

#include <string>

/// Distinguishes machine faults from bugs in the solution. Because a solution can fake any error,
/// the supervisor doesn't rely on errors seen in a test but probes the machine after removing the
/// test's processes and files.
namespace octet::grading {

/// Machine capabilities that some tests require.
enum class Need : unsigned {
  sockets = 1,
  memory_counters = 2,
  large_files = 4,
  speed = 8,  // a processor and a disk without long queues; for a test that has missed a deadline
  refusals = 16,  // for a test that require_refusals() has ended
};

/// Records that the running test's verdict depends on `need`.
void depend_on(Need need);

/// Ends the running test unless closed ports refuse connections. Without refusals, a test that
/// expects one would wait until its time limit.
void require_refusals();

/// Facts about a finished test, used to select the probes.
struct Symptoms {
  unsigned needs = 0;  // bitmask of Need values
  bool has_failed = false;
  bool has_timed_out = false;
};

/// Throws std::runtime_error, with the reason, if this machine cannot judge such a test.
void probe_machine(const Symptoms& symptoms);

}  // namespace octet::grading
