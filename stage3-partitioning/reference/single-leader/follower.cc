#include "follower.h"

#include <algorithm>

namespace octet::single_leader {

void Follower::on_ack(Index index) {
  if (index <= match) return;
  match = index;
  next = match + 1;
  in_flight = false;
}

void Follower::on_mismatch(Index position) {
  if (position <= match || position >= next) return;  // a stale or duplicate reply
  next = position;
  in_flight = false;
}

}  // namespace octet::single_leader
