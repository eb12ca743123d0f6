#pragma once

#include <filesystem>
#include <span>
#include <string_view>
#include <vector>

#include "runtime/storage/append_log.h"
#include "runtime/storage/disk.h"
#include "runtime/storage/stored_record.h"

namespace octet {

/// A node's write-ahead log, which is the AppendLog `records` in a dedicated folder. The header
/// names the node's protocol, and each record is an encoded StoredRecord.
class FileDisk final : public Disk {
 public:
  /// Throws like the constructor of AppendLog, for example if the folder belongs to another
  /// protocol.
  FileDisk(const std::filesystem::path& folder, std::string_view protocol,
           Survives survives = Survives::power_failure);

  std::vector<Bytes> read() const override;

  /// Flushes once for all writes (group commit).
  void write(std::span<const AnyEffect> writes) override;

  LogPosition position() const override { return log_.position(); }

  /// Size of the torn write that the constructor removed, if any.
  std::size_t torn_bytes() const { return log_.torn_bytes(); }

 private:
  std::vector<StoredRecord> stored() const;

  AppendLog log_;
};

}  // namespace octet
