#pragma once

#include <functional>

#include "graders/harness/net/server_process.h"
#include "runtime/violation.h"

namespace octet::grading {

/// Fails the test if the server leaks any memory per `visit`, a function that creates and then
/// releases some resource. `what` describes the resource for the message, as in
/// `"ended connections" + cite("1a.7")`.
///
/// We repeat the visit until the number of live allocations stops growing, which allows a server to
/// fill a pool over 1,000 visits or to free memory ten minutes late. Advances the clock by less
/// than half an hour, and cannot detect leaks under a sanitizer.
void expect_no_leak(ServerProcess& server, const Violation& what,
                    const std::function<void()>& visit);

}  // namespace octet::grading
