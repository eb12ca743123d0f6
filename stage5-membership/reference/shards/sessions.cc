#include "sessions.h"

#include <algorithm>

namespace octet::shards {

void Sessions::handle(const Request& request) {
  const NodeId client = request.id.client;
  CallId& first_open = first_open_[client];
  first_open = std::max(first_open, CallId{client, request.id.incarnation, request.first_open});
  results_.erase(results_.lower_bound(CallId{client, 0, 0}), results_.lower_bound(first_open));
}

bool Sessions::has_ended(const CallId& id) const {
  return id < first_open_.at(id.client);
}

std::optional<Result> Sessions::result_of(const CallId& id) const {
  const auto known = results_.find(id);
  if (known == results_.end()) return std::nullopt;
  return known->second;
}

void Sessions::remember(const CallId& id, const Result& result) {
  results_[id] = result;
}

}  // namespace octet::shards
