#include "stage4-raft/apps/kv/tests/power_supply.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <utility>

#include "runtime/check.h"
#include "runtime/read_file.h"
#include "runtime/storage/record_file.h"

namespace octet::kv::demo {
namespace {

/// Sorted, so that a seed has the same effect on every file system.
std::set<std::filesystem::path> files_under(const std::filesystem::path& folder) {
  std::set<std::filesystem::path> files;
  if (!exists(folder)) return files;

  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.is_regular_file()) files.insert(entry.path());
  }
  return files;
}

std::string mix_sectors(std::string old, const std::string& current, Random& random) {
  using record_file::sector_bytes;
  const std::size_t size = random.below(2) == 0 ? old.size() : current.size();

  old.resize(std::max(old.size(), current.size()));
  for (std::size_t begin = 0; begin < current.size(); begin += sector_bytes) {
    const std::string sector = current.substr(begin, sector_bytes);
    if (random.below(2) == 0) old.replace(begin, sector.size(), sector);
  }
  return old.substr(0, size);
}

}  // namespace

void PowerSupply::lose_unflushed_writes(const std::filesystem::path& folder, Random& random) {
  for (const std::filesystem::path& path : files_under(folder)) {
    File& file = file_at(path);
    const std::string contents = read_file(path);
    Random sectors(random.next(), "sectors");
    if (contents == file.flushed) continue;

    file.flushed = mix_sectors(file.flushed, contents, sectors);
    std::ofstream(path, std::ios::binary) << file.flushed;
  }
}

void PowerSupply::flush(int descriptor) {
  if (flushes_left_ && (*flushes_left_)-- == 0) {
    flushes_left_.reset();
    throw PowerFailure();
  }

  const std::filesystem::path path = "/proc/self/fd/" + std::to_string(descriptor);
  if (is_regular_file(path)) file_at(path).flushed = read_file(path);
}

PowerSupply::File& PowerSupply::file_at(const std::filesystem::path& path) {
  Descriptor pin(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat status = {};
  const bool is_found = fstat(pin.number(), &status) == 0;
  OCTET_CHECK(is_found, "nobody else changes the test's files");

  File& file = files_[status.st_ino];
  file.pin = std::move(pin);
  return file;
}

}  // namespace octet::kv::demo

// NOLINTBEGIN(bugprone-reserved-identifier): the linker's --wrap dictates these names
extern "C" {

int __wrap_fsync(int file) {
  using octet::kv::demo::PowerSupply;
  if (PowerSupply::current != nullptr) PowerSupply::current->flush(file);
  return 0;
}

int __wrap_fdatasync(int file) {
  return __wrap_fsync(file);
}
}
// NOLINTEND(bugprone-reserved-identifier)
