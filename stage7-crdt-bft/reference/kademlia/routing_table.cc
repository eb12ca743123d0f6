#include "routing_table.h"

#include <algorithm>
#include <bit>

#include "distance.h"

namespace octet::kademlia {

int RoutingTable::bucket_of(NodeId node) const {
  return std::bit_width(distance(node, self_.value)) - 1;
}

std::optional<NodeId> RoutingTable::update_contact(NodeId from) {
  std::vector<Contact>& bucket = buckets_[bucket_of(from)];
  const auto known = std::ranges::find(bucket, from, &Contact::node);
  if (known != bucket.end()) {
    std::rotate(known, known + 1, bucket.end());
    bucket.back().replacement.reset();
    return std::nullopt;
  }

  if (bucket.size() < k_) {
    bucket.push_back({from});
    return std::nullopt;
  }

  // The bucket is full. We prefer old contacts, because long-lived nodes will probably remain
  // online (§2.2), so the newcomer gets in only if one of them fails to respond.
  const auto oldest =
      std::ranges::find_if(bucket, [](const Contact& contact) { return !contact.replacement; });
  if (oldest == bucket.end()) return std::nullopt;
  oldest->replacement = from;
  return oldest->node;
}

void RoutingTable::remove(NodeId node) {
  const auto found = buckets_.find(bucket_of(node));
  if (found == buckets_.end()) return;

  std::vector<Contact>& bucket = found->second;
  const auto known = std::ranges::find(bucket, node, &Contact::node);
  if (known == bucket.end()) return;

  const std::optional<NodeId> replacement = known->replacement;
  bucket.erase(known);
  if (replacement) {
    update_contact(*replacement);
  } else if (bucket.empty()) {
    buckets_.erase(found);
  }
}

std::vector<NodeId> RoutingTable::closest(Key key, NodeId except) const {
  std::vector<NodeId> nodes;
  for (const auto& [number, bucket] : buckets_) {
    for (const Contact& contact : bucket) {
      if (contact.node != except) nodes.push_back(contact.node);
    }
  }

  const auto count = static_cast<std::ptrdiff_t>(std::min(nodes.size(), k_));
  std::ranges::partial_sort(nodes, nodes.begin() + count, CloserTo{key});
  nodes.erase(nodes.begin() + count, nodes.end());
  return nodes;
}

std::vector<std::vector<NodeId>> RoutingTable::view() const {
  std::vector<std::vector<NodeId>> view;
  for (const auto& [number, bucket] : buckets_) {
    std::vector<NodeId>& nodes = view.emplace_back();
    for (const Contact& contact : bucket) nodes.push_back(contact.node);
  }
  return view;
}

}  // namespace octet::kademlia
