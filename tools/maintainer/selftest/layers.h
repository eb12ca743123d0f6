#pragma once

#include <string>

namespace octet::selftest {

/// Whether `file` is not allowed to import `imported`, according to the table in layers.cc or
/// because the latter belongs to a later stage. Paths are relative to the tree. Since all allowed
/// imports point downward, they can't form a cycle among the layers.
bool violates_layering(const std::string& file, const std::string& imported);

}  // namespace octet::selftest
