#include "runtime/sim/disk.h"

#include <algorithm>
#include <utility>

namespace octet::sim {

void Disk::complete_write() {
  apply(std::move(in_flight_.front()), records_);
  in_flight_.pop_front();
}

void Disk::crash(std::size_t survivors) {
  while (survivors-- > 0 && !in_flight_.empty()) complete_write();
  issued_ -= in_flight_.size();
  in_flight_.clear();
}

void Disk::drop_last(std::size_t last) {
  records_.resize(records_.size() - std::min(last, records_.size()));
}

}  // namespace octet::sim
