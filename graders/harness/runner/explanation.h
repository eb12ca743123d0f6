#pragma once

#include "graders/harness/results/outcome.h"

namespace octet::grading {

/// Fills in the story and the steps of a failed test from its trace. The work is done by a separate
/// program (viewer/explain/), so that neither our wording nor a hostile trace can reach a verdict.
/// Call this from a supervisor.
void add_explanation(Outcome& outcome);

}  // namespace octet::grading
