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

/// The conversation with one client. It has a connection to a server only while a request or a
/// transaction lasts. If a statement changes the connection for later ones, by SET for example, the
/// session keeps it until the client leaves.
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

  /// Returns when the client has left. It can cancel its statements with this key. Throws
  /// std::exception if the client breaks the protocol.
  Task<void> run(std::string_view key);

  /// The connection that the session has now, or null.
  std::shared_ptr<ServerConnection> connection() const { return connection_; }

  /// Ends the client's request if the client has left.
  void check_client();

 private:
  Task<bool> handshake(std::string_view key);
  void release_slot();
  Task<RelayStatus> serve(Batch& request);
  Task<RelayStatus> answer(Batch& request);
  Task<RelayStatus> forward(Batch& request, Statement routed);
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

  Statement kind_ = Statement::write;  // what the current request does
  bool is_stateless_ = false;          // it leaves its connection as it is
  bool has_slot_ = false;
  NodeId server_;                                 // that the router has chosen
  std::shared_ptr<ServerConnection> connection_;  // to this server
  bool is_pinned_ = false;                        // until the client leaves
  bool is_in_transaction_ =
      false;  // as the router knows it; true while the session keeps its connection
  std::optional<Clock::time_point> wrote_at_;  // until the position of the last write is known
  std::string last_error_;                     // why no server has answered
  std::string startup_error_;                  // a server's error that ends the session
};

}  // namespace octet::service::app::postgres
