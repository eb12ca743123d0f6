#pragma once

#include <cstddef>

#include "runtime/descriptor.h"

/// Memory that several processes share through a descriptor. A process that reads behind the end of
/// a file is killed by SIGBUS, so none of them can make it shorter.
namespace octet::grading {

/// New memory, full of zeros. A program that is started later does not have the descriptor. Throws
/// std::system_error.
Descriptor make_shared_memory(const char* name, std::size_t size);

/// The memory behind the descriptor, until munmap(). Throws std::system_error.
void* map_shared_memory(int descriptor, std::size_t size);

}  // namespace octet::grading
