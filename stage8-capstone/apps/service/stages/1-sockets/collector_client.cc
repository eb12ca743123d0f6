#include "stage8-capstone/apps/service/stages/1-sockets/collector_client.h"

#include <arpa/inet.h>

#include <asio/experimental/awaitable_operators.hpp>
#include <asio/read.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <system_error>

#include "runtime/net/connect.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"

namespace octet::service::app {
namespace {

constexpr std::chrono::seconds exchange_timeout(3);
constexpr std::size_t max_reply = LogFile::max_bytes + max_collector_request;

/// We frame messages ourselves, so that a mistake in part 1a can't crash the servers that log.
void append_request_frame(std::string& out, const std::string& payload) {
  const std::uint32_t length = htonl(static_cast<std::uint32_t>(payload.size()));
  out.append(reinterpret_cast<const char*>(&length), sizeof(length));
  out += payload;
}

}  // namespace

asio::awaitable<bool> CollectorClient::append(const std::vector<std::string>& lines) {
  Messages requests;
  for (const std::string& line : lines) requests.push_back(std::string(append_verb) + line);

  const std::optional<Messages> replies = co_await exchange(std::move(requests));
  co_return replies.has_value();
}

asio::awaitable<std::optional<std::string>> CollectorClient::read(std::size_t max_bytes) {
  Messages requests = {std::string(read_verb) + std::to_string(max_bytes)};
  std::optional<Messages> replies = co_await exchange(std::move(requests));
  if (!replies) co_return std::nullopt;
  co_return std::move(replies->front());
}

/// After a failure, we can't tell where the next reply begins, so we close the connection.
asio::awaitable<std::optional<CollectorClient::Messages>> CollectorClient::exchange(
    Messages requests) {
  using asio::experimental::awaitable_operators::operator||;

  auto first = co_await (try_exchange(std::move(requests)) || wait_for(exchange_timeout));
  auto* const replies = std::get_if<0>(&first);
  if (replies != nullptr && *replies) co_return std::move(*replies);

  socket_.reset();
  co_return std::nullopt;
}

asio::awaitable<std::optional<CollectorClient::Messages>> CollectorClient::try_exchange(
    Messages requests) {
  std::string frames;
  for (const std::string& request : requests) append_request_frame(frames, seal_.close(request));

  try {
    if (!socket_) socket_ = co_await net::connect(collector_, exchange_timeout);
    if (!socket_) co_return std::nullopt;
    co_await asio::async_write(*socket_, asio::buffer(frames), asio::use_awaitable);

    Messages replies;
    while (replies.size() < requests.size()) {
      std::optional<std::string> reply = co_await read_reply();
      if (!reply) co_return std::nullopt;
      replies.push_back(std::move(*reply));
    }
    co_return replies;
  } catch (const std::system_error&) {
    co_return std::nullopt;
  }
}

asio::awaitable<std::optional<std::string>> CollectorClient::read_reply() {
  std::uint32_t length = 0;
  co_await asio::async_read(*socket_, asio::buffer(&length, sizeof(length)), asio::use_awaitable);
  if (ntohl(length) > max_reply) co_return std::nullopt;

  std::string sealed(ntohl(length), '\0');
  co_await asio::async_read(*socket_, asio::buffer(sealed), asio::use_awaitable);
  co_return seal_.open(sealed);
}

}  // namespace octet::service::app
