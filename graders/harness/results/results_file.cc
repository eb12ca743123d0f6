#include "graders/harness/results/results_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

namespace octet::grading {
namespace {

[[noreturn]] void cannot_write(const std::filesystem::path& path, int error) {
  throw std::system_error(error, std::generic_category(), "cannot write " + path.string());
}

}  // namespace

ResultsFile::ResultsFile(const std::string& path) : path_(path) {
  std::error_code ignored;
  if (std::filesystem::is_symlink(path_, ignored)) {
    path_ = std::filesystem::weakly_canonical(path_, ignored);
  }

  const std::filesystem::file_status status = std::filesystem::status(path_, ignored);
  if (std::filesystem::is_directory(status)) cannot_write(path_, EISDIR);
  if (std::filesystem::exists(status) && access(path_.c_str(), W_OK) != 0) {
    cannot_write(path_, errno);
  }

  const bool in_place =
      std::filesystem::exists(status) && !std::filesystem::is_regular_file(status);
  if (!in_place) partial_ = path_.string() + ".partial-" + std::to_string(getpid());
  open_file();
}

ResultsFile::~ResultsFile() {
  if (!partial_.empty()) unlink(partial_.c_str());
}

Descriptor ResultsFile::open_file() const {
  const int flags = O_WRONLY | O_CREAT | O_CLOEXEC | (partial_.empty() ? 0 : O_TRUNC);
  Descriptor file(open(partial_.empty() ? path_.c_str() : partial_.c_str(), flags, 0666));
  if (!file.is_open()) cannot_write(path_, errno);
  return file;
}

void ResultsFile::write(std::string_view text, bool is_final) {
  if (partial_.empty() && !is_final) return;
  const Descriptor file = open_file();
  if (!file.write_all(text)) cannot_write(path_, errno);
  if (partial_.empty()) return;
  if (rename(partial_.c_str(), path_.c_str()) != 0) cannot_write(path_, errno);
}

}  // namespace octet::grading
