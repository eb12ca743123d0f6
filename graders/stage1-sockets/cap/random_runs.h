#pragma once

#include "stage1-sockets/api/cap.h"

namespace octet::sockets::grader {

/// Runs concurrent requests with different votes, while messages are lost, duplicated, delayed and
/// reordered. Fails the test with the log of the first run that breaks a rule of this choice.
void expect_random_runs_to_hold(Choice choice);

}  // namespace octet::sockets::grader
