// The program's operator new, which tells the AllocationWatch.
#include <cstdlib>
#include <new>

#include "graders/dsl/sandbox/allocation_watch.h"

// The library defines the other forms of new and delete in terms of these.
void* operator new(std::size_t size) {
  octet::grading::note_allocation(size);
  if (void* memory = std::malloc(size == 0 ? 1 : size)) return memory;
  throw std::bad_alloc();
}

void operator delete(void* memory) noexcept {
  octet::grading::note_deallocation(memory);
  std::free(memory);
}

void operator delete(void* memory, std::size_t) noexcept {
  octet::grading::note_deallocation(memory);
  std::free(memory);
}
