#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/descriptor.h"
#include "runtime/storage/disk.h"
#include "runtime/storage/stored_record.h"

namespace octet {

/// Write-ahead log stored in a dedicated folder. All writes are durable when write() returns, while
/// a crash during write() preserves a prefix of them.
///
/// The file `records` starts with a line identifying the protocol. Each record then consists of a
/// length, the length's CRC-32C and the record's CRC-32C (4 bytes each), followed by the owner and
/// the payload. The last block can be padded with zeros.
class FileDisk final : public Disk {
 public:
  /// What a finished write has to survive. Only tests should settle for the crash of a process,
  /// which takes no flush because the kernel still has the data.
  enum class Survives { power_failure, process_crash };

  /// Creates the folder if necessary. Throws DiskError if the folder belongs to another protocol,
  /// is locked by another process, or contains a corrupt record other than the last. A torn last
  /// record is truncated, since it comes from a write that a crash interrupted.
  FileDisk(const std::filesystem::path& folder, std::string_view protocol,
           Survives survives = Survives::power_failure);

  std::vector<Bytes> read() const override;

  /// Flushes once for all writes (group commit).
  void write(std::span<const AnyEffect> writes) override;

  /// Size of the torn record that the constructor removed, if any.
  std::size_t torn_bytes() const { return torn_bytes_; }

 private:
  void flush(const Descriptor& file, const std::filesystem::path& path) const;
  void sync_folder(const std::filesystem::path& folder) const;
  void create_durably(const std::filesystem::path& folder) const;
  void lock();
  void open_file();
  std::vector<StoredRecord> stored() const;
  void append(std::string records);
  void replace(const std::vector<StoredRecord>& records);

  std::filesystem::path folder_;
  std::filesystem::path path_;  // the `records` file
  std::string header_;
  Survives survives_;
  Descriptor lock_;
  Descriptor file_;
  std::size_t end_ = 0;  // file offset just past the last record
  std::size_t torn_bytes_ = 0;
};

}  // namespace octet
