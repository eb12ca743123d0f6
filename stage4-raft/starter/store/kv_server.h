#pragma once

#include <span>
#include <variant>
#include <vector>

#include "kv_messages.h"
#include "stage4-raft/api/any_log.h"
#include "store.h"

namespace octet::kv {

using consensus::AnyLog;

/// You may change these lists.
struct ServerProtocol : ProtocolDefaults {
  using Message = std::variant<Request, Reply, Redirect, AnyLog::Protocol::Message>;
  using Timer = std::variant<AnyLog::Protocol::Timer>;
  using Record = std::variant<AnyLog::Protocol::Record>;
};
using ServerContext = octet::Context<ServerProtocol>;

/// A server of the store: a server of the log, and the state machine that applies it. All records
/// on disk belong to the log.
class KvServer {
 public:
  using Protocol = ServerProtocol;
  using View = kv::View;

  KvServer(const raft::Config& config, consensus::Algorithm algorithm) : log_(algorithm, config) {}

  void start(std::span<const Protocol::Record> recovered, ServerContext& ctx);

  void on(const Request& request, NodeId client, ServerContext& ctx);
  void on(const AnyLog::Protocol::Message& message, NodeId server, ServerContext& ctx);
  void on(const AnyLog::Protocol::Timer& timer, ServerContext& ctx);

  // Messages for clients.
  void on(const Reply&, NodeId, ServerContext&) {}
  void on(const Redirect&, NodeId, ServerContext&) {}

  View view() const;
  bool operator==(const KvServer&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(log_, store_);  // add your members
  }

 private:
  /// Handles the outputs of the log, which octet::inside returns.
  using Outputs = std::vector<raft::Output>;
  void handle(const Outputs& outputs, ServerContext& ctx);

  AnyLog log_;  // your Raft, until you do the challenges 4j to 4l
  Store store_;
  // Your members.
};

}  // namespace octet::kv
