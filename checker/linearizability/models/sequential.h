#pragma once

#include <expected>
#include <string>
#include <vector>

#include "checker/linearizability/operation.h"

/// Straightforward sequential specifications, used for reports and as a test oracle for the
/// optimized models that the search runs on.
namespace octet::checker {

/// State of an object: a register's value, a queue's elements in order, or a lock's holder.
using Contents = std::vector<std::string>;

/// Returns the initial state of the object that `operation` applies to.
Contents initial_contents(const Operation& operation);

/// Checks that the operation's result is legal in this state, and otherwise explains why not.
/// Operations with unknown outcomes are always legal.
std::expected<void, std::string> check_result(const Operation& operation, const Contents& contents);

/// Applies an operation, which must be legal according to check_result().
void take_effect(const Operation& operation, Contents& contents);

/// Returns the lowercase name, such as "enqueue".
std::string_view name_of(Operation::Kind kind);

/// Describes a call, such as `put "a"` or `cas "a" to "b"`.
std::string call_text(const Operation& operation);

/// Describes a result, such as `returned "a"` or `did not swap`.
std::string outcome_text(const Operation& operation);

/// Describes a state, such as `the value is "a"` or `the lock is free`.
std::string contents_text(Model model, const Contents& contents);

}  // namespace octet::checker
