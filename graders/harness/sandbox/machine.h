#pragma once

#include <string>

/// Tells a fault of the machine from a mistake of the solution. A solution can imitate any error,
/// so no error in a test counts as evidence. The supervisor probes the machine itself, when the
/// test's processes and files are gone.
namespace octet::grading {

/// What only some tests need from the machine.
enum class Need : unsigned { sockets = 1, memory_counters = 2, large_files = 4 };

/// Notes in the report that the verdict of the running test depends on this.
void depend_on(Need need);

/// What decides which probes run after a test.
struct Symptoms {
  unsigned needs = 0;  // a bit for each Need
  bool has_failed = false;
  bool has_timed_out = false;
};

/// Throws std::runtime_error, with the reason, if this machine cannot judge such a test.
void probe_machine(const Symptoms& symptoms);

}  // namespace octet::grading
