#include "last_writer_wins.h"

#include <algorithm>

namespace octet::crdt {

/// The clock may be behind the one that stamped the present value. The new write is later, whatever
/// the clocks say.
void LastWriterWins::write(const std::string& value, WallTime now) {
  timestamp_ = {std::max(now, timestamp_.time + Duration(1)), replica_};
  value_ = value;
}

void LastWriterWins::merge(const LastWriterWins& other) {
  if (other.timestamp_ <= timestamp_) return;
  timestamp_ = other.timestamp_;
  value_ = other.value_;
}

}  // namespace octet::crdt
