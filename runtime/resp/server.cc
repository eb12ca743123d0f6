#include "runtime/resp/server.h"

#include <fmt/format.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cstdio>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/resp/builtin.h"
#include "runtime/resp/replies.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/lingering_close.h"
#include "runtime/tcp/spawn.h"

namespace octet::resp {
namespace {

/// False if the client has closed the connection.
asio::awaitable<bool> write(asio::ip::tcp::socket& socket, std::string_view text) {
  asio::error_code error;
  co_await asio::async_write(socket, asio::buffer(text),
                             asio::redirect_error(asio::use_awaitable, error));
  co_return !error;
}

/// Reply type for builtin_reply() that encodes directly to bytes.
struct Encoded {
  std::string bytes;

  static Encoded make_simple(std::string_view text) { return {simple(text)}; }
  static Encoded make_error(std::string_view text) { return {error(text)}; }
  static Encoded make_integer(std::int64_t number) { return {integer(number)}; }
  static Encoded make_bulk(std::string_view text) { return {bulk(text)}; }
  static Encoded make_array(const std::vector<Encoded>& items) {
    Encoded all{fmt::format("*{}\r\n", items.size())};
    for (const Encoded& item : items) all.bytes += item.bytes;
    return all;
  }
};

/// Session and protocol state for one client.
class Connection {
 public:
  explicit Connection(Server::Session session) : session_(std::move(session)) {}

  asio::awaitable<std::string> reply_to(const Request& request) {
    const std::vector<std::string_view> words(request.begin(), request.end());
    const std::string name = to_upper(words[0]);
    has_quit_ = name == "QUIT";

    if (name == "HELLO" && words.size() > 1 && words[1] == "2") has_resp3_ = false;
    if (name == "HELLO" && (words.size() > 1 ? words[1] == "3" : has_resp3_)) {
      has_resp3_ = true;
      co_return hello3();
    }

    if (const auto builtin = builtin_reply<Encoded>(words)) co_return builtin->bytes;
    std::string reply = co_await session_(request);
    // Of the replies that we use, only nil needs a different encoding in RESP3.
    if (has_resp3_ && reply == nil()) reply = "_\r\n";
    co_return reply;
  }

  bool has_quit() const { return has_quit_; }

 private:
  /// In RESP3, the reply to HELLO is a map rather than an array.
  static std::string hello3() {
    return "%3\r\n" + bulk("server") + bulk("octet") + bulk("version") + bulk(redis_version) +
           bulk("proto") + integer(3);
  }

  Server::Session session_;
  bool has_resp3_ = false;
  bool has_quit_ = false;
};

/// Handles all buffered requests, returning false if the connection should be closed.
asio::awaitable<bool> answer_all(Connection& connection, RequestReader& requests,
                                 asio::ip::tcp::socket& socket, tcp::Connections::Entry& entry) {
  while (const auto request = requests.next()) {
    if (request->empty()) continue;  // Redis also ignores empty requests
    entry.set_busy();
    const std::string reply = co_await connection.reply_to(*request);
    entry.set_idle();  // allow eviction during the write, in case the client stops reading
    if (!co_await write(socket, reply)) co_return false;
    if (connection.has_quit()) co_return false;
  }

  if (!requests.is_broken()) co_return true;
  co_await write(socket, error("ERR Protocol error: " + requests.problem()));
  co_await tcp::lingering_close(socket);  // the client may still be sending the request
  co_return false;
}

}  // namespace

Server::Server(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
               std::function<Session()> connect)
    : io_(io), acceptor_(io, listen), connect_(std::move(connect)) {
  const auto begin = [this](asio::ip::tcp::socket socket) {
    asio::co_spawn(io_, serve(std::move(socket)), tcp::rethrow);
  };
  asio::co_spawn(io_, tcp::accept_each(acceptor_, begin), tcp::rethrow);
}

/// We stop reading while a request is pending, which applies backpressure to a pipelining client
/// instead of buffering its requests.
asio::awaitable<void> Server::serve(asio::ip::tcp::socket socket) {
  asio::error_code error;
  socket.set_option(asio::ip::tcp::no_delay(true), error);

  Connection connection(connect_());
  RequestReader requests;
  std::array<char, 16U << 10> piece;
  tcp::Connections::Entry entry(connections_, socket);

  bool is_open = true;
  while (is_open) {
    const std::size_t size = co_await socket.async_read_some(
        asio::buffer(piece), asio::redirect_error(asio::use_awaitable, error));
    if (error) break;
    requests.feed({piece.data(), size});
    is_open = co_await answer_all(connection, requests, socket, entry);
  }
}

void print_usage(const asio::ip::tcp::endpoint& listen) {
  const asio::ip::address ip = listen.address();
  const bool is_default = ip.is_unspecified() || ip == asio::ip::address_v4::loopback();
  const std::string host = is_default ? "" : " -h " + ip.to_string();
  std::printf("for Redis clients: redis-cli%s -p %u\n", host.c_str(), listen.port());
}

}  // namespace octet::resp
