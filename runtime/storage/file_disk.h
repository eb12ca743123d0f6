#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/storage/append_log.h"
#include "runtime/storage/disk.h"
#include "runtime/storage/stored_record.h"

namespace octet {

/// A node's write-ahead log, which is the AppendLog `records` in a dedicated folder. The header
/// names the node's protocol, and each record is an encoded StoredRecord. One of them, which the
/// node never sees, holds the log's generation and its label.
class FileDisk final : public Disk {
 public:
  /// Throws like the constructor of AppendLog, for example if the folder belongs to another
  /// protocol.
  FileDisk(const std::filesystem::path& folder, std::string_view protocol,
           Survives survives = Survives::power_failure,
           WithoutMark without_mark = WithoutMark::refuse);

  std::vector<Bytes> read() const override;

  /// Flushes once for all writes (group commit).
  void write(std::span<const AnyEffect> writes) override;

  LogPosition position() const override { return {head_.generation, log_.size()}; }

  /// What the log's user has noted about it, or "".
  const Bytes& label() const { return head_.label; }

  /// Rewrites the log atomically with a new label, and a generation of at least `min_generation`.
  void relabel(Bytes label, std::uint64_t min_generation = 0);

  const AppendLog& log() const { return log_; }

 private:
  struct Head {
    std::uint64_t generation = 0;
    Bytes label;
  };

  std::vector<StoredRecord> stored() const;
  void replace(const std::vector<StoredRecord>& records, Head head);

  AppendLog log_;
  Head head_;
};

}  // namespace octet
