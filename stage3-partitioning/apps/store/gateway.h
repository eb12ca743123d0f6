#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <string>
#include <vector>

#include "runtime/resp/batches.h"
#include "runtime/resp/calls.h"
#include "runtime/resp/server.h"
#include "stage3-partitioning/apps/store/commands.h"

namespace octet::store::demo {

/// A node's port for Redis clients. The node coordinates their requests.
///
/// SET reads the key before it writes. If several clients of this port set one key at the same
/// time, they share that read and one write of the last value. Otherwise each of them would leave a
/// sibling that the others had not seen. Clients of different nodes still leave siblings.
class Gateway {
 public:
  /// `call_timeout`: a request that takes longer ends as unknown.
  Gateway(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner,
          Duration call_timeout);

 private:
  struct Connection {
    Level level = Level::eventual;
    std::string session = {};
  };

  asio::awaitable<std::string> answer_to(const resp::Request& request, Connection& connection);
  asio::awaitable<std::string> execute(const Read& read, Connection& connection);
  asio::awaitable<std::string> execute(const Overwrite& overwrite, Connection& connection);
  asio::awaitable<std::string> execute(const Replace& replace, Connection& connection);
  asio::awaitable<std::string> execute(const UseLevel& use, Connection& connection);
  asio::awaitable<std::string> execute(const ShowLevel&, Connection& connection);

  asio::awaitable<std::string> overwrite(const Overwrite& what, Connection& connection);
  asio::awaitable<std::vector<std::string>> set(std::string key, std::vector<std::string> values);
  asio::awaitable<Output> read(const std::string& key, Connection& connection);
  asio::awaitable<std::string> write(const Overwrite& what, const std::string& context,
                                     Connection& connection);

  resp::Calls<Output> calls_;
  resp::Batches<std::string> values_;
  resp::Server server_;
};

}  // namespace octet::store::demo
