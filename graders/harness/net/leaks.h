#pragma once

#include <functional>
#include <string_view>

#include "graders/harness/net/server_process.h"

namespace octet::grading {

/// Fails the test if the server keeps memory for each `visit`, however little. A visit creates
/// something and ends it. `what` names that for the message: "ended connections (1a.7)".
///
/// The visits go on until the number of the server's allocations stops growing. So a server may
/// fill a pool during 1,000 visits, or free memory ten minutes late. Moves the clock by less than
/// half an hour. With a sanitizer, it finds no leak.
void expect_no_leak(ServerProcess& server, std::string_view what,
                    const std::function<void()>& visit);

}  // namespace octet::grading
