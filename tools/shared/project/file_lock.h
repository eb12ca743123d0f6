#pragma once

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <string>
#include <system_error>
#include <thread>

#include "runtime/descriptor.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/project/project.h"

namespace octet::lab {

/// Scoped lock that serializes an activity, such as building, among the ./lab processes of a tree.
class FileLock {
 public:
  /// Locks the file .lab/`name`, printing a message about `what` if we have to wait. Throws Failure
  /// if the file can't be created.
  FileLock(const Project& project, const char* name, const char* what)
      : file_(open_lock_file(project, name)) {
    if (try_lock()) return;
    fmt::print(stderr, "waiting until another ./lab has finished {}\n", what);
    while (!try_lock()) {
      if (DelayedInterrupt::is_pending()) throw Failure("interrupted");
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
  }

 private:
  /// Also succeeds if the file system doesn't support locks, which the launcher has warned about.
  bool try_lock() const {
    return flock(file_.number(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK;
  }

  static Descriptor open_lock_file(const Project& project, const char* name) {
    std::error_code no_folder;
    const std::filesystem::path file = project.root() / ".lab" / name;
    std::filesystem::create_directories(file.parent_path(), no_folder);
    Descriptor descriptor(open(file.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0644));
    if (!descriptor.is_open())
      throw Failure(fmt::format("cannot write {}: {}", file.string(), std::strerror(errno)));
    return descriptor;
  }

  Descriptor file_;
};

}  // namespace octet::lab
