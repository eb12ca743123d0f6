#include "stage8-capstone/apps/postgres/session.h"

#include <exception>

#include "stage8-capstone/apps/postgres/statement.h"

namespace octet::service::demo::postgres {
namespace {

/// The types of the messages that end a request: Query, Sync, FunctionCall, Terminate and Flush.
constexpr std::string_view request_ends = "QSFXH";

bool reads(Statement kind) {
  return kind == Statement::read || kind == Statement::begin_read_only;
}

/// The same statement for the primary.
Statement at_primary(Statement kind) {
  if (kind == Statement::read) return Statement::write;
  return kind == Statement::begin_read_only ? Statement::begin : kind;
}

bool is_answered(End end) {
  return end != End::refused && end != End::gone;
}

}  // namespace

Session::~Session() {
  link_.reset();  // the server rolls an open transaction back
  if (has_turn_) pool_.end_turn(id_);
  if (is_pinned_) pool_.unpin();
  health_.router().left(id_);
}

Task<void> Session::run(std::string_view key) {
  if (!co_await handshake(key)) co_return;
  for (;;) {
    Batch request = whole_messages(client_.received(), request_ends);
    if (request_ends.find(request.last) == request_ends.npos) {
      if (!co_await client_.receive()) co_return;
      continue;
    }
    if (request.last == 'H') co_await client_.fail("0A000", "a request has to end with a Sync");
    if (request.last == 'X' || request.last == 'H') co_return;
    if (co_await serve(request) == End::over) co_return;
    client_.take(request.bytes.size());
  }
}

void Session::look() {
  if (!link_ || !client_.is_open() || !client_.has_left()) return;
  link_->close();
  client_.close();
}

/// Lets a server decide whether the client can begin: the primary, or a replica while there is no
/// primary.
Task<bool> Session::handshake(std::string_view key) {
  if (!pool_.acquire(id_)) co_await pool_.turn(id_);
  has_turn_ = true;
  for (std::uint32_t i = 0; !link_ && refusal_.empty() && i < Layout::servers; ++i) {
    kind_ = health_.takes_writes() ? Statement::write : Statement::read;
    if (choose_server(kind_) && !has_own_link()) co_await open();
  }
  const bool is_admitted = link_ != nullptr;
  if (refusal_.empty()) refusal_ = error_message("57P03", problem_);
  const std::string answer =
      is_admitted ? link_->greeting() + message('K', key) + ready_message() : refusal_;
  end_request(false);
  end_turn();
  if (!co_await client_.send(answer)) co_return false;
  co_return is_admitted;
}

void Session::end_turn() {
  if (link_) return;
  has_turn_ = false;
  pool_.end_turn(id_);
}

Task<End> Session::serve(Batch& request) {
  if (!has_turn_ && !pool_.acquire(id_)) co_await pool_.turn(id_);
  const Classification statement = classify(prepared_.sql_of(request.bytes));
  const bool is_alone = !has_turn_ && request.statements == 1;  // otherwise its kind is not enough
  kind_ = is_alone ? statement.kind : Statement::write;
  is_harmless_ = request.statements == 1 && statement.is_harmless;
  has_turn_ = true;
  if (statement.changes_connection && !may_change_link()) {
    co_await client_.fail("53300", "too many sessions keep a connection for their settings");
    co_return End::over;
  }
  End end = co_await answer(request);
  if (!is_answered(end)) end = co_await fail();
  end_turn();
  const bool has_lost_link = is_pinned_ && (!link_ || !link_->is_open());
  co_return has_lost_link ? End::over : end;
}

/// What a statement changes at a replica ends with its read-only transaction. The next transaction
/// may need the primary.
bool Session::may_change_link() {
  const bool is_at_replica = is_in_transaction_ && health_.is_replica(server_);
  if (!is_pinned_ && !is_at_replica) is_pinned_ = pool_.pin();
  return is_pinned_ || is_at_replica;
}

/// A read may need several servers: one may have left a moment ago, and a replica refuses what it
/// does not have yet, and statements that write. The primary has the last word.
Task<End> Session::answer(Batch& request) {
  End end = End::gone;
  for (std::uint32_t i = 0; reads(kind_) && end == End::gone && i < Layout::servers; ++i) {
    end = co_await ask(request, read_for_router());
  }
  if (is_answered(end)) co_return end;
  end = co_await ask(request, at_primary(kind_));
  if (is_answered(end)) wrote_at_ = Clock::now();
  co_return end;
}

/// Lets the server answer that the router chooses for such a statement.
Task<End> Session::ask(Batch& request, Statement routed) {
  if (choose_server(routed) && !has_own_link()) co_await open();
  End end = End::gone;
  if (link_) {
    health_.count(server_);
    link_->needs_reset = link_->needs_reset || !is_harmless_;
    if (request.last == 'S') co_await prepare(request);
    end = co_await relay(client_, request, *link_, reads(kind_) && health_.is_replica(server_));
    if (end == End::gone) health_.suspect(server_);
  }
  end_request(end == End::in_transaction);
  co_return end;
}

/// Until the position of the session's last write is known, only the primary surely has it.
Statement Session::read_for_router() {
  if (!wrote_at_) return kind_;
  const auto position = health_.position_after(*wrote_at_);
  if (!position) return at_primary(kind_);
  health_.router().written(id_, *position);
  wrote_at_.reset();
  return kind_;
}

/// Asks the router, and gets an idle connection if there is one. False if no server can take the
/// statement.
bool Session::choose_server(Statement routed) {
  const std::optional<NodeId> server = health_.router().route(id_, routed);
  if (!server) {
    problem_ = "the transaction is lost, because another server is the primary now";
    is_in_transaction_ = false;
    link_.reset();
    return false;
  }
  if (routed == Statement::begin || routed == Statement::begin_read_only) is_in_transaction_ = true;
  if (link_) return true;
  if (reads(kind_) ? !health_.is_up(*server) : !health_.takes_writes()) {
    problem_ = reads(kind_) ? "no database server can answer this at the moment"
                            : "no database server takes writes at the moment";
    return false;
  }
  server_ = *server;
  link_ = pool_.idle(server_, startup_, id_);
  return true;
}

/// Opens a connection, or resets an idle one that another session has used.
Task<void> Session::open() {
  try {
    if (link_ && link_->needs_reset) co_await link_->reset();
    if (link_ && !link_->is_open()) link_.reset();
    if (!link_) link_ = co_await pool_.open(server_, startup_);
    link_->user = id_;
  } catch (const Refusal& refusal) {
    refusal_ = refusal.error;
    problem_ = refusal.what();
  } catch (const std::exception& error) {
    health_.suspect(server_);
    problem_ = error.what();
  }
}

/// Prepares the statements of the request that this connection does not have.
Task<void> Session::prepare(const Batch& request) {
  const std::string missing = prepared_.missing(request.bytes, link_->statements);
  if (!missing.empty()) co_await link_->run(missing);
}

/// Tells the router about the transaction. Without one, other sessions can have the connection. A
/// session that keeps its connection is like one whose transaction never ends.
void Session::end_request(bool is_in_transaction) {
  is_in_transaction = is_in_transaction || (is_pinned_ && link_);
  if (is_in_transaction != is_in_transaction_) {
    health_.router().route(id_, is_in_transaction ? Statement::begin : Statement::end);
  }
  is_in_transaction_ = is_in_transaction;
  if (is_in_transaction) return;
  if (link_) pool_.release_link(server_, std::move(link_));
  link_.reset();
}

/// The code says that nothing has happened, and that the client can try again.
Task<End> Session::fail() {
  const bool is_told = co_await client_.fail("40001", problem_);
  co_return is_told ? End::complete : End::over;
}

}  // namespace octet::service::demo::postgres
