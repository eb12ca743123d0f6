#include "runtime/storage/file_disk.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "runtime/read_file.h"
#include "runtime/storage/record_file.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t block_size = 4096;

std::system_error system_error(const std::string& attempt) {
  return {errno, std::generic_category(), attempt};
}

Descriptor open_or_throw(const fs::path& path, int flags) {
  Descriptor file(open(path.c_str(), flags | O_CLOEXEC, 0644));
  if (!file.is_open()) throw system_error("open " + path.string());
  return file;
}

void write_all(const Descriptor& file, std::string_view bytes, const fs::path& path) {
  if (!file.write_all(bytes)) throw system_error("write to " + path.string());
}

/// Throws on a read error, because mistaking one for EOF would make open_file() truncate the log.
std::string read_whole(const fs::path& path) {
  if (auto content = try_read_file(path)) return std::move(*content);
  throw DiskError(fmt::format("cannot read all of {}", path.string()));
}

}  // namespace

FileDisk::FileDisk(const fs::path& folder, std::string_view protocol, Survives survives)
    : folder_(folder),
      path_(folder / "records"),
      header_(fmt::format("octet records 3 {}\n", protocol)),
      survives_(survives) {
  create_durably(fs::absolute(folder_));
  lock();
  open_file();
}

/// We must not retry a failed flush, after which the disk's contents are unknown.
void FileDisk::flush(const Descriptor& file, const fs::path& path) const {
  if (survives_ == Survives::process_crash) return;
  if (fdatasync(file.number()) != 0) throw system_error("flush " + path.string());
}

/// Makes a folder's directory entries durable.
void FileDisk::sync_folder(const fs::path& folder) const {
  if (survives_ == Survives::process_crash) return;
  const Descriptor names = open_or_throw(folder, O_RDONLY | O_DIRECTORY);
  if (fsync(names.number()) != 0) throw system_error("fsync " + folder.string());
}

/// Syncs the parent of each new folder, since a crash could otherwise lose the entire folder.
void FileDisk::create_durably(const fs::path& folder) const {
  if (fs::is_directory(folder)) return;
  create_durably(folder.parent_path());
  fs::create_directory(folder);
  sync_folder(folder.parent_path());
}

void FileDisk::lock() {
  lock_ = open_or_throw(folder_ / "lock", O_RDWR | O_CREAT);
  if (flock(lock_.number(), LOCK_EX | LOCK_NB) == 0) return;
  if (errno != EWOULDBLOCK) {
    throw DiskError(fmt::format("cannot lock {}; keep the data on a local disk", folder_.string()));
  }
  throw DiskError(fmt::format("another process uses the data in {}", folder_.string()));
}

void FileDisk::open_file() {
  if (!fs::exists(path_)) replace({});

  const std::string content = read_whole(path_);
  if (!content.starts_with(header_)) {
    throw DiskError(
        fmt::format("the data in {} belongs to another protocol or version: it begins with \"{}\"",
                    folder_.string(), content.substr(0, content.find('\n'))));
  }

  const auto scanned = record_file::scan(std::string_view(content).substr(header_.size()));
  const std::size_t valid_size = header_.size() + scanned.valid_bytes;
  if (scanned.is_damaged) {
    throw LostRecords(fmt::format("record {} in {} was damaged, at byte {}; nothing was changed",
                                  scanned.records.size() + 1, path_.string(), valid_size));
  }

  if (!file_.is_open()) file_ = open_or_throw(path_, O_WRONLY);
  end_ = valid_size;
  torn_bytes_ = std::max(content.find_last_not_of('\0') + 1, valid_size) - valid_size;

  if (content.size() == valid_size) return;
  if (ftruncate(file_.number(), static_cast<off_t>(valid_size)) != 0) {
    throw system_error("truncate " + path_.string());
  }
  flush(file_, path_);
}

std::vector<Bytes> FileDisk::read() const {
  return contents(stored());
}

std::vector<StoredRecord> FileDisk::stored() const {
  const std::string content = read_whole(path_);
  return record_file::scan(std::string_view(content).substr(header_.size())).records;
}

void FileDisk::write(std::span<const AnyEffect> writes) {
  std::string batch;
  for (const AnyEffect& write : writes) {
    if (write.kind == AnyEffect::Kind::persist) {
      record_file::append(batch, {write.owner, write.bytes});
      continue;
    }

    // Write out the batch so far, because the compaction must also replace those records.
    append(std::exchange(batch, {}));
    std::vector<StoredRecord> records = stored();
    apply(write, records);
    replace(records);
  }

  append(std::move(batch));
  flush(file_, path_);
}

/// Pads the last block with zeros for later records to overwrite, because a flush costs an extra
/// metadata write whenever the file size changes. Preallocating more would save more writes, but a
/// power failure could then preserve a later block while losing an earlier one, which open_file()
/// would reject as corruption. We assume that a block is written atomically or front to back.
void FileDisk::append(std::string records) {
  const std::size_t begin = std::exchange(end_, end_ + records.size());
  records.append(block_size - end_ % block_size, '\0');
  if (lseek(file_.number(), static_cast<off_t>(begin), SEEK_SET) < 0) {
    throw system_error("seek in " + path_.string());
  }
  write_all(file_, records, path_);
}

/// Rewrites the log using an atomic rename, so that a crash leaves either the old or the new file.
void FileDisk::replace(const std::vector<StoredRecord>& records) {
  std::string content = header_;
  for (const StoredRecord& record : records) record_file::append(content, record);

  const fs::path next = folder_ / "records.new";
  Descriptor file = open_or_throw(next, O_WRONLY | O_CREAT | O_TRUNC);
  write_all(file, content, next);
  flush(file, next);

  fs::rename(next, path_);
  file_ = std::move(file);
  end_ = content.size();
  sync_folder(folder_);
}

}  // namespace octet
