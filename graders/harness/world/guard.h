#pragma once

#include <string>
#include <utility>

#include "testing/scenario.h"

/// Adapts scenarios and their worlds to the harness.
namespace octet::grading {

/// Makes a scenario's failed expectations end just the current run.
Scenario with_expectations(Scenario play);

// simulate() applies the next two by itself. They are for a graded test that makes its own worlds.

inline Scenario guarded(Scenario play) {
  return contained(with_expectations(std::move(play)));
}

inline sim::WorldOptions lenient(sim::WorldOptions options) {
  options.allows = sim::Leniency::everything();
  return options;
}

/// Whether the running test is a student's own. A graded test allows everything, because it judges
/// a solution by the lesson's rules alone, and has the audit for nondeterminism.
bool is_students_test();

/// Adds a line to what a student sees about a test of her own that has passed.
void remark(const std::string& sentence);

}  // namespace octet::grading
