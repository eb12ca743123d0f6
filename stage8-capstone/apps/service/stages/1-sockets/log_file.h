#pragma once

#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>
#include <string_view>

#include "runtime/read_file.h"

namespace octet::service::app {

/// A collector's lines on disk. They fill two files in turn, and once both are full, the older one
/// is discarded. Lines survive a crash of the process, but not one of the machine.
class LogFile {
 public:
  static constexpr std::size_t max_bytes = 8 << 20;  // both files together: about 130,000 records

  /// Continues the log in `folder`, if there is one.
  explicit LogFile(const std::filesystem::path& folder)
      : current_(folder / "records"), previous_(folder / "records.old") {
    create_directories(folder);
    open();
  }

  /// Throws std::runtime_error if the line can't be written.
  void append(std::string_view line) {
    if (size_ + line.size() >= max_bytes / 2) {
      rename(current_, previous_);
      open();
    }

    file_ << line << '\n';
    if (!file_.flush()) throw std::runtime_error("cannot write " + current_.string());
    size_ += line.size() + 1;
  }

  /// Returns the latest whole lines that fit into `limit` bytes.
  std::string tail(std::size_t limit) const {
    std::string lines = limit > size_ ? try_read_file(previous_).value_or("") : "";
    lines += read_file(current_);
    if (lines.size() <= limit) return lines;

    const std::size_t end_of_dropped = lines.find('\n', lines.size() - limit - 1);
    return end_of_dropped == lines.npos ? "" : lines.substr(end_of_dropped + 1);
  }

 private:
  void open() {
    file_ = std::ofstream(current_, std::ios::app);
    if (!file_) throw std::runtime_error("cannot write " + current_.string());
    size_ = file_size(current_);
  }

  std::filesystem::path current_;
  std::filesystem::path previous_;
  std::ofstream file_;
  std::size_t size_ = 0;  // of the current file
};

}  // namespace octet::service::app
