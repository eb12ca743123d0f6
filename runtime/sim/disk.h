#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "runtime/storage/stored_record.h"
#include "runtime/type_erasure/any_node.h"

namespace octet::sim {

/// A simulated disk: an append-only file of records, each with a checksum. Writes become durable in
/// order, some time after they were issued. A crash keeps all durable writes, and the first few of
/// the others. A record that was cut off in the middle fails its checksum and counts as lost.
class Disk {
 public:
  /// Begins a write, which is a persist or a compact.
  void issue(AnyEffect write) {
    in_flight_.push_back(std::move(write));
    ++issued_;
  }

  std::uint64_t issued() const { return issued_; }
  std::uint64_t completed() const { return issued_ - in_flight_.size(); }
  bool is_idle() const { return in_flight_.empty(); }
  const AnyEffect& next() const { return in_flight_.front(); }

  /// The oldest unfinished write becomes durable.
  void complete_write();

  /// The first `survivors` unfinished writes become durable, and the others are lost.
  void crash(std::size_t survivors);

  std::vector<Bytes> records() const { return contents(records_); }

  /// The disk is replaced by an empty one.
  void erase() { records_.clear(); }
  /// The disk loses its `last` records.
  void drop_last(std::size_t last);

 private:
  std::vector<StoredRecord> records_;
  std::deque<AnyEffect> in_flight_;
  std::uint64_t issued_ = 0;
};

}  // namespace octet::sim
