#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/descriptor.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/flush_mark.h"
#include "runtime/storage/replace_file.h"

namespace octet {

/// What we found in place of a log's FlushMark.
enum class MarkState {
  valid,
  lost,    // missing, damaged, or that of another log
  waived,  // the user has replaced it with the word "accept"
};

/// What to do with a log whose mark is lost, and which may therefore have been truncated.
enum class WithoutMark {
  refuse,
  open,  // the mark stays lost until the first write, so that a restart doesn't hide it
};

/// A file of records that only grows until it is replaced as a whole. Records are durable when the
/// call that wrote them returns, and a crash during append() preserves a prefix of the new ones.
///
/// A failed write throws std::system_error, and the log remains usable: the next call first removes
/// whatever the failure has left behind.
///
/// The file consists of the format's header, the records (record_file.h), and zeros up to the end
/// of a block. Beside it, NAME.flushed holds the FlushMark and serves as a lock.
class AppendLog {
 public:
  using Records = std::vector<std::string>;

  struct Options {
    FileFormat format;
    /// Converts the contents of a file without a header, which are empty if the file doesn't exist.
    /// Without this function, such a file is refused.
    std::function<Records(std::string_view contents)> migrate = {};
    /// An older version with the same records, whose logs may never have had a mark. Such a log
    /// keeps its version until replace().
    std::optional<int> unmarked_version = {};
    /// Only data that is useless after a reboot should settle for the crash of a process.
    Survives survives = Survives::power_failure;
    WithoutMark without_mark = WithoutMark::refuse;
  };

  /// Opens the log, creating it and its folder if necessary, and removes a torn last write.
  ///
  /// Throws LostRecords if records are damaged or missing, and DiskError if the file has another
  /// format or version, is in use, or has lost its mark. In all these cases, it is left as it was.
  AppendLog(std::filesystem::path path, Options options);

  /// Deletes a log that isn't open, together with its mark, so that the next one starts empty.
  static void erase(const std::filesystem::path& path);

  /// Returns all records. Throws LostRecords if they have been damaged since we wrote them.
  Records read() const;

  /// Flushes once for all the records (group commit).
  void append(const Records& records);

  /// Replaces all records atomically. After an exception, the log has either the old or the new.
  void replace(const Records& records);

  /// The length of the file, without padding.
  std::uint64_t size() const { return mark_.end; }

  /// Size of the torn write that the constructor removed, if any.
  std::size_t torn_bytes() const { return torn_bytes_; }

  /// These describe the log as the constructor found it.
  bool is_older_version() const { return is_older_version_; }
  MarkState mark_state() const { return mark_state_; }

  /// Phrases for a message about a lost mark.
  std::string mark_problem() const;
  std::string how_to_waive_mark() const;

 private:
  enum class State { clean, unmarked, append_failed, replace_failed };

  bool needs_header() const;
  std::string read_header() const;
  bool has_older_header(std::string_view contents) const;
  void check_header(std::string_view contents) const;
  void lock();
  void open_existing();
  MarkState recover();
  void repair();
  void truncate();
  void write_at(const Descriptor& file, std::size_t offset, std::string_view bytes) const;
  void flush(const Descriptor& file) const;
  void flush_mark(const FlushMark& mark);
  void advance_mark(const FlushMark& mark);
  std::optional<FlushMark> stored_mark() const;

  std::filesystem::path path_;
  std::filesystem::path mark_path_;
  Options options_;
  Descriptor mark_file_;
  Descriptor file_;
  FlushMark mark_;  // `end` is where the next record goes
  State state_ = State::clean;
  std::size_t torn_bytes_ = 0;
  bool is_older_version_ = false;
  MarkState mark_state_ = MarkState::valid;
};

}  // namespace octet
