#pragma once

#include <memory>
#include <utility>

#include "runtime/erase/any_node.h"

namespace octet::bank {

/// A node of any class as a value, so that another node can contain it.
class Contained {
 public:
  explicit Contained(std::unique_ptr<AnyNode> node) : node_(std::move(node)) {}
  Contained(const Contained& other) : node_(other.node_->clone()) {}
  Contained(Contained&&) = default;
  Contained& operator=(Contained other) {
    std::swap(node_, other.node_);
    return *this;
  }
  ~Contained() = default;

  AnyNode& operator*() const { return *node_; }
  AnyNode* operator->() const { return node_.get(); }

  bool operator==(const Contained& other) const { return node_->equals(*other.node_); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(node_->state());
  }

 private:
  std::unique_ptr<AnyNode> node_;
};

}  // namespace octet::bank
