#include "stage5-membership/apps/locks/lock_server.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <functional>
#include <stdexcept>
#include <utility>
#include <variant>

#include "runtime/parse.h"
#include "runtime/resp/commands.h"
#include "runtime/resp/replies.h"
#include "runtime/tcp/spawn.h"

namespace octet::locks::demo {
namespace {

using namespace std::chrono_literals;

constexpr Duration tick_interval = 100ms;  // bounds the delay in noticing an expired lease
constexpr Duration reply_timeout = 500ms;  // after this long we reply WAITING
constexpr std::uint64_t snapshot_interval = 10'000;
constexpr std::uint64_t max_lease_ms = 3'600'000;

const std::string not_leader = resp::error("NOTLEADER try another server");
const std::string no_session = resp::error("NOSESSION the session has expired or does not exist");
const std::string waiting_error = resp::error("WAITING retry the command");

std::uint64_t parse_number(const std::string& word) {
  if (const auto number = to_integer<std::uint64_t>(word)) return *number;
  throw std::invalid_argument("session, lease and request must be numbers");
}

Operation parse_open(const resp::Request& command) {
  const std::uint64_t lease_ms = std::min(parse_number(command[2]), max_lease_ms);
  return Open{parse_number(command[1]), std::chrono::milliseconds(lease_ms)};
}

template <class SessionCommand>
Operation parse_session_command(const resp::Request& command) {
  return SessionCommand{parse_number(command[1])};
}

template <class LockCommand>
Operation parse_lock_command(const resp::Request& command) {
  return LockCommand{parse_number(command[1]), command[2], parse_number(command[3])};
}

/// Parses any command except ROLE into a lock table operation or an error reply.
resp::Parsed<Operation> parse_command(const resp::Request& command) try {
  // Each entry has the minimum and maximum number of words, including the name, and a parser.
  static const resp::Commands<Operation> all("OPEN, RENEW, ACQUIRE, RELEASE, CLOSE and ROLE",
                                             {{"OPEN", {3, 3, parse_open}},
                                              {"RENEW", {2, 2, parse_session_command<Renew>}},
                                              {"ACQUIRE", {4, 4, parse_lock_command<Acquire>}},
                                              {"RELEASE", {4, 4, parse_lock_command<Release>}},
                                              {"CLOSE", {2, 2, parse_session_command<Close>}}});
  return all.parse_command(command);
} catch (const std::invalid_argument& error) {
  return resp::error(std::string("ERR ") + error.what());
}

SessionId session_of(const Operation& operation) {
  const auto session = [](const auto& command) -> SessionId {
    if constexpr (requires { command.session; }) return command.session;
    return 0;  // a Tick or Elected, which no client sends
  };
  return std::visit(session, operation);
}

}  // namespace

LockServer::LockServer(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                       tcp::Runner& runner, std::unique_ptr<SavedTable> table)
    : io_(io),
      runner_(runner),
      table_(std::move(table)),
      replica_{*table_, snapshot_interval},
      server_(io, listen, [this] {
        return [this](const resp::Request& request) { return handle_request(request); };
      }) {
  runner_.on_output = [this](const Bytes& bytes) {
    raft::AnyOutput output;
    decode(bytes, output);
    handle(output);
  };
  asio::co_spawn(io_, [this] { return propose_ticks(); }, tcp::rethrow);
}

asio::awaitable<std::string> LockServer::handle_request(const resp::Request& request) {
  if (resp::to_upper(request[0]) == "ROLE") {
    co_return resp::simple(check_leadership() ? "leader" : "follower");
  }
  const auto operation = parse_command(request);
  if (const auto* refusal = std::get_if<std::string>(&operation)) co_return *refusal;
  co_return co_await execute(std::get<Operation>(operation));
}

/// Proposes the command and waits until it is applied or, for Acquire, granted. By replying WAITING
/// after reply_timeout, we allow the client to tell a long wait from a paused server.
asio::awaitable<std::string> LockServer::execute(Operation operation) {
  co_await runner_.wait_for_capacity();
  if (!check_leadership()) co_return not_leader;

  const auto call = calls_.insert(
      calls_.end(), Call{operation, entry_of(operation), asio::steady_timer(io_, reply_timeout)});
  propose(call->entry);

  asio::error_code ignored;  // cancelling the timer wakes this coroutine
  if (call->reply.empty()) {
    co_await call->timer.async_wait(asio::redirect_error(asio::use_awaitable, ignored));
  }

  const std::string reply = call->reply.empty() ? waiting_error : call->reply;
  calls_.erase(call);
  co_return reply;
}

/// Proposes a Tick periodically while clients are waiting, because the lock table checks for
/// expired sessions only when it applies a command.
asio::awaitable<void> LockServer::propose_ticks() {
  asio::steady_timer pause(io_);
  while (true) {
    pause.expires_after(tick_interval);
    co_await pause.async_wait(asio::use_awaitable);
    co_await runner_.wait_for_capacity();
    if (check_leadership() && !calls_.empty()) propose(entry_of(Tick{}));
  }
}

/// Returns whether this server is the leader. In a new term we first propose Elected, to signal
/// that timestamps now come from a different clock (5f.4). Calls from earlier terms fail, because
/// their entries might have been lost.
bool LockServer::check_leadership() {
  const auto view = std::any_cast<raft::View>(runner_.node().view());
  const bool is_leader = view.role == raft::Role::leader;
  if (is_leader && view.term == term_) return true;
  complete_calls([](const Call&) { return true; }, not_leader);
  if (!is_leader) return false;

  term_ = view.term;
  propose(entry_of(Elected{}));
  return true;
}

/// Encodes a command with a strictly increasing timestamp, which makes this leader's entries
/// unique.
Bytes LockServer::entry_of(const Operation& operation) {
  last_timestamp_ = std::max(runner_.now(), last_timestamp_ + 1ns);
  return encode(Command{last_timestamp_, operation});
}

void LockServer::propose(const Bytes& entry) {
  runner_.input(encode(raft::AnyInput(raft::Propose{entry})));
}

void LockServer::handle(const raft::AnyOutput& output) {
  if (const auto* refusal = std::get_if<raft::NotLeader>(&output)) {
    complete_calls([&](const Call& call) { return call.entry == refusal->command; }, not_leader);
    return;
  }

  replica_.handle(output, std::bind_front(&LockServer::on_applied, this));
  if (const auto snapshot = replica_.snapshot_if_due()) {
    // Defer the input, since we are still inside the node's output callback.
    asio::post(io_, [this, input = encode(raft::AnyInput(*snapshot))] { runner_.input(input); });
  }
}

void LockServer::on_applied(const raft::Committed& entry, const std::vector<Event>& events) {
  for (const Event& event : events) notify(event);
  const auto is_executed = [&](const Call& call) {
    return call.entry == entry.command && !std::holds_alternative<Acquire>(call.operation);
  };
  complete_calls(is_executed, resp::simple("OK"));
}

/// Replies to the local calls that `event` affects, if there are any.
void LockServer::notify(const Event& event) {
  if (const auto* granted = std::get_if<Granted>(&event)) {
    const auto is_waiting = [&](const Call& call) {
      const auto* acquire = std::get_if<Acquire>(&call.operation);
      return acquire != nullptr && acquire->session == granted->session &&
             acquire->lock == granted->lock && acquire->request == granted->request;
    };
    complete_calls(is_waiting, resp::integer(static_cast<std::int64_t>(granted->token)));
    return;
  }

  const SessionId expired = std::holds_alternative<Expired>(event)
                                ? std::get<Expired>(event).session
                                : std::get<NoSession>(event).session;
  complete_calls([&](const Call& call) { return session_of(call.operation) == expired; },
                 no_session);
}

template <class Predicate>
void LockServer::complete_calls(Predicate matches, const std::string& reply) {
  for (Call& call : calls_) {
    if (!call.reply.empty() || !matches(call)) continue;
    call.reply = reply;
    call.timer.cancel();
  }
}

}  // namespace octet::locks::demo
