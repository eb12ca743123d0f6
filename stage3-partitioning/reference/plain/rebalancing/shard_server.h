#pragma once

#include <span>
#include <string>
#include <variant>

#include "shard_state.h"
#include "slot_store.h"

namespace octet::rebalancing {

struct Protocol : ProtocolDefaults {
  using Message = std::variant<slots::SlotStoreProtocol::Message>;
  using Timer = std::variant<slots::SlotStoreProtocol::Timer>;
  using Input = rebalancing::Input;
  using Output = rebalancing::Output;
  using Record = std::variant<slots::SlotStoreProtocol::Record>;
};
using Context = octet::Context<Protocol>;

/// Handles client requests for the slots served here. Keeping all state in the slot store ensures
/// that none is left behind when a slot moves.
class ShardServer {
 public:
  using Protocol = rebalancing::Protocol;
  using View = rebalancing::View;

  explicit ShardServer(const Config& config) : slots_(config.initial_map, config.retry_interval) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);

  void on(const NewMap& input, Context& ctx);
  void on(const Request& request, Context& ctx);
  void on(const slots::SlotStoreProtocol::Message& message, NodeId from, Context& ctx);
  void on(const slots::SlotStoreProtocol::Timer& timer, Context& ctx);

  View view() const;
  bool operator==(const ShardServer&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(slots_);
  }

 private:
  Slot slot_of(const std::string& key) const;
  KeyState state_of(const std::string& key) const;
  Result result_of(const Request& request, Context& ctx);
  void store_key(const std::string& key, const KeyState& state, Context& ctx);

  slots::SlotStore slots_;
};

}  // namespace octet::rebalancing
