#include "graders/harness/shared_folder.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <system_error>

#include "graders/harness/sandbox/machine/machine.h"
#include "runtime/support/open_without_links.h"

namespace octet::grading {
namespace {

namespace fs = std::filesystem;

bool is_plain_file(const Descriptor& file) {
  struct stat found{};
  return fstat(file.number(), &found) == 0 && S_ISREG(found.st_mode);
}

}  // namespace

SharedFolder::SharedFolder() : folder_(fs::canonical(fs::temp_directory_path())), umask_(umask(0)) {
  depend_on(Need::large_files);
  // Unless we are root, the solution runs as our own user. Keep the folder private in that case, or
  // the solution could leave a program there that grants other users our privileges.
  if (geteuid() != 0) return;
  fs::permissions(path(), fs::perms::all | fs::perms::sticky_bit);
  std::error_code is_open_already;
  fs::permissions(path().parent_path(), fs::perms::group_exec | fs::perms::others_exec,
                  fs::perm_options::add, is_open_already);
}

SharedFolder::~SharedFolder() {
  umask(umask_);
}

void write_file(const fs::path& file, std::string_view bytes) {
  const Descriptor opened = open_without_links("/", file, O_WRONLY | O_CREAT | O_TRUNC);
  if (opened.is_open() && opened.write_all(bytes)) return;
  throw std::system_error(errno, std::generic_category(), "write " + file.string());
}

std::optional<std::string> read_shared_file(const fs::path& file) {
  const Descriptor opened = open_without_links("/", file, O_RDONLY);
  if (!is_plain_file(opened)) return std::nullopt;

  std::string text;
  std::array<char, 1 << 16> buffer;
  for (;;) {
    const ssize_t size = read(opened.number(), buffer.data(), buffer.size());
    if (size <= 0) return text;
    text.append(buffer.data(), static_cast<std::size_t>(size));
  }
}

}  // namespace octet::grading
