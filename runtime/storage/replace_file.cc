#include "runtime/storage/replace_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <random>
#include <string>
#include <system_error>
#include <tuple>

#include "runtime/descriptor.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

[[noreturn]] void fail_to_write(const fs::path& file) {
  const int error = errno;
  throw std::system_error(error, std::generic_category(), "cannot write " + file.string());
}

void check_written(bool succeeded, const fs::path& file) {
  if (!succeeded) fail_to_write(file);
}

fs::path folder_of(const fs::path& file) {
  return file.has_parent_path() ? file.parent_path() : ".";
}

std::string draft_prefix(const fs::path& file) {
  constexpr std::size_t max_name_bytes = 200;  // leaves room for our suffix within NAME_MAX
  return "." + file.filename().string().substr(0, max_name_bytes) + ".draft-";
}

/// The next version of a file, under a temporary name that the destructor removes.
class Draft {
 public:
  Draft(const fs::path& file, mode_t mode) : file_(file) {
    std::random_device random;
    int number = -1;
    do {
      path_ = folder_of(file) / (draft_prefix(file) + std::to_string(random()));
      number = open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    } while (number < 0 && errno == EEXIST);
    check_written(number >= 0, file_);
    draft_ = Descriptor(number);
  }
  ~Draft() { unlink(path_.c_str()); }

  const fs::path& path() const { return path_; }

  void inherit_from(const struct stat& old) const {
    // Only root can give a file away, and only a member can give it to a group.
    std::ignore = fchown(draft_.number(), static_cast<uid_t>(-1), old.st_gid);
    std::ignore = fchown(draft_.number(), old.st_uid, static_cast<gid_t>(-1));

    // File systems without permissions reject fchmod(), but give all files the same mode.
    struct stat own = {};
    check_written(fstat(draft_.number(), &own) == 0, file_);
    if (own.st_mode == old.st_mode) return;
    check_written(fchmod(draft_.number(), old.st_mode & ACCESSPERMS) == 0, file_);
  }

  void write(std::string_view contents, Survives survives) {
    check_written(draft_.write_all(contents), file_);
    if (survives == Survives::power_failure) check_written(fsync(draft_.number()) == 0, file_);
  }

 private:
  fs::path file_;
  fs::path path_;
  Descriptor draft_;
};

}  // namespace

void replace_file(const fs::path& file, std::string_view contents, fs::perms if_new,
                  Survives survives) {
  struct stat old = {};
  const bool has_old = lstat(file.c_str(), &old) == 0 && S_ISREG(old.st_mode);

  Draft draft(file, static_cast<mode_t>(has_old ? private_file : if_new));
  if (has_old) draft.inherit_from(old);
  draft.write(contents, survives);

  check_written(std::rename(draft.path().c_str(), file.c_str()) == 0, file);
  flush_folder_of(file, survives);
}

bool create_file(const fs::path& file, std::string_view contents, fs::perms permissions) {
  Draft draft(file, static_cast<mode_t>(permissions));
  draft.write(contents, Survives::power_failure);

  // Unlike rename(), link() never overwrites.
  const bool is_linked = link(draft.path().c_str(), file.c_str()) == 0;
  if (!is_linked && errno == EEXIST) return false;
  check_written(is_linked, file);

  flush_folder_of(file, Survives::power_failure);
  return true;
}

void create_folder(const fs::path& folder, Survives survives) {
  fs::path partial;
  for (const fs::path& name : folder) {
    partial /= name;
    std::error_code left_to_mkdir;
    if (fs::is_directory(partial, left_to_mkdir)) continue;

    // Another process may be creating the same folder.
    const bool is_created = mkdir(partial.c_str(), ACCESSPERMS) == 0;
    check_written(is_created || (errno == EEXIST && fs::is_directory(partial)), partial);
    flush_folder_of(partial, survives);
  }
}

void flush_folder_of(const fs::path& file, Survives survives) {
  if (survives == Survives::process_crash) return;

  const Descriptor folder(open(folder_of(file).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!folder.is_open()) fail_to_write(file);

  // EINVAL means that this file system, such as a network share, has no way to flush a folder.
  check_written(fsync(folder.number()) == 0 || errno == EINVAL, file);
}

void remove_drafts(const fs::path& file) {
  const std::string prefix = draft_prefix(file);
  for (const fs::directory_entry& entry : fs::directory_iterator(folder_of(file))) {
    if (entry.path().filename().string().starts_with(prefix)) fs::remove(entry.path());
  }
}

}  // namespace octet
