#pragma once

#include <string_view>

#include "runtime/print_buffer.h"

namespace octet::grading {

/// From now on, stdout, stderr and their C++ streams write into the report of this process, at
/// once and in order. The descriptors 1 and 2 stay as they are: a sanitizer and the jail use them.
void capture_prints();

/// Each line that this process prints then begins with its name: "node 2: ". Keeps no copy.
void print_as(std::string_view name);

/// Takes over what a worker has printed, as if this process or the named one had printed it.
void import_prints(PrintBuffer& from, std::string_view name = {});

}  // namespace octet::grading
