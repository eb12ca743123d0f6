#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "request.h"

namespace octet::shards {

/// The results that clients may still ask for. With them, a call takes effect once, however often
/// it is in a log (Ongaro 2014, §6.3). The sessions belong to a shard, and move with it.
class Sessions {
 public:
  /// Forgets the results that the client of this request no longer needs.
  void handle(const Request& request);

  /// Whether a call that was heard has ended for its client. Then its result is forgotten.
  bool has_ended(const CallId& id) const;

  std::optional<Result> result_of(const CallId& id) const;
  void remember(const CallId& id, const Result& result);

  bool operator==(const Sessions&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(first_open_, results_);
  }

 private:
  std::map<NodeId, CallId> first_open_;  // by client
  std::map<CallId, Result> results_;
};

}  // namespace octet::shards
