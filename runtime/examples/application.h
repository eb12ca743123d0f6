#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "runtime/sim/world.h"

namespace octet::examples {

/// An application that stores entries with a primary and its backup. In traces it is a client. An
/// operation ends when the primary reports the entry as stored. If a crash loses the entry, the
/// operation never ends.
class Application {
 public:
  Application(sim::World& world, trace::ClientId self, NodeId primary);
  Application(const Application&) = delete;
  Application& operator=(const Application&) = delete;

  /// Asks the primary to store an entry. All entries must be different.
  void store(const std::string& entry);

 private:
  void on_stored(std::uint64_t number);

  sim::World& world_;
  trace::ClientId self_;
  NodeId primary_;
  std::map<std::string, std::uint64_t> open_;  // the operation of each entry
};

}  // namespace octet::examples
