#include "routing_table.h"

#include "runtime/check.h"

namespace octet::kademlia {

std::optional<NodeId> RoutingTable::update_contact(NodeId from) {
  YOUR_CODE_HERE;
}

void RoutingTable::remove(NodeId node) {
  YOUR_CODE_HERE;
}

std::vector<NodeId> RoutingTable::closest(Key key, NodeId except) const {
  YOUR_CODE_HERE;
}

std::vector<std::vector<NodeId>> RoutingTable::view() const {
  YOUR_CODE_HERE;
}

}  // namespace octet::kademlia
