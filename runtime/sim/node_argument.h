#pragma once

#include <cstdint>
#include <source_location>
#include <type_traits>
#include <utility>

#include "runtime/node.h"

namespace octet {

/// The id of a node whose class is known, so that the compiler can check its views and inputs.
template <class Node>
struct Handle : NodeId {};

template <class Node>
using ViewOf = std::remove_cvref_t<decltype(std::declval<const Node&>().view())>;

/// A NodeId as a parameter. It remembers the caller's line, in case no node has this id.
struct NodeArgument {
  NodeArgument(NodeId node, std::source_location caller = std::source_location::current())
      : id(node), site(caller) {}
  NodeArgument(std::uint32_t number, std::source_location caller = std::source_location::current())
      : id(number), site(caller) {}

  operator NodeId() const { return id; }

  NodeId id;
  std::source_location site;
};

}  // namespace octet
