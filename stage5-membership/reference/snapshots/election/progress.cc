#include "progress.h"

#include <algorithm>

namespace octet::raft {

void Progress::on_accepted(Index index) {
  // Replies can be duplicated or reordered, and `match` must never move backward.
  if (index <= match + 1) return;
  match = index - 1;

  // Acknowledgments are cumulative, so one reply can complete several requests.
  while (!window.empty() && end_of_oldest_request() <= index) window.pop_front();
  // After a rewind, a late acknowledgment can cover entries that we have not resent yet.
  next = std::max(next, index);

  // Followers reject a request that would leave a gap. Now that an earlier request has been
  // accepted, we can resend the rest of the window without waiting for the next heartbeat.
  if (has_gap) rewind();
}

void Progress::on_rejected(Index index) {
  // The rejection is stale if the follower has since acknowledged `index`, or if we have already
  // backed up that far.
  if (index <= match || index >= next) return;

  // If the entries that the follower needs are already in flight, a later request has probably
  // overtaken them, and we wait. Should they be lost, the next heartbeat will rewind the window.
  has_gap = !window.empty() && index >= window.front();
  if (has_gap) return;

  // Otherwise the follower's log is too short or has diverged before the window. Every request in
  // flight builds on that mismatch, so we abandon the window and retry from the follower's hint.
  next = index;
  window.clear();
}

void Progress::rewind() {
  // Part of the oldest request might already have been acknowledged.
  if (!window.empty()) next = std::max(window.front(), match + 1);
  window.clear();
  has_gap = false;
}

Index Progress::end_of_oldest_request() const {
  return window.size() == 1 ? next : window[1];
}

}  // namespace octet::raft
