#include "runtime/storage/tests/faulty_folder.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/storage/record_file.h"

namespace octet {

FaultyFolder::FaultyFolder(Faults faults) : faults_(faults) {
  current = this;
}

FaultyFolder::~FaultyFolder() {
  current = nullptr;
}

std::set<FolderImage> FaultyFolder::take_images() {
  add_images(look());
  add_images(flushed_names_);
  return std::exchange(images_, {});
}

bool FaultyFolder::next_call_fails() {
  add_images(look());
  add_images(flushed_names_);

  const std::size_t number = calls_++;
  errno = EIO;
  return number >= faults_.first && number < faults_.first + faults_.count;
}

void FaultyFolder::note_flush(int descriptor) {
  struct stat status = {};
  fstat(descriptor, &status);

  if (S_ISDIR(status.st_mode)) {
    flushed_names_ = look();
    return;
  }
  File& file = files_.at(status.st_ino);
  file.flushed = file.contents;
}

/// Updates the contents of all files, and returns their names.
FaultyFolder::Names FaultyFolder::look() {
  Names names;
  for (const auto& entry : std::filesystem::directory_iterator(path())) {
    Descriptor pin(open(entry.path().c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status = {};
    if (pin.number() < 0 || fstat(pin.number(), &status) != 0)
      throw std::system_error(errno, std::generic_category(), entry.path());

    files_[status.st_ino].pin = std::move(pin);
    files_[status.st_ino].contents = read_file(entry.path());

    const std::string name = entry.path().filename();
    const bool is_draft = name.starts_with('.');
    if (!is_draft) names[name] = status.st_ino;
  }
  return names;
}

void FaultyFolder::add_images(const Names& names) {
  std::vector<FolderImage> images(1);
  for (const auto& [name, inode] : names) {
    for (FolderImage image : std::exchange(images, {})) {
      for (const std::string& contents : {files_.at(inode).flushed, files_.at(inode).contents}) {
        image[name] = contents;
        images.push_back(image);
      }
    }
  }
  images_.insert(images.begin(), images.end());
}

}  // namespace octet

namespace {

bool is_failing() {
  return octet::FaultyFolder::current && octet::FaultyFolder::current->next_call_fails();
}

/// No test here needs a real flush.
int simulate_flush(int descriptor) {
  if (is_failing()) return -1;
  if (octet::FaultyFolder::current) octet::FaultyFolder::current->note_flush(descriptor);
  return 0;
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): the linker's --wrap dictates these names
extern "C" {

decltype(write) __real_write;
decltype(pwrite) __real_pwrite;
decltype(ftruncate) __real_ftruncate;
decltype(link) __real_link;
int __real_rename(const char* from, const char* to);

/// Like a disk that fills up, a failing write still stores what fits into the current sector.
ssize_t __wrap_write(int file, const void* bytes, std::size_t size) {
  if (!is_failing()) return __real_write(file, bytes, size);

  const auto offset = static_cast<std::size_t>(lseek(file, 0, SEEK_CUR));
  const std::size_t room =
      octet::record_file::sector_bytes - offset % octet::record_file::sector_bytes;
  __real_write(file, bytes, size > room ? room : 0);
  errno = ENOSPC;
  return -1;
}

/// We use pwrite() only within one sector, which is written completely or not at all.
ssize_t __wrap_pwrite(int file, const void* bytes, std::size_t size, off_t offset) {
  return is_failing() ? -1 : __real_pwrite(file, bytes, size, offset);
}

int __wrap_ftruncate(int file, off_t size) {
  return is_failing() ? -1 : __real_ftruncate(file, size);
}

int __wrap_fsync(int file) {
  return simulate_flush(file);
}

int __wrap_fdatasync(int file) {
  return simulate_flush(file);
}

int __wrap_rename(const char* from, const char* to) {
  return is_failing() ? -1 : __real_rename(from, to);
}

int __wrap_link(const char* from, const char* to) {
  return is_failing() ? -1 : __real_link(from, to);
}
}
// NOLINTEND(bugprone-reserved-identifier)
