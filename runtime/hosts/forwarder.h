#pragma once

#include <cstdint>
#include <memory>

#include "runtime/hosts/namespaces.h"

namespace octet::hosts {

/// A port that is open for as long as this value lives. It must not outlive its forwarder.
using PublishedPort = std::shared_ptr<void>;

/// Carries TCP connections from the machine's loopback to the loopback of a namespace. It has a
/// separate thread, which stays in the machine's network.
class Forwarder {
 public:
  Forwarder();
  ~Forwarder();

  /// The port has the same number on both sides. Throws std::runtime_error if it is in use.
  PublishedPort publish(std::uint16_t port, const NetworkNamespace& target);

 private:
  struct Loop;

  std::unique_ptr<Loop> loop_;
};

}  // namespace octet::hosts
