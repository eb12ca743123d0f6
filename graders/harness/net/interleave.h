#pragma once

#include <functional>

namespace octet::grading {

/// Runs two functions at the same time, in two threads. The first one stops at its allocation with
/// this number, 1 for the first, until the second one has ended or waits for the first.
///
/// In sealed grading, each may call one function of the solution. Those two run at the same time.
void interleave(int allocation, const std::function<void()>& first,
                const std::function<void()>& second);

}  // namespace octet::grading
