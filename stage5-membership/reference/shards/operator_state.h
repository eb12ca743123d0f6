#pragma once

#include <map>

#include "messages.h"
#include "sessions.h"

namespace octet::shards {

/// The state machine of the operators: the latest map. Groups ask for it, and move their shards
/// themselves. So an operator that stops or wakes up has nothing to finish or to undo.
class OperatorState {
 public:
  explicit OperatorState(const Config& config) : map_(config.founding) {}

  Letters apply(const Message& message);
  Letters unanswered() const { return {}; }
  const Map& map() const { return map_; }
  std::map<Shard, View::Held> held() const { return {}; }

  bool operator==(const OperatorState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, sessions_);
  }

 private:
  void change(const SetGroups& wish);
  void change(const Move& wish);

  Map map_;
  Sessions sessions_;  // without them, a late copy of a change would move shards back
};

}  // namespace octet::shards
