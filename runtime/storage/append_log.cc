#include "runtime/storage/append_log.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <tuple>
#include <utility>

#include "runtime/read_file.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/record_file.h"
#include "runtime/text/untrusted_text.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t block_bytes = 4096;

void check_call(bool succeeded, const char* attempt, const fs::path& path) {
  if (succeeded) return;
  const int error = errno;
  throw std::system_error(error, std::generic_category(), attempt + (" " + path.string()));
}

Descriptor open_or_throw(const fs::path& path, int flags) {
  Descriptor file(open(path.c_str(), flags | O_CLOEXEC, 0644));
  check_call(file.is_open(), "open", path);
  return file;
}

std::string framed(const AppendLog::Records& records) {
  std::string bytes;
  for (const std::string& record : records) record_file::append(bytes, record);
  return bytes;
}

LostRecords damaged_record(const fs::path& path, const record_file::Scanned& scanned) {
  return LostRecords(fmt::format("record {} in {} was damaged, at byte {}; nothing was changed",
                                 scanned.records.size() + 1, path.string(), scanned.end));
}

}  // namespace

AppendLog::AppendLog(fs::path path, Options options)
    : path_(std::move(path)),
      mark_path_(path_.string() + ".flushed"),
      options_(std::move(options)) {
  // We check the header before we lock as well, so as not to add a file to data that isn't ours.
  needs_header();

  create_folder(path_.parent_path(), options_.survives);
  lock();
  remove_drafts(path_);

  if (!needs_header()) {
    recover();
  } else if (options_.migrate) {
    replace(options_.migrate(exists(path_) ? read_file(path_) : ""));
  } else {
    replace({});
  }
}

AppendLog::Records AppendLog::read() const {
  const std::string contents = read_file(path_);
  std::string_view written = contents;
  if (state_ != State::replace_failed) written = written.substr(0, mark_.end);

  const auto scanned = record_file::scan(written, options_.format.header().size());
  if (scanned.end < mark_.end) throw damaged_record(path_, scanned);
  return {scanned.records.begin(), scanned.records.end()};
}

/// Pads the last block with zeros for later records to overwrite, because a flush costs an extra
/// metadata write whenever the file's size changes.
void AppendLog::append(const Records& records) {
  if (records.empty()) return;
  std::string bytes = framed(records);
  repair();

  const FlushMark next{.rewrites = mark_.rewrites,
                       .last_write = mark_.end,
                       .end = mark_.end + bytes.size(),
                       .sparse_sectors = record_file::count_sparse_sectors(bytes, mark_.end)};
  bytes.append(block_bytes - next.end % block_bytes, '\0');

  try {
    write_at(file_, mark_.end, bytes);
    flush(file_);
  } catch (const std::system_error&) {
    // Repeating a failed flush proves nothing, since the kernel may have dropped the data. We cut
    // the write off right away, in case this process exits, and repair() makes sure of it.
    state_ = State::append_failed;
    std::ignore = ftruncate(file_.number(), static_cast<off_t>(mark_.end));
    throw;
  }
  advance_mark(next);
}

void AppendLog::replace(const Records& records) {
  const std::string contents = options_.format.header() + framed(records);
  repair();

  // The mark must not outlive its file, so we first make it one that is true of any file.
  state_ = State::replace_failed;
  flush_mark({.rewrites = mark_.rewrites + 1});
  replace_file(path_, contents, ordinary_file, options_.survives);
  file_ = open_or_throw(path_, O_WRONLY);
  state_ = State::clean;

  advance_mark({.rewrites = mark_.rewrites, .last_write = contents.size(), .end = contents.size()});
}

/// Whether the file has yet to be created or migrated. Throws unless it has the right header
/// otherwise.
bool AppendLog::needs_header() const {
  if (!exists(path_)) return true;

  // A file that we have flushed before doesn't become an old one by losing its header.
  const std::string header = read_header();
  const bool was_flushed = stored_mark().value_or(FlushMark()).end > 0;
  const bool is_unversioned = options_.format.version_of(header, path_) == 0;
  if (options_.migrate && is_unversioned && !was_flushed) return true;

  check_header(header);
  return false;
}

/// Returns enough of the file to contain its header.
std::string AppendLog::read_header() const {
  if (!is_regular_file(path_)) throw DiskError(path_.string() + " is not a regular file");

  constexpr std::size_t room_for_another_header = 80;
  std::string start(options_.format.header().size() + room_for_another_header, '\0');
  const Descriptor file = open_or_throw(path_, O_RDONLY);
  const ssize_t size = ::read(file.number(), start.data(), start.size());
  check_call(size >= 0, "read", path_);

  start.resize(static_cast<std::size_t>(size));
  return start;
}

void AppendLog::check_header(std::string_view contents) const {
  const std::string header = options_.format.header();
  if (contents.starts_with(header)) return;

  if (header.starts_with(contents)) {
    throw LostRecords(path_.string() + " has lost all its records; nothing was changed");
  }
  throw DiskError(fmt::format(
      "the data in {} belongs to another protocol or version: it begins with \"{}\"",
      path_.parent_path().string(), printable(contents.substr(0, contents.find('\n')))));
}

void AppendLog::lock() {
  mark_file_ = open_or_throw(mark_path_, O_WRONLY | O_CREAT);
  if (flock(mark_file_.number(), LOCK_EX | LOCK_NB) == 0) return;

  const bool is_in_use = errno == EWOULDBLOCK;
  const std::string folder = absolute(path_).parent_path().string();
  if (is_in_use) throw DiskError(fmt::format("another process uses the data in {}", folder));
  throw DiskError(fmt::format("cannot lock {}; keep the data on a local disk", folder));
}

/// Finds the end of the log, and makes the file and the mark agree on it.
void AppendLog::recover() {
  const std::string contents = read_file(path_);
  const std::optional<FlushMark> old_mark = stored_mark();
  const auto scanned = record_file::scan(contents, options_.format.header().size());
  const record_file::Tail tail = record_file::classify_tail(contents, scanned.end, old_mark);

  if (tail == record_file::Tail::damaged) throw damaged_record(path_, scanned);
  if (tail == record_file::Tail::missing) {
    throw LostRecords(
        fmt::format("{} has lost its last records: they end at byte {}, although {} bytes had been "
                    "flushed; nothing was changed",
                    path_.string(), scanned.end, old_mark->end));
  }

  // Our caller will rely on everything that we have read, but the last writer may have been killed
  // before it flushed the file or its name.
  file_ = open_or_throw(path_, O_WRONLY);
  flush(file_);
  flush_folder_of(path_, options_.survives);

  const FlushMark known = old_mark.value_or(FlushMark());
  const std::uint64_t rewrites = std::max(known.rewrites, mark_.rewrites);
  flush_mark({.rewrites = rewrites, .last_write = scanned.end, .end = scanned.end});
  if (tail == record_file::Tail::empty) return;

  const std::size_t last_byte = contents.find_last_not_of('\0');
  torn_bytes_ = std::max<std::size_t>(last_byte + 1, known.end) - scanned.end;
  truncate();
}

/// Removes the traces of a failed write.
void AppendLog::repair() {
  if (state_ == State::append_failed) truncate();
  if (state_ == State::replace_failed) recover();
  state_ = State::clean;
}

void AppendLog::truncate() {
  check_call(ftruncate(file_.number(), static_cast<off_t>(mark_.end)) == 0, "truncate", path_);
  flush(file_);
}

void AppendLog::write_at(const Descriptor& file, std::size_t offset, std::string_view bytes) const {
  const bool is_there = lseek(file.number(), static_cast<off_t>(offset), SEEK_SET) >= 0;
  check_call(is_there && file.write_all(bytes), "write to", path_);
}

void AppendLog::flush(const Descriptor& file) const {
  if (options_.survives == Survives::process_crash) return;
  check_call(fdatasync(file.number()) == 0, "flush", path_);
}

void AppendLog::flush_mark(const FlushMark& mark) {
  write_at(mark_file_, 0, encode_mark(mark));
  flush(mark_file_);
  mark_ = mark;
}

/// The records are already durable, and an outdated or invalid mark is harmless. Hence a failure
/// to store the mark must not make the write fail.
void AppendLog::advance_mark(const FlushMark& mark) {
  mark_ = mark;
  const std::string bytes = encode_mark(mark);
  std::ignore = pwrite(mark_file_.number(), bytes.data(), bytes.size(), 0);
}

std::optional<FlushMark> AppendLog::stored_mark() const {
  if (!is_regular_file(mark_path_)) return std::nullopt;
  return decode_mark(read_file(mark_path_));
}

}  // namespace octet
