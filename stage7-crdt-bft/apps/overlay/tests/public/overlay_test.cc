#include "stage7-crdt-bft/apps/overlay/overlay.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "stage7-crdt-bft/apps/overlay/picture.h"

namespace octet::overlay {
namespace {

/// Returns the live node closest to `key`, excluding the initiator.
NodeId closest(const Overlay& overlay, NodeId initiator, Key key) {
  std::vector<NodeId> nodes = overlay.nodes();
  std::erase_if(nodes, [&](NodeId id) { return id == initiator || overlay.has_departed(id); });
  return std::ranges::min(nodes, {}, [=](NodeId id) { return id.value ^ key.value; });
}

TEST(Overlay, LookupsFindTheClosestNodeAlthoughManyHaveLeft) {
  for (const double departed_share : {0.0, 0.5}) {
    Overlay overlay({.nodes = 500, .departed_share = departed_share});
    for (int i = 0; i < 5; ++i) {
      const NodeId initiator = overlay.random_node();
      const Key key = overlay.random_key();
      const Lookup lookup = overlay.look_up(initiator, key);
      EXPECT_EQ(lookup.found.front(), closest(overlay, initiator, key));
      EXPECT_GE(lookup.hops(), 1);
      EXPECT_LE(lookup.hops(), lookup.queries.back().round);
    }
  }
}

TEST(Overlay, ThePictureShowsTheSharedPrefix) {
  // The queried node begins with the bits 1000 and the key with 1011, so they share the prefix 10.
  Overlay overlay({.nodes = 50});
  const Lookup lookup{.queries = {{0b1000U << 28}}, .found = {0b1000U << 28}};
  const auto near =
      std::ranges::count(overlay.nodes(), 0b10U, [](NodeId id) { return id.value >> 30; });
  const std::string picture = picture_of(overlay, overlay.random_node(), 0b1011U << 28, lookup);
  EXPECT_NE(picture.find(std::to_string(near) + " nodes whose ids begin with 10,"), picture.npos);
}

}  // namespace
}  // namespace octet::overlay
