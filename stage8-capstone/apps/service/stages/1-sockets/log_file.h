#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/storage/append_log.h"

namespace octet::service::app {

/// A collector's lines on disk. Whenever they would exceed max_bytes, we discard the older half.
class LogFile {
 public:
  using Lines = std::vector<std::string>;

  static constexpr std::size_t max_bytes = 8 << 20;  // about 130,000 records

  /// Continues the log in `folder`, if there is one, and throws like the constructor of AppendLog.
  explicit LogFile(const std::filesystem::path& folder)
      : log_(folder / "records",
             {.format = {"collected-lines", 1},
              .migrate = [folder](std::string_view lines) { return migrate(folder, lines); }}),
        lines_(log_.read()),
        size_(size_of(lines_)) {
    remove(folder / older_half);
  }

  /// Makes the lines durable with one flush, or throws std::system_error.
  void append(const Lines& lines) {
    if (size_ + size_of(lines) > max_bytes) {
      Lines kept = latest(max_bytes / 2);
      log_.replace(kept);
      size_ = size_of(kept);
      lines_ = std::move(kept);
    }

    log_.append(lines);
    size_ += size_of(lines);
    lines_.insert(lines_.end(), lines.begin(), lines.end());
  }

  /// Returns the latest whole lines that fit into `limit` bytes.
  std::string tail(std::size_t limit) const {
    std::string text;
    for (const std::string& line : latest(limit)) text.append(line).append("\n");
    return text;
  }

 private:
  static constexpr const char* older_half = "records.old";

  /// Until Octet 5.3, collectors filled two text files in turn. An unfinished last line was never
  /// acknowledged.
  static Lines migrate(const std::filesystem::path& folder, std::string_view newer) {
    const std::string older = exists(folder / older_half) ? read_file(folder / older_half) : "";

    Lines lines;
    for (std::string_view text : {std::string_view(older), newer}) {
      for (auto end = text.find('\n'); end != text.npos; end = text.find('\n')) {
        lines.emplace_back(text.substr(0, end));
        text.remove_prefix(end + 1);
      }
    }
    return lines;
  }

  /// Includes the line breaks.
  static std::size_t size_of(const Lines& lines) {
    std::size_t size = 0;
    for (const std::string& line : lines) size += line.size() + 1;
    return size;
  }

  Lines latest(std::size_t limit) const {
    auto first = lines_.end();
    while (first != lines_.begin() && (first - 1)->size() < limit) {
      --first;
      limit -= first->size() + 1;
    }
    return {first, lines_.end()};
  }

  AppendLog log_;
  Lines lines_;
  std::size_t size_;  // of lines_
};

}  // namespace octet::service::app
