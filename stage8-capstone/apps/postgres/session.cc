#include "stage8-capstone/apps/postgres/session.h"

#include <exception>
#include <stdexcept>

#include "stage8-capstone/apps/postgres/statement.h"

namespace octet::service::app::postgres {
namespace {

/// How far add_to_startup() lets a startup message grow. Servers reject one over 10,000 bytes.
constexpr std::size_t max_extended_startup_bytes = 1'000;

/// Whether any Parse in `messages` contains a statement that changes connection state.
bool any_changes_connection(std::string_view messages) {
  for (; !messages.empty(); messages.remove_prefix(first_message(messages).size())) {
    if (messages.starts_with('P') && classify(sql_text(messages)).changes_connection) return true;
  }
  return false;
}

bool reads(Statement kind) {
  return kind == Statement::read || kind == Statement::begin_read_only;
}

/// Returns the equivalent kind of statement that the router will send to the primary.
Statement at_primary(Statement kind) {
  if (kind == Statement::read) return Statement::write;
  return kind == Statement::begin_read_only ? Statement::begin : kind;
}

bool is_answered(RelayStatus status) {
  return status != RelayStatus::refused && status != RelayStatus::server_lost;
}

}  // namespace

Session::~Session() {
  connection_.reset();  // makes the server roll back any open transaction
  if (has_slot_) pool_.release_slot(id_);
  if (is_pinned_) pool_.unpin();
  health_.router().left(id_);
}

Task<void> Session::run(std::string_view key) {
  if (!co_await handshake(key)) co_return;

  std::string exceeded_limit;
  try {
    co_await serve_requests();
  } catch (const std::length_error& error) {
    exceeded_limit = error.what();
  }
  if (!exceeded_limit.empty()) co_await client_.hang_up("54000", exceeded_limit);
}

Task<void> Session::serve_requests() {
  for (;;) {
    std::optional<Batch> request = client_.next_request();
    if (!request) {
      if (!co_await client_.receive()) co_return;
      continue;
    }
    if (request->last == 'X') co_return;
    if (co_await serve(*request) == RelayStatus::client_lost) co_return;
    client_.consume(request->bytes.size());
  }
}

void Session::check_client() {
  if (!connection_ || !client_.is_open() || !client_.has_disconnected()) return;
  connection_->close();
  client_.close();
}

/// Delegates the decision to admit the client to the primary, or to a replica if no primary is
/// writable.
Task<bool> Session::handshake(std::string_view key) {
  if (!pool_.acquire(id_)) co_await pool_.wait_for_slot(id_);
  has_slot_ = true;

  for (std::uint32_t i = 0; !connection_ && startup_error_.empty() && i < Layout::servers; ++i) {
    kind_ = health_.is_writable() ? Statement::write : Statement::read;
    if (choose_server(kind_) && !has_own_connection()) co_await open();
  }

  const bool is_admitted = connection_ != nullptr;
  if (startup_error_.empty()) startup_error_ = error_message("57P03", last_error_);
  const std::string answer =
      is_admitted ? connection_->startup_response() + message('K', key) + ready_message()
                  : startup_error_;

  end_request(/*is_in_transaction=*/false);
  release_slot();
  if (!co_await client_.send(answer)) co_return false;
  co_return is_admitted;
}

void Session::release_slot() {
  if (connection_) return;
  has_slot_ = false;
  pool_.release_slot(id_);
}

Task<RelayStatus> Session::serve(Batch& request) {
  if (!has_slot_ && !pool_.acquire(id_)) co_await pool_.wait_for_slot(id_);

  const std::string_view sql = prepared_.sql_of(request.bytes);
  const Classification statement = classify(sql);
  // We can route by the statement's kind only if no other statement shares its transaction.
  const bool is_standalone = !has_slot_ && request.statements == 1 && request.last != 'H';
  kind_ = is_standalone ? statement.kind : Statement::write;
  is_stateless_ = request.statements == 1 && statement.is_stateless;
  has_slot_ = true;

  const bool changes_connection = statement.changes_connection ||
                                  (request.statements > 1 && any_changes_connection(request.bytes));
  const bool needs_pin = changes_connection && !(is_standalone && add_to_startup(sql));
  if (needs_pin && !may_change_connection()) {
    co_await client_.fail("53300",
                          "too many sessions have pinned a connection by changing its state");
    co_return RelayStatus::client_lost;
  }

  RelayStatus status = co_await answer(request);
  if (!is_answered(status) || status == RelayStatus::interrupted) {
    status = co_await report_failure(status, is_standalone && statement.commits_itself);
  }

  release_slot();
  const bool has_lost_connection = is_pinned_ && (!connection_ || !connection_->is_open());
  co_return has_lost_connection ? RelayStatus::client_lost : status;
}

/// Tells the client that no server has answered. If the request could be part of a transaction, we
/// also hang up, as a crashed server would. Otherwise, a client that carried on after the error
/// would have each of the transaction's remaining statements committed on its own.
Task<RelayStatus> Session::report_failure(RelayStatus status, bool is_own_transaction) {
  std::string code = is_own_transaction ? "40001" : "08006";  // both imply that nothing happened
  if (status == RelayStatus::interrupted) {
    code = "08007";
    last_error_ = "lost the connection to the server; the statement may have been executed";
  }

  if (!is_own_transaction) {
    co_await client_.hang_up(code, last_error_);
    co_return RelayStatus::client_lost;
  }

  const bool is_sent = co_await client_.fail(code, last_error_);
  co_return is_sent ? RelayStatus::complete : RelayStatus::client_lost;
}

/// If `sql` is a SET that a driver sends routinely, adds the setting to the startup message and
/// returns true. The setting then applies on every connection, so the session need not be pinned.
bool Session::add_to_startup(std::string_view sql) {
  const std::optional<Setting> setting = driver_setting(sql);
  if (!setting || startup_.size() + sql.size() > max_extended_startup_bytes) return false;
  startup_ = with_setting(startup_, setting->name, setting->value);
  return true;
}

/// Pins the session if necessary and returns whether the change is allowed. We never pin to a
/// replica, because the next transaction might need the primary, so a change there lasts only for
/// the read-only transaction.
bool Session::may_change_connection() {
  const bool is_at_replica = is_in_transaction_ && health_.is_replica(server_);
  if (!is_pinned_ && !is_at_replica) is_pinned_ = pool_.pin();
  return is_pinned_ || is_at_replica;
}

/// Retries a read elsewhere if a replica has just failed. If a replica returns an error, perhaps
/// because it lags or because the statement actually writes, we fall back to the primary.
Task<RelayStatus> Session::answer(Batch& request) {
  RelayStatus status = RelayStatus::server_lost;
  for (std::uint32_t i = 0;
       reads(kind_) && status == RelayStatus::server_lost && i < Layout::servers; ++i) {
    status = co_await forward(request, read_for_router());
  }
  if (is_answered(status)) co_return status;

  status = co_await forward(request, at_primary(kind_));
  if (is_answered(status) && request.last != 'H') wrote_at_ = Clock::now();
  co_return status;
}

/// Forwards the request to the server that the router chooses for a statement of kind `routed`.
Task<RelayStatus> Session::forward(Batch& request, Statement routed) {
  if (choose_server(routed) && !has_own_connection()) co_await open();

  RelayStatus status = RelayStatus::server_lost;
  if (connection_) {
    health_.count_request(server_);
    connection_->needs_reset = connection_->needs_reset || !is_stateless_;
    if (request.steps > 0) co_await prepare(request);
    status =
        co_await relay(client_, request, *connection_, reads(kind_) && health_.is_replica(server_));
    if (status == RelayStatus::server_lost) health_.suspect(server_);
  }

  // A client that has only prepared a statement might not send its Sync for hours, so we send one
  // ourselves to free the connection.
  const bool only_prepares = request.last == 'H' && request.statements == 0 && !is_in_transaction_;
  if (only_prepares && status == RelayStatus::in_transaction) {
    co_await connection_->sync();
    status = RelayStatus::complete;
  }

  end_request(status == RelayStatus::in_transaction);
  co_return status;
}

/// To provide read-your-writes, we read from the primary until the position of the session's last
/// write is known.
Statement Session::read_for_router() {
  if (!wrote_at_) return kind_;
  const auto position = health_.position_after(*wrote_at_);
  if (!position) return at_primary(kind_);
  health_.router().written(id_, *position);
  wrote_at_.reset();
  return kind_;
}

/// Consults the router and takes an idle connection if possible, returning false if no server can
/// execute the statement.
bool Session::choose_server(Statement routed) {
  const std::optional<NodeId> server = health_.router().route(id_, routed);
  if (!server) {
    last_error_ = "the transaction was aborted by a failover";
    is_in_transaction_ = false;
    connection_.reset();
    return false;
  }

  if (routed == Statement::begin || routed == Statement::begin_read_only) is_in_transaction_ = true;
  if (connection_) return true;

  if (reads(kind_) ? !health_.is_up(*server) : !health_.is_writable()) {
    last_error_ = reads(kind_) ? "no database server is available for reads"
                               : "no database server is available for writes";
    return false;
  }

  server_ = *server;
  connection_ = pool_.idle(server_, startup_, id_);
  return true;
}

/// Opens a connection, or resets an idle one that another session has used.
Task<void> Session::open() {
  try {
    if (connection_ && connection_->needs_reset) co_await connection_->reset();
    if (connection_ && !connection_->is_open()) connection_.reset();
    if (!connection_) connection_ = co_await pool_.open(server_, startup_);
    connection_->user = id_;
  } catch (const StartupError& refusal) {
    startup_error_ = refusal.error;
    last_error_ = refusal.what();
  } catch (const std::exception& error) {
    health_.suspect(server_);
    last_error_ = error.what();
  }
}

/// Prepares any statements that the request needs but this connection is missing.
Task<void> Session::prepare(const Batch& request) {
  const std::string missing = prepared_.missing(request.bytes, connection_->statements);
  if (!missing.empty()) co_await connection_->run(missing);
}

/// Reports the transaction state to the router and releases the connection unless a transaction is
/// open. We treat a pinned session as one endless transaction.
void Session::end_request(bool is_in_transaction) {
  is_in_transaction = is_in_transaction || (is_pinned_ && connection_);

  if (is_in_transaction != is_in_transaction_) {
    health_.router().route(id_, is_in_transaction ? Statement::begin : Statement::end);
  }

  is_in_transaction_ = is_in_transaction;
  if (is_in_transaction) return;
  if (connection_) pool_.release_connection(server_, std::move(connection_));
  connection_.reset();
}

}  // namespace octet::service::app::postgres
