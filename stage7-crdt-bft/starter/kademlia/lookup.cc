#include "lookup.h"

#include "runtime/check.h"

namespace octet::kademlia {

void Lookup::add_candidates(const std::vector<NodeId>& nodes) {
  YOUR_CODE_HERE;
}

void Lookup::answered(NodeId node) {
  YOUR_CODE_HERE;
}

void Lookup::failed(NodeId node) {
  YOUR_CODE_HERE;
}

std::vector<NodeId> Lookup::next(std::size_t alpha) {
  YOUR_CODE_HERE;
}

bool Lookup::is_done() const {
  YOUR_CODE_HERE;
}

std::vector<NodeId> Lookup::closest() const {
  YOUR_CODE_HERE;
}

}  // namespace octet::kademlia
