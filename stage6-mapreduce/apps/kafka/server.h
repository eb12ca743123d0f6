#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/tcp/connections.h"
#include "stage6-mapreduce/apps/kafka/messages.h"

namespace octet::kafka {

/// Accepts Kafka clients and, like Kafka, handles one request per connection at a time. On an
/// invalid request, or a failed write with acks=0, we close the connection and pass the reason to
/// `on_refusal`.
class Server {
 public:
  static constexpr std::size_t max_connections = 500;
  static constexpr std::size_t max_request_bytes = 16U << 20;

  using RefusalHandler = std::function<void(const std::string& why)>;

  Server(asio::io_context& io, const asio::ip::tcp::endpoint& listen, RefusalHandler on_refusal);

  /// Registers `handler`, a coroutine that takes a Request and returns the reply.
  template <class Request, class Handler>
  void add(Handler handler) {
    const auto call = [handler](std::string_view body,
                                int version) -> asio::awaitable<std::string> {
      auto request = read<Request>(body, version);
      const bool wants_reply = expects_reply(request);
      const typename Request::Reply reply = co_await handler(std::move(request));
      if (wants_reply) co_return write(reply, version);

      check_unsent(reply);
      co_return std::string();
    };
    handlers_[Request::api.key] = {Request::api, call};
  }

 private:
  struct Entry {
    Api api;
    std::function<asio::awaitable<std::string>(std::string_view body, int version)> answer;
  };

  static bool expects_reply(const auto&) { return true; }
  static bool expects_reply(const Produce& request) { return request.acks != 0; }

  /// Throws if a reply that the client won't get contains an error.
  static void check_unsent(const auto&) {}
  static void check_unsent(const Produce::Reply& reply);

  asio::awaitable<void> serve(asio::ip::tcp::socket socket);
  asio::awaitable<void> serve_connection(asio::ip::tcp::socket& socket);
  asio::awaitable<std::string> answer(std::string_view request) const;
  std::string versions(int version) const;

  asio::io_context& io_;
  asio::ip::tcp::acceptor acceptor_;
  std::map<std::int16_t, Entry> handlers_;  // by API key
  RefusalHandler on_refusal_;
  tcp::Connections connections_{max_connections};
};

}  // namespace octet::kafka
