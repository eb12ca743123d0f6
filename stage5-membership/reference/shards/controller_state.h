#pragma once

#include <map>
#include <optional>

#include "messages.h"
#include "sessions.h"

namespace octet::shards {

/// The state machine of the controllers: the latest map. Groups ask for it, and move their shards
/// themselves. So a controller that stops or wakes up has nothing to finish or to undo.
class ControllerState {
 public:
  explicit ControllerState(const Config& config) : map_(config.initial_map) {}

  Envelopes apply(const Message& message);
  std::optional<Message> read(const Request&) const { return std::nullopt; }
  Envelopes retransmissions() const { return {}; }
  Message trimmed(Message message) const { return message; }
  const Map& map() const { return map_; }
  std::map<Shard, View::Held> held() const { return {}; }

  bool operator==(const ControllerState&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(map_, sessions_);
  }

 private:
  void change(const SetGroups& command);
  void change(const Move& command);

  Map map_;
  Sessions sessions_;  // without them, a late copy of a change would move shards back
};

}  // namespace octet::shards
