#include "kv_server.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "commands.h"
#include "echo/connection.h"
#include "keyspace.h"
#include "resp_codec.h"

namespace octet::sockets {
namespace {

asio::awaitable<void> serve(std::shared_ptr<Connection> connection, std::shared_ptr<Keyspace> keys,
                            RespLimits limits) {
  CommandDecoder decoder(limits);
  bool keep_open = true;
  while (keep_open) {
    const std::string_view bytes = co_await connection->read();
    if (bytes.empty()) break;
    decoder.feed(bytes);

    std::string replies;
    while (const auto command = keep_open ? decoder.next() : std::nullopt) {
      if (command->empty()) continue;
      append_resp(replies, execute(*keys, *command, Clock::now()));
      keep_open = !is_quit(*command);
      // Because a short command can produce a huge reply, we need to apply backpressure even
      // between the commands of a single read.
      if (replies.size() > Connection::high_watermark) {
        connection->send(std::exchange(replies, {}));
        co_await connection->drain(Connection::high_watermark);
        if (connection->peer().port() == 0) co_return;  // the connection has closed
      }
    }

    if (const auto error = decoder.error()) {
      append_resp(replies, RespValue::make_error("ERR " + *error));
      keep_open = false;
    }

    connection->send(replies);
    co_await connection->drain(Connection::high_watermark);
  }
}

}  // namespace

KvServer::KvServer(asio::io_context& io, asio::ip::tcp::endpoint at, KvConfig config)
    : listener_(io, at, [keys = std::make_shared<Keyspace>(), config](auto connection) {
        return serve(std::move(connection), keys, config.limits);
      }) {}

std::uint16_t KvServer::port() const {
  return listener_.port();
}

void KvServer::stop() {
  listener_.stop();
}

}  // namespace octet::sockets
