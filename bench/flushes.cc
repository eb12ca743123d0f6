#include "bench/flushes.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <stdexcept>
#include <string>
#include <system_error>

#include "runtime/descriptor.h"

namespace octet::bench {
namespace {

std::system_error errno_error(const std::string& attempt) {
  return {errno, std::generic_category(), attempt};
}

}  // namespace

double flushes_per_second(const std::filesystem::path& folder, std::size_t record_bytes,
                          double seconds) {
  using Clock = std::chrono::steady_clock;
  const std::string name = (folder / "plain").string();
  const Descriptor file(open(name.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (!file.is_open()) throw errno_error("open " + name);

  const std::string record(record_bytes, 'x');
  int count = 0;
  std::chrono::duration<double> taken{};
  for (const auto start = Clock::now(); taken.count() < seconds; taken = Clock::now() - start) {
    if (write(file.number(), record.data(), record.size()) < 0) throw errno_error("write " + name);
    if (fdatasync(file.number()) != 0) throw errno_error("flush " + name);
    ++count;
  }
  return count / taken.count();
}

void refuse_tmpfs(const std::filesystem::path& folder) {
  struct statfs info{};
  if (statfs(folder.c_str(), &info) != 0) throw errno_error("statfs " + folder.string());
  if (info.f_type == TMPFS_MAGIC || info.f_type == RAMFS_MAGIC) {
    throw std::runtime_error(
        folder.string() +
        " is on an in-memory file system; choose a folder on a disk with --folder");
  }
}

}  // namespace octet::bench
