#pragma once

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

namespace octet::tcp {

class Runner;

/// Sends the node's view, in JSON, to whoever connects, and hangs up. Unlike the control port, this
/// one can't change anything, so it may be opened to a monitor on another machine.
class ViewPort {
 public:
  ViewPort(asio::io_context& io, const asio::ip::tcp::endpoint& listen, Runner& runner);

 private:
  asio::ip::tcp::acceptor acceptor_;
};

}  // namespace octet::tcp
