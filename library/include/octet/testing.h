#pragma once

// MY_TEST, the simulator, the nemesis and the model checker. Link Octet::testing, which also
// provides main().
#include "graders/harness/my_test.h"
#include "graders/harness/nemesis/nemesis.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/simulate.h"
#include "runtime/describe.h"
