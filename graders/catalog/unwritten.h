#pragma once

#include <string>
#include <string_view>

#include "graders/catalog/catalog.h"
#include "graders/harness/source/declarations.h"

/// Turns finished functions back into the placeholders that a student starts with.
namespace octet::variants {

inline constexpr std::string_view placeholder = "YOUR_CODE_HERE;";

/// Whether a function still compiles with a placeholder as its body, and is allowed to throw.
bool can_be_unwritten(const source::Declaration& function);

/// Whether `name`, such as "plan.cc" or "rebalancing/plan.cc", refers to the file at `path`.
bool names_file(const std::string& name, const std::string& path);

/// Replaces the bodies of all functions in the file `name`, or of all functions with a `name` such
/// as "GCounter::merge". Throws std::runtime_error if there is no such file or function.
void leave_unwritten(const std::string& name, Sources& sources);

}  // namespace octet::variants
