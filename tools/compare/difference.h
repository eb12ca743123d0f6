#pragma once

#include <string>

#include "tools/project/project.h"

namespace octet::compare {

/// Prints how the student's files differ from ours, line by line. `selector` is a part ("4b",
/// "replication") or a file, with or without its ending; empty means all. Throws lab::UsageError if
/// there is no such part or file.
void print_difference(const lab::Project& project, const lab::StageFolder& stage,
                      const std::string& selector);

}  // namespace octet::compare
