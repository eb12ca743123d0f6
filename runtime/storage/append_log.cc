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
#include "runtime/storage/crc32c.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/record_file.h"
#include "runtime/text/untrusted_text.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t block_bytes = 4096;
constexpr std::string_view waiver = "accept";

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

fs::path mark_path_of(const fs::path& log) {
  return log.string() + ".flushed";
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
    : path_(std::move(path)), mark_path_(mark_path_of(path_)), options_(std::move(options)) {
  // We check the header before we lock as well, so as not to add a file to data that isn't ours.
  needs_header();

  create_folder(path_.parent_path(), options_.survives);
  lock();
  remove_drafts(path_);

  if (!needs_header()) {
    open_existing();
    return;
  }

  flush_folder_of(mark_path_, options_.survives);  // no power failure may leave the log unmarked
  replace(options_.migrate ? options_.migrate(exists(path_) ? read_file(path_) : "") : Records());
}

void AppendLog::erase(const fs::path& path) {
  remove_all(path);
  remove_all(mark_path_of(path));
}

AppendLog::Records AppendLog::read() const {
  const std::string contents = read_file(path_);
  std::string_view written = contents;
  if (state_ != State::replace_failed) written = written.substr(0, mark_.end);

  const auto scanned = record_file::scan(written, written.find('\n') + 1);
  if (scanned.end < mark_.end) throw damaged_record(path_, scanned);
  return {scanned.records.begin(), scanned.records.end()};
}

/// Pads the last block with zeros for later records to overwrite, because a flush costs an extra
/// metadata write whenever the file's size changes.
void AppendLog::append(const Records& records) {
  if (records.empty()) return;
  std::string bytes = framed(records);
  repair();

  const FlushMark next{.end = mark_.end + bytes.size(),
                       .checksum = crc32c(bytes, mark_.checksum.value())};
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
  flush_mark({});
  replace_file(path_, contents, ordinary_file, options_.survives);
  file_ = open_or_throw(path_, O_WRONLY);
  state_ = State::clean;

  advance_mark({.end = contents.size(), .checksum = crc32c(contents)});
}

std::string AppendLog::mark_problem() const {
  return mark_path_.string() + " is missing, is damaged or belongs to another log";
}

std::string AppendLog::how_to_waive_mark() const {
  return fmt::format("you can risk losing writes by replacing the contents of {} with the word {}",
                     mark_path_.string(), waiver);
}

/// Whether the file has yet to be created or migrated. Throws unless it has the right header
/// otherwise.
bool AppendLog::needs_header() const {
  // A file that we have flushed before doesn't become a new one by disappearing, nor an old one by
  // losing its header.
  const bool was_flushed = stored_mark().value_or(FlushMark()).end > 0;
  if (!exists(path_)) {
    if (!was_flushed) return true;
    throw LostRecords(fmt::format("{} is missing; restore it, or delete {} as well to start afresh",
                                  path_.string(), mark_path_.string()));
  }

  const std::string header = read_header();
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

bool AppendLog::has_older_header(std::string_view contents) const {
  if (!options_.unmarked_version) return false;

  FileFormat older = options_.format;
  older.version = *options_.unmarked_version;
  return contents.starts_with(older.header());
}

void AppendLog::check_header(std::string_view contents) const {
  const std::string header = options_.format.header();
  if (contents.starts_with(header) || has_older_header(contents)) return;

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

void AppendLog::open_existing() {
  is_older_version_ = has_older_header(read_header());
  mark_state_ = recover();

  const bool is_in_doubt = mark_state_ != MarkState::valid;
  if (is_in_doubt && options_.without_mark == WithoutMark::open) return;

  const bool needs_mark = !is_older_version_ && options_.survives == Survives::power_failure;
  if (mark_state_ == MarkState::lost && needs_mark) {
    throw DiskError(fmt::format("{}, so we can't tell whether {} is complete; restore it, or {}",
                                mark_problem(), path_.string(), how_to_waive_mark()));
  }
  repair();
}

/// Finds the end of the log, leaving it to repair() to make the file and the mark agree on it.
MarkState AppendLog::recover() {
  const std::string contents = read_file(path_);
  const auto scanned = record_file::scan(contents, contents.find('\n') + 1);
  const auto checksum_up_to = [&](std::size_t end) {
    return crc32c(std::string_view(contents).substr(0, end));
  };

  std::optional<FlushMark> old_mark = stored_mark();
  if (old_mark && old_mark->checksum && old_mark->end <= scanned.end) {
    if (old_mark->checksum != checksum_up_to(old_mark->end)) old_mark.reset();
  }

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

  mark_ = {.end = scanned.end, .checksum = checksum_up_to(scanned.end)};
  state_ = State::unmarked;
  const bool is_torn = tail == record_file::Tail::torn;
  torn_bytes_ = is_torn ? contents.find_last_not_of('\0') + 1 - scanned.end : 0;

  if (old_mark) return MarkState::valid;
  return read_file(mark_path_).starts_with(waiver) ? MarkState::waived : MarkState::lost;
}

/// Removes the traces of a crash or a failed write.
void AppendLog::repair() {
  if (state_ == State::replace_failed) recover();
  if (state_ == State::unmarked) flush_mark(mark_);

  const bool is_torn = state_ == State::unmarked && torn_bytes_ > 0;
  if (is_torn || state_ == State::append_failed) truncate();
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

/// The records are already durable, and an outdated mark is harmless. Hence a failure to store the
/// mark must not make the write fail.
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
