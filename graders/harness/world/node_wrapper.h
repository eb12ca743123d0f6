#pragma once

#include <memory>
#include <utility>

#include "runtime/type_erasure/any_node.h"

namespace octet::grading {

/// Base class for decorators that observe or modify a node's handlers. Queries are forwarded to the
/// inner node, and clone() copies that node without the wrapper.
class NodeWrapper : public AnyNode {
 public:
  using Effects = std::vector<AnyEffect>;

  std::unique_ptr<AnyNode> clone() const override { return node_->clone(); }
  Bytes state() const override { return node_->state(); }
  bool equals(const AnyNode& other) const override { return node_->equals(other); }
  std::any view() const override { return node_->view(); }
  std::string view_json() const override { return node_->view_json(); }
  std::string members_json() const override { return node_->members_json(); }
  Shown show(List list, std::string_view bytes) const override { return node_->show(list, bytes); }
  TypeList types(List list) const override { return node_->types(list); }
  std::vector<std::string> message_types() const override { return node_->message_types(); }
  std::string_view class_name() const override { return node_->class_name(); }

 protected:
  explicit NodeWrapper(std::unique_ptr<AnyNode> node) : node_(std::move(node)) {}

  std::unique_ptr<AnyNode> node_;
};

}  // namespace octet::grading
