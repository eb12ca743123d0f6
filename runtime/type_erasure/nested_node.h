#pragma once

#include <memory>
#include <utility>

#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Gives a type-erased node value semantics, allowing it to be a member of another node.
class NestedNode {
 public:
  explicit NestedNode(std::unique_ptr<AnyNode> node) : node_(std::move(node)) {}
  NestedNode(const NestedNode& other) : node_(other.node_->clone()) {}
  NestedNode(NestedNode&&) = default;
  NestedNode& operator=(NestedNode other) {
    std::swap(node_, other.node_);
    return *this;
  }

  AnyNode& operator*() const { return *node_; }
  AnyNode* operator->() const { return node_.get(); }

  bool operator==(const NestedNode& other) const { return node_->equals(*other.node_); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(node_->state());
  }

 private:
  std::unique_ptr<AnyNode> node_;
};

}  // namespace octet
