#pragma once

#include <map>

#include "messages.h"

namespace octet::shards {

/// The state machine of the operators. Its functions are those of a GroupState.
class OperatorState {
 public:
  explicit OperatorState(const Config& config) : map_(config.founding) {}

  Letters apply(const Message& message);
  Letters unanswered() const;
  std::map<Shard, View::Held> held() const { return {}; }

  bool operator==(const OperatorState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_);  // add your members
  }

 private:
  Map map_;
  // Your members.
};

}  // namespace octet::shards
