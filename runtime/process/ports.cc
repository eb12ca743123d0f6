#include "runtime/process/ports.h"

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

namespace octet {

bool is_free(std::uint16_t port) {
  asio::io_context io;
  asio::ip::tcp::acceptor acceptor(io, asio::ip::tcp::v4());
  acceptor.set_option(asio::socket_base::reuse_address(true));
  asio::error_code taken;
  acceptor.bind({asio::ip::address_v4::loopback(), port}, taken);
  return !taken;
}

std::vector<std::uint16_t> free_ports(std::size_t count) {
  asio::io_context io;
  std::vector<asio::ip::tcp::acceptor> taken;
  std::vector<std::uint16_t> ports;
  while (ports.size() < count) {
    taken.emplace_back(io, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), 0));
    ports.push_back(taken.back().local_endpoint().port());
    asio::ip::tcp::socket client(io);
    client.connect(taken.back().local_endpoint());
    taken.back().accept().close();  // closing first leaves the port in TIME_WAIT
  }
  return ports;
}

}  // namespace octet
