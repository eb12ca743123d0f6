#include "stage8-capstone/apps/service/gossip/gossip_socket.h"

#include <asio/co_spawn.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <stdexcept>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/net/resolve.h"
#include "runtime/tcp/spawn.h"

namespace octet::service::app {
namespace {

constexpr std::size_t max_datagram = 65'507;  // bytes, the limit of UDP over IPv4
constexpr std::chrono::milliseconds resolve_timeout(200);

}  // namespace

GossipSocket::GossipSocket(asio::io_context& io, Contact own, const std::string& secret)
    : own_(std::move(own)), seal_(secret, "gossip"), socket_(io) {
  if (own_.gossip.port == 0) return;
  if (secret.empty() && !is_loopback(own_.gossip)) {
    throw std::invalid_argument("other machines could forge gossip for " + to_string(own_.gossip) +
                                ": set OCTET_SECRET to a long random string");
  }

  const auto host =
      is_loopback(own_.gossip) ? asio::ip::address_v4::loopback() : asio::ip::address_v4::any();
  socket_ = asio::ip::udp::socket(io, {host, own_.gossip.port});
  socket_.non_blocking(true);
  asio::co_spawn(io, receive_datagrams(), tcp::rethrow);
}

void GossipSocket::subscribe(Topic topic, std::function<void(const Datagram&)> receiver) {
  receivers_[topic] = std::move(receiver);
}

bool GossipSocket::send(const Contact& receiver, Datagram datagram) {
  datagram.sender = own_;
  std::string bytes = seal_.close(encode(datagram));
  if (bytes.size() > max_datagram) return false;

  if (is_open() && !is_cut_off(receiver)) {
    asio::co_spawn(socket_.get_executor(), transmit(receiver.gossip, std::move(bytes)),
                   tcp::rethrow);
  }
  return true;
}

/// We resolve the name every time, because a restarted container can have a new address.
asio::awaitable<void> GossipSocket::transmit(net::Address receiver, std::string bytes) {
  const auto endpoints = co_await net::resolve(receiver, resolve_timeout);
  for (const auto& endpoint : endpoints) {
    if (!endpoint.address().is_v4()) continue;

    asio::error_code lost;  // gossip tolerates losses
    socket_.send_to(asio::buffer(bytes), {endpoint.address(), endpoint.port()}, 0, lost);
    co_return;
  }
}

asio::awaitable<void> GossipSocket::receive_datagrams() {
  std::string buffer(max_datagram, '\0');
  for (;;) {
    asio::error_code error;
    const std::size_t size = co_await socket_.async_receive(
        asio::buffer(buffer), asio::redirect_error(asio::use_awaitable, error));
    if (error == asio::error::operation_aborted) co_return;

    Datagram datagram;
    const std::optional<std::string> bytes = seal_.open(std::string_view(buffer).substr(0, size));
    if (!bytes || !codec::try_decode(*bytes, datagram) || is_cut_off(datagram.sender)) continue;

    const auto receiver = receivers_.find(datagram.topic);
    if (receiver != receivers_.end()) receiver->second(datagram);
  }
}

}  // namespace octet::service::app
