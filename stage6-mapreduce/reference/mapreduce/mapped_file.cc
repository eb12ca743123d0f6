#include "mapped_file.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "runtime/descriptor.h"

namespace octet::mapreduce {

MappedFile::MappedFile(const std::string& path) : size_(std::filesystem::file_size(path)) {
  const auto expect = [&](bool is_done) {
    if (!is_done) throw std::system_error(errno, std::generic_category(), "read " + path);
  };

  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  expect(file.is_open());
  if (size_ == 0) return;  // mmap() rejects a length of zero

  void* const memory = mmap(nullptr, size_, PROT_READ, MAP_PRIVATE, file.number(), 0);
  expect(memory != MAP_FAILED);
  memory_ = {static_cast<const char*>(memory),
             [memory, size = size_](const char*) { munmap(memory, size); }};
}

}  // namespace octet::mapreduce
