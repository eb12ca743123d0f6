#include "runtime/storage/fingerprint.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "runtime/descriptor.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/replace_file.h"

namespace octet {
namespace {

/// We never touch this file after creating it, so its change time reveals that it was overwritten.
constexpr const char* stamp_name = "stamp";

struct statx status_of(const std::filesystem::path& file) {
  struct statx status = {};
  if (statx(AT_FDCWD, file.c_str(), 0, STATX_INO | STATX_BTIME | STATX_CTIME, &status) != 0) {
    return {};
  }

  if ((status.stx_mask & STATX_BTIME) == 0) status.stx_btime = {};  // not every file system has it
  return status;
}

std::string text_of(const statx_timestamp& time) {
  return fmt::format("{}.{:09}", time.tv_sec, time.tv_nsec);
}

}  // namespace

/// A tool such as rsync skips the unchanged stamp, but gives the mark a new inode. The log's own
/// inode is of no use, since it changes with every compaction.
std::string fingerprint_of(const std::filesystem::path& folder) {
  const struct statx mark = status_of(folder / "records.flushed");
  const struct statx stamp = status_of(folder / stamp_name);
  return fmt::format("{} {} {} {}", mark.stx_ino, text_of(mark.stx_btime), stamp.stx_ino,
                     text_of(stamp.stx_ctime));
}

std::string renew_fingerprint(const std::filesystem::path& folder) {
  const std::filesystem::path stamp = folder / stamp_name;
  remove_drafts(stamp);
  replace_file(stamp, FileFormat{.name = "stamp"}.header());

  // Renaming the file has set its change time, which has to survive a power failure.
  const Descriptor file(open(stamp.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open() || fsync(file.number()) != 0) {
    const int error = errno;
    throw std::system_error(error, std::generic_category(), "cannot write " + stamp.string());
  }
  return fingerprint_of(folder);
}

}  // namespace octet
