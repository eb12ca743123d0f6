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

/// Stores the records of a node in an append-only file in its own folder, each with a checksum. All
/// writes are durable when write() returns. A crash during write() keeps the first few of them.
///
///     records     a line with the name of the protocol, and then for each record its length, the
///                 length's CRC-32C and the record's CRC-32C (4 bytes each), its owner and its
///                 bytes. Zeros may fill the last block.
class FileDisk final : public Disk {
 public:
  /// Creates the folder if necessary. Throws DiskError if the folder belongs to another protocol,
  /// if another process uses it, or if a record other than the last is damaged. An incomplete last
  /// record comes from a crash during a write that never became durable, so it is removed.
  FileDisk(const std::filesystem::path& folder, std::string_view protocol);

  std::vector<Bytes> read() const override;

  /// Flushes once for all writes (group commit).
  void write(std::span<const AnyEffect> writes) override;

  /// The number of bytes of the incomplete record that the constructor removed.
  std::size_t torn_bytes() const { return torn_bytes_; }

 private:
  void lock();
  void open_file();
  std::vector<StoredRecord> stored() const;
  void append(std::string records);
  void replace(const std::vector<StoredRecord>& records);

  std::filesystem::path folder_;
  std::filesystem::path path_;  // of the records
  std::string header_;
  Descriptor lock_;
  Descriptor file_;
  std::size_t end_ = 0;  // of the last record in the file
  std::size_t torn_bytes_ = 0;
};

}  // namespace octet
