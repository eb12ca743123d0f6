#include "graders/harness/sandbox/shared_memory.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

namespace octet::grading {

Descriptor make_shared_memory(const char* name, std::size_t size) {
  Descriptor memory(memfd_create(name, MFD_CLOEXEC | MFD_ALLOW_SEALING));
  constexpr int seals = F_SEAL_SHRINK | F_SEAL_GROW | F_SEAL_SEAL;
  if (!memory.is_open() || ftruncate(memory.number(), static_cast<off_t>(size)) != 0 ||
      fcntl(memory.number(), F_ADD_SEALS, seals) != 0) {
    throw std::system_error(errno, std::generic_category(), "memfd_create");
  }
  return memory;
}

void* map_shared_memory(int descriptor, std::size_t size) {
  void* const memory = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0);
  if (memory == MAP_FAILED) throw std::system_error(errno, std::generic_category(), "mmap");
  return memory;
}

}  // namespace octet::grading
