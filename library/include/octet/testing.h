#pragma once

// Systems, the simulator, the nemesis and the model checker, for GoogleTest. Link Octet::testing.
#include "runtime/describe.h"
#include "runtime/print.h"
#include "testing/filters.h"
#include "testing/googletest/trials.h"

namespace octet {

using grading::all_faults_except;
using grading::FaultKind;
using grading::messages;
using grading::sent_by;
using grading::sent_from_to;
using grading::sent_to;

}  // namespace octet
