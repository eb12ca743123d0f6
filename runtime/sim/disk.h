#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "runtime/storage/stored_record.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::sim {

/// Simulates an append-only file of records, in which writes become durable asynchronously but in
/// order. A crash preserves all durable writes and a prefix of the pending ones. We model a torn
/// record as lost, since it would fail its checksum on a real disk.
class Disk {
 public:
  /// Starts a write, which must be a persist or compact effect.
  void issue(AnyEffect&& write) {
    in_flight_.push_back(std::move(write));
    ++issued_;
  }

  std::uint64_t issued() const { return issued_; }
  std::uint64_t completed() const { return issued_ - in_flight_.size(); }
  bool is_idle() const { return in_flight_.empty(); }
  const AnyEffect& next() const { return in_flight_.front(); }

  /// Makes the oldest pending write durable.
  void complete_write();

  /// Makes the first `survivors` pending writes durable and discards the rest.
  void crash(std::size_t survivors);

  std::vector<Bytes> records() const { return contents(records_); }

  /// Simulates replacing the disk with an empty one.
  void erase() { records_.clear(); }
  /// Discards the given number of records from the end, even though they were durable.
  void drop_last(std::size_t last);

 private:
  std::vector<StoredRecord> records_;
  std::deque<AnyEffect> in_flight_;
  std::uint64_t issued_ = 0;
};

}  // namespace octet::sim
