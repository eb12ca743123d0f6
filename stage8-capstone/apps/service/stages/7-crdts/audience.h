#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/gossip/gossip_socket.h"
#include "stage8-capstone/apps/service/sidecar/sidecar.h"
#include "stage8-capstone/apps/service/stages/7-crdts/messages.h"

namespace octet::service::app {

/// How often each section has been viewed and who is watching it now, kept in the student's CRDTs
/// (parts 7a and 7b). A frontend updates its own replica without coordination, and sends the whole
/// state to every peer twice a second. The replicas agree once views stop and gossip gets through.
class Audience {
 public:
  using Peers = std::function<std::vector<Contact>()>;

  /// `program` is that of main.cc. If it is empty, nothing is counted.
  Audience(asio::io_context& io, GossipSocket& socket, const std::string& program, Peers peers);

  void add_view(const std::string& visitor, std::uint32_t section);

  /// Return the numbers as of the latest round of gossip, or nullopt while the replica is down.
  std::optional<SectionAudience> of(std::uint32_t section) const;
  std::optional<SectionAudience> total() const;

  /// Describes what is wrong, or returns an empty string.
  std::string problem() const;

  const Sidecar& sidecar() const { return replica_; }

 private:
  asio::awaitable<void> request_reports();
  void on_packet(const std::string& packet);

  GossipSocket& socket_;
  Peers peers_;
  std::vector<SectionAudience> sections_;  // empty while the replica is down
  bool is_too_large_ = false;              // a state didn't fit into a datagram
  Sidecar replica_;
};

}  // namespace octet::service::app
