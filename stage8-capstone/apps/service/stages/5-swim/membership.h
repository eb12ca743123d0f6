#pragma once

#include <asio/io_context.hpp>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/gossip/gossip_socket.h"
#include "stage8-capstone/apps/service/sidecar/sidecar.h"
#include "stage8-capstone/apps/service/stages/5-swim/messages.h"

namespace octet::service::app {

/// Tells a server which frontends exist, according to the student's SWIM (part 5b).
///
/// Her messages mention members only by ID. We derive each ID from the member's address, and every
/// datagram lists the addresses of the living members, so a newcomer needs to know only a seed.
/// Real systems put the address into each update instead, to keep the messages' size constant.
class Membership {
 public:
  /// `program` is that of main.cc. If it is empty, we never learn of any member.
  Membership(asio::io_context& io, GossipSocket& socket, const std::string& program,
             const std::vector<net::Address>& seeds);

  /// Returns the frontends that are alive or merely suspected, in a stable order. There are none
  /// while the sidecar is down.
  std::vector<Contact> frontends() const;

  /// Returns "alive", "suspect", "failed" or "left" for each member's name.
  std::map<std::string, std::string> statuses() const;

  /// Has the member leave the group (5b.9), and returns when the news should have spread. Returns
  /// at once if there is no member.
  asio::awaitable<void> leave();

  const Sidecar& sidecar() const { return member_; }

  /// Called when the list of members has changed.
  std::function<void()> on_change = [] {};

 private:
  void on_datagram(const Datagram& datagram);
  void on_packet(const std::string& packet);
  void set_members(MemberList list);
  std::vector<Contact> living_members() const;

  GossipSocket& socket_;
  std::vector<NodeId> seeds_;
  std::map<NodeId, Contact> contacts_;
  MemberList list_;
  Sidecar member_;
};

}  // namespace octet::service::app
