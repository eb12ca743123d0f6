#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "stage8-capstone/apps/postgres/client_connection.h"
#include "stage8-capstone/apps/postgres/health_checker.h"
#include "stage8-capstone/apps/postgres/pool.h"
#include "stage8-capstone/apps/postgres/prepared.h"
#include "stage8-capstone/apps/postgres/relay.h"

namespace octet::service::app::postgres {

/// Serves one client using transaction pooling, in which a server connection is held only for the
/// duration of a request or transaction. However, a statement that changes connection state, such
/// as SET, pins the connection until the client disconnects.
class Session {
 public:
  /// `startup` is the client's first message.
  Session(Pool& pool, HealthChecker& health, SessionId id, ClientConnection client,
          std::string startup)
      : pool_(pool),
        health_(health),
        id_(id),
        client_(std::move(client)),
        startup_(std::move(startup)) {}
  ~Session();
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  /// Serves the client until it disconnects, issuing `key` as the cancel key. Throws std::exception
  /// if the client violates the protocol.
  Task<void> run(std::string_view key);

  /// Returns the server connection currently held, or null.
  std::shared_ptr<ServerConnection> connection() const { return connection_; }

  /// Aborts the current request if the client has disconnected.
  void check_client();

 private:
  Task<bool> handshake(std::string_view key);
  Task<void> serve_requests();
  void release_slot();
  Task<RelayStatus> serve(Batch& request);
  Task<RelayStatus> answer(Batch& request);
  Task<RelayStatus> forward(Batch& request, Statement routed);
  Task<RelayStatus> report_failure(RelayStatus status, bool is_own_transaction);
  bool add_to_startup(std::string_view sql);
  bool may_change_connection();
  Statement read_for_router();
  bool choose_server(Statement routed);
  bool has_own_connection() const { return connection_ && connection_->user == id_; }
  Task<void> open();
  Task<void> prepare(const Batch& request);
  void end_request(bool is_in_transaction);

  Pool& pool_;
  HealthChecker& health_;
  SessionId id_;
  ClientConnection client_;
  std::string startup_;
  PreparedStatements prepared_;

  Statement kind_ = Statement::write;  // classifies the current request
  bool is_stateless_ = false;          // the request won't change connection state
  bool has_slot_ = false;
  NodeId server_;                                 // chosen by the router
  std::shared_ptr<ServerConnection> connection_;  // to server_
  bool is_pinned_ = false;                        // holds connection_ until the client leaves
  bool is_in_transaction_ = false;  // as reported to the router; also true while pinned
  /// When the session last wrote. It is cleared once we learn that write's position in the log.
  std::optional<Clock::time_point> wrote_at_;
  std::string last_error_;     // reported if no server can respond
  std::string startup_error_;  // fatal error to send during the handshake
};

}  // namespace octet::service::app::postgres
