#pragma once

#include <string>

#include "checker/linearizability/explain/shrink.h"
#include "checker/linearizability/history.h"

/// Describes a violation in words.
namespace octet::checker {

/// One sentence about the operation whose return no order explains.
std::string sentence_of(const Violation& violation, const History& history,
                        const std::string& object);

/// The possible orders of everything before that return, and why none of them explains the return.
std::string explanations_of(const Violation& violation, const History& history);

/// The operations of a small violation as a list of calls and returns.
std::string events_of(const Shrunk& shrunk, const Violation& whole, const History& history);

}  // namespace octet::checker
