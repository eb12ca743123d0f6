#include "progress.h"

#include <algorithm>

namespace octet::raft {

void Progress::on_accepted(Index index) {
  if (index <= match + 1) return;
  match = index - 1;
  while (!window.empty() && (window.size() == 1 ? next : window[1]) <= index) window.pop_front();
  next = std::max(next, index);
  if (has_gap) rewind();
}

void Progress::on_rejected(Index index) {
  if (index <= match || index >= next) return;
  has_gap = !window.empty() && index >= window.front();  // the missing entries are in flight
  if (has_gap) return;
  next = index;
  window.clear();
}

void Progress::rewind() {
  if (!window.empty()) next = std::max(window.front(), match + 1);
  window.clear();
  has_gap = false;
}

}  // namespace octet::raft
