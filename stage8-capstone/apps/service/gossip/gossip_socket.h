#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/udp.hpp>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "runtime/net/address.h"
#include "stage8-capstone/apps/service/security/seal.h"

namespace octet::service::app {

/// How to reach a member of the gossip group.
struct Contact {
  std::string name = {};        // "frontend-2"
  net::Address gossip = {};     // its UDP port
  std::uint16_t http_port = 0;  // where a frontend serves pages, or 0 for a balancer

  bool is_frontend() const { return http_port != 0; }
  bool operator==(const Contact&) const = default;
};

enum class Topic : std::uint8_t { membership, audience };

struct Datagram {
  Topic topic = Topic::membership;
  Contact sender = {};
  std::string payload = {};
  std::vector<Contact> contacts = {};  // the addresses of members that the payload might mention
};

/// Sends and receives authenticated datagrams over UDP, without waiting or retrying.
class GossipSocket {
 public:
  /// Listens on `own.gossip`, unless its port is 0. Throws std::invalid_argument if other machines
  /// could reach the port while `secret` is empty, and std::system_error if it is in use.
  GossipSocket(asio::io_context& io, Contact own, const std::string& secret);
  GossipSocket(const GossipSocket&) = delete;
  GossipSocket& operator=(const GossipSocket&) = delete;

  const Contact& own() const { return own_; }
  bool is_open() const { return socket_.is_open(); }

  void subscribe(Topic topic, std::function<void(const Datagram&)> receiver);

  /// Fills in the sender. Returns false if the datagram is too large for UDP.
  bool send(const Contact& receiver, Datagram datagram);

  /// Imitates a network partition by dropping all datagrams to and from frontends.
  void set_partitioned(bool is_partitioned) { is_partitioned_ = is_partitioned; }
  bool is_partitioned() const { return is_partitioned_; }

 private:
  bool is_cut_off(const Contact& peer) const { return is_partitioned_ && peer.is_frontend(); }
  asio::awaitable<void> transmit(net::Address receiver, std::string bytes);
  asio::awaitable<void> receive_datagrams();

  Contact own_;
  Seal seal_;
  asio::ip::udp::socket socket_;
  std::map<Topic, std::function<void(const Datagram&)>> receivers_;
  bool is_partitioned_ = false;
};

}  // namespace octet::service::app
