#pragma once

#include <any>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/node.h"
#include "runtime/sim/node_argument.h"

namespace octet::model_checker {

struct Catalog;
class State;

/// A message that was sent and has not arrived.
struct InFlight {
  NodeId from;
  NodeId to;
  std::string_view bytes;
};

/// A call or a result of one of Model::clients.
struct ClientEvent {
  NodeId client;
  bool is_result = false;
  std::string_view bytes;
};

[[noreturn]] void throw_node_is_down(NodeArgument node);

/// Points to a node's view, unless the node is down. Following it then throws SetupError.
template <class View>
class ViewPointer {
 public:
  ViewPointer(const View* view, NodeArgument node) : view_(view), node_(node) {}

  operator const View*() const { return view_; }
  const View& operator*() const { return *operator->(); }
  const View* operator->() const {
    if (view_ == nullptr) throw_node_is_down(node_);
    return view_;
  }

 private:
  const View* view_;
  NodeArgument node_;
};

/// Read-only access to a state for invariants, goals and prune conditions. Returned references
/// remain valid throughout the search. Checks are cheap because views and decoded lists are cached.
class Snapshot {
 public:
  Snapshot(Catalog& catalog, const State& state) : catalog_(catalog), state_(state) {}

  std::span<const NodeId> nodes() const;
  bool is_up(NodeArgument node) const;

  /// Returns the node's view(), or null while the node is down.
  template <class View>
  ViewPointer<View> view(NodeArgument node) const {
    return {static_cast<const View*>(find_view(node, typeid(View), &cast<View>)), node};
  }

  /// Everything that the node has emitted, in order, including before its crashes.
  template <class Output>
  const std::vector<Output>& outputs(NodeArgument node) const {
    return decoded<Output>(node, Field::outputs);
  }

  /// The records on the node's disk, in order.
  template <class Record>
  const std::vector<Record>& records(NodeArgument node) const {
    return decoded<Record>(node, Field::records);
  }

  std::vector<InFlight> messages() const;

  /// The calls and results so far, in order. States with the same history have the same key.
  std::vector<ClientEvent> history() const;
  std::uint32_t history_key() const;

 private:
  enum class Field { outputs, records };

  template <class View>
  static const void* cast(const std::any& view) {
    return std::any_cast<View>(&view);
  }

  const void* find_view(NodeArgument node, const std::type_info& type,
                        const void* (*as_view)(const std::any&)) const;
  std::vector<std::string_view> encoded(NodeArgument node, Field field) const;
  std::any& cache(NodeArgument node, Field field) const;

  template <class T>
  const std::vector<T>& decoded(NodeArgument node, Field field) const {
    std::any& cache = this->cache(node, field);
    if (!cache.has_value()) {
      std::vector<T> values;
      for (const std::string_view bytes : encoded(node, field)) {
        decode(bytes, values.emplace_back());
      }
      cache = std::move(values);
    }
    return std::any_cast<const std::vector<T>&>(cache);
  }

  Catalog& catalog_;
  const State& state_;
};

}  // namespace octet::model_checker
