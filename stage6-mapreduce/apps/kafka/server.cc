#include "stage6-mapreduce/apps/kafka/server.h"

#include <fmt/format.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/completion_condition.hpp>
#include <asio/read.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <cstdint>
#include <stdexcept>
#include <utility>

#include "runtime/tcp/accept.h"
#include "runtime/tcp/spawn.h"

namespace octet::kafka {
namespace {

struct UnacknowledgedWriteFailed : std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace

Server::Server(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
               RefusalHandler on_refusal)
    : io_(io), acceptor_(io, listen), on_refusal_(std::move(on_refusal)) {
  const auto begin = [this](asio::ip::tcp::socket socket) {
    asio::co_spawn(io_, serve(std::move(socket)), tcp::rethrow);
  };
  asio::co_spawn(io_, tcp::accept_each(acceptor_, begin), tcp::rethrow);
}

asio::awaitable<void> Server::serve(asio::ip::tcp::socket socket) {
  try {
    co_await serve_connection(socket);
  } catch (const DecodeError& error) {
    on_refusal_(fmt::format("refused a Kafka client: {}", error.what()));
  } catch (const UnacknowledgedWriteFailed& error) {
    on_refusal_(fmt::format("disconnected a Kafka client: {}", error.what()));
  }
}

/// A closed connection is the only way for a producer with acks=0 to learn of an error. It then
/// refreshes its metadata, instead of writing to a former leader indefinitely.
void Server::check_unsent(const Produce::Reply& reply) {
  for (const auto& [topic, outcomes] : reply.topics) {
    for (const Produce::Outcome& outcome : outcomes) {
      if (outcome.error == Error::none) continue;
      throw UnacknowledgedWriteFailed(
          fmt::format("its write to partition {} with acks=0 failed with error code {}",
                      outcome.number, static_cast<int>(outcome.error)));
    }
  }
}

/// Allocates memory as bytes arrive instead of trusting the announced request size.
asio::awaitable<void> Server::serve_connection(asio::ip::tcp::socket& socket) {
  asio::error_code error;
  tcp::Connections::Entry entry(connections_, socket);
  socket.set_option(asio::ip::tcp::no_delay(true), error);

  while (true) {
    std::string head(sizeof(std::uint32_t), '\0');
    co_await asio::async_read(socket, asio::buffer(head),
                              asio::redirect_error(asio::use_awaitable, error));
    if (error) co_return;
    const std::size_t size = read<std::uint32_t>(head);
    if (size > max_request_bytes) {
      throw DecodeError(fmt::format("a request of {} bytes exceeds the limit of {} bytes", size,
                                    max_request_bytes));
    }

    std::string request;
    co_await asio::async_read(socket, asio::dynamic_buffer(request, size),
                              asio::transfer_exactly(size),
                              asio::redirect_error(asio::use_awaitable, error));
    if (error) co_return;

    entry.set_busy();
    const std::string reply = co_await answer(request);
    entry.set_idle();
    if (reply.empty()) continue;

    head = write(static_cast<std::uint32_t>(reply.size()));
    const std::array<asio::const_buffer, 2> both = {asio::buffer(head), asio::buffer(reply)};
    co_await asio::async_write(socket, both, asio::redirect_error(asio::use_awaitable, error));
    if (error) co_return;
  }
}

/// Returns the reply including the header, or an empty string if the client expects no reply.
/// Throws DecodeError if the request is invalid.
asio::awaitable<std::string> Server::answer(std::string_view request) const {
  Reader reader(request, /*version=*/0);
  RequestHeader header;
  reader.read(header);

  std::string reply = write(header.correlation_id);
  if (header.key == ApiVersions::api.key) co_return reply + versions(header.version);

  const auto found = handlers_.find(header.key);
  if (found == handlers_.end() || header.version < found->second.api.first ||
      header.version > found->second.api.last) {
    throw DecodeError(
        fmt::format("\"{}\" sends request {} in version {}, which this broker does not know; "
                    "kafka.apache.org/protocol names the requests",
                    header.client.value_or(""), header.key, header.version));
  }

  const std::string body = co_await found->second.answer(reader.remaining(), header.version);
  if (body.empty()) co_return body;
  co_return reply + body;
}

/// If the ApiVersions request itself is too new, we return an error in version 0 so that the client
/// can retry with an older version.
std::string Server::versions(int version) const {
  ApiVersions::Reply reply;
  reply.apis.push_back(ApiVersions::api);
  for (const auto& [key, entry] : handlers_) reply.apis.push_back(entry.api);
  if (version <= ApiVersions::api.last) return write(reply, version);
  reply.error = Error::unsupported_version;
  return write(reply);
}

}  // namespace octet::kafka
