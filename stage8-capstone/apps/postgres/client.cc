#include "stage8-capstone/apps/postgres/client.h"

#include <libpq-fe.h>
#include <unistd.h>

#include <asio/posix/stream_descriptor.hpp>
#include <asio/use_awaitable.hpp>
#include <stdexcept>
#include <utility>

#include "runtime/check.h"

namespace octet::service::app::postgres {

using asio::posix::stream_descriptor;

/// Drives libpq's non-blocking API, using Asio to wait until the socket is ready.
class Client::Connection {
 public:
  Connection(asio::io_context& io, const std::string& server)
      : connection_(PQconnectStart(server.c_str()), PQfinish), socket_(io) {}

  asio::awaitable<void> open();
  asio::awaitable<Rows> query(const char* sql, const Values& values);

 private:
  [[noreturn]] void fail() const { fail(PQerrorMessage(connection_.get())); }
  [[noreturn]] static void fail(std::string message) {
    if (message.ends_with('\n')) message.pop_back();
    throw std::runtime_error(message);
  }
  asio::awaitable<void> flush();

  std::unique_ptr<PGconn, decltype(&PQfinish)> connection_;
  stream_descriptor socket_;  // a dup() of libpq's socket, since libpq closes the original
};

asio::awaitable<void> Client::Connection::open() {
  PGconn* const connection = connection_.get();
  if (PQstatus(connection) == CONNECTION_BAD) fail();
  socket_.assign(dup(PQsocket(connection)));

  auto next = PGRES_POLLING_WRITING;
  while (next != PGRES_POLLING_OK) {
    if (next == PGRES_POLLING_FAILED) fail();
    const auto event = next == PGRES_POLLING_READING ? stream_descriptor::wait_read
                                                     : stream_descriptor::wait_write;
    co_await socket_.async_wait(event, asio::use_awaitable);
    next = PQconnectPoll(connection);
  }

  PQsetnonblocking(connection, 1);
  PQsetNoticeProcessor(connection, [](void*, const char*) {}, nullptr);
}

asio::awaitable<void> Client::Connection::flush() {
  int left = 0;
  while ((left = PQflush(connection_.get())) > 0) {
    co_await socket_.async_wait(stream_descriptor::wait_write, asio::use_awaitable);
  }
  if (left < 0) fail();
}

asio::awaitable<Rows> Client::Connection::query(const char* sql, const Values& values) {
  PGconn* const connection = connection_.get();
  std::vector<const char*> texts;
  for (const std::string& value : values) {
    OCTET_CHECK(!value.contains('\0'), "a zero byte would truncate the value");
    texts.push_back(value.c_str());
  }

  if (PQsendQueryParams(connection, sql, static_cast<int>(texts.size()), nullptr, texts.data(),
                        nullptr, nullptr, 0) == 0) {
    fail();
  }
  co_await flush();

  Rows rows;
  for (;;) {
    while (PQisBusy(connection) != 0) {
      co_await socket_.async_wait(stream_descriptor::wait_read, asio::use_awaitable);
      if (PQconsumeInput(connection) == 0) fail();
    }

    const std::unique_ptr<PGresult, decltype(&PQclear)> result(PQgetResult(connection), PQclear);
    if (!result) co_return rows;

    const ExecStatusType status = PQresultStatus(result.get());
    if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
      fail(PQresultErrorMessage(result.get()));
    }

    for (int row = 0; row < PQntuples(result.get()); ++row) {
      rows.emplace_back();
      for (int column = 0; column < PQnfields(result.get()); ++column) {
        rows.back().emplace_back(PQgetvalue(result.get(), row, column));
      }
    }
  }
}

Client::Client(asio::io_context& io, std::string server) : io_(io), server_(std::move(server)) {}

Client::~Client() = default;

asio::awaitable<Rows> Client::query(const char* sql, const Values& values) {
  std::unique_ptr<Connection> connection;
  if (idle_.empty()) {
    connection = std::make_unique<Connection>(io_, server_);
    co_await connection->open();
  } else {
    connection = std::move(idle_.back());
    idle_.pop_back();
  }

  Rows rows = co_await connection->query(sql, values);
  idle_.push_back(std::move(connection));
  co_return rows;
}

}  // namespace octet::service::app::postgres
