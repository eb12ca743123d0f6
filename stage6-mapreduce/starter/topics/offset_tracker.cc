#include "offset_tracker.h"

#include "runtime/check.h"

namespace octet::topics {

void OffsetTracker::received(Offset offset, const std::string& key) {
  YOUR_CODE_HERE;
}

std::optional<Offset> OffsetTracker::next() {
  YOUR_CODE_HERE;
}

void OffsetTracker::processed(Offset offset) {
  YOUR_CODE_HERE;
}

Offset OffsetTracker::position() const {
  YOUR_CODE_HERE;
}

}  // namespace octet::topics
