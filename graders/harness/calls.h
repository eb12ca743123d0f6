#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

#include "runtime/node.h"

namespace octet::grading {

/// Follows the calls of clients to nodes, from the input that begins a call to the output that ends
/// it. A call ends once, and in the incarnation of its node in which it began. So a crash of the
/// node leaves it open forever. `Nodes` is sim::World or Processes, `Request` is what a client asks
/// for, and `End` is the type of the output.
///
///     const std::uint64_t number = calls.next_number(node);
///     const std::uint64_t operation_id = world.call(client, node, Input(Get{number, key}));
///     calls.begin(node, number, key, operation_id);
///     ...
///     const auto call = calls.end(node, got.number, got);  // in a listener
///     if (call) world.end(calls[*call].operation_id, trace::Outcome::ok, got);
///
/// A world calls its listeners between events, so no call ends before World::call() returns.
template <class Nodes, class Request, class End>
class Calls {
 public:
  struct Call {
    NodeId node;
    std::uint64_t incarnation = 0;  // of the node
    std::uint64_t number = 0;       // in the input and the output
    Request what;
    std::uint64_t operation_id = 0;  // in the trace, from World::call()
    Duration at = {};
    Duration ended_at = {};
    std::optional<End> end = {};
  };

  explicit Calls(const Nodes& nodes) : nodes_(nodes) {}

  /// The number after that of the latest call to this node. Each incarnation of a node counts
  /// from 1.
  std::uint64_t next_number(NodeId node) const {
    const auto last = std::find_if(calls_.rbegin(), calls_.rend(),
                                   [&](const Call& call) { return call.node == node; });
    return last == calls_.rend() || last->incarnation != nodes_.incarnation(node)
               ? 1
               : last->number + 1;
  }

  /// Adds a call that begins at this moment, and returns its index.
  std::size_t begin(NodeId node, std::uint64_t number, Request what,
                    std::uint64_t operation_id = 0) {
    open_.push_back(calls_.size());
    calls_.push_back({.node = node,
                      .incarnation = nodes_.incarnation(node),
                      .number = number,
                      .what = std::move(what),
                      .operation_id = operation_id,
                      .at = nodes_.now()});
    return open_.back();
  }

  /// Ends the call with this number, and returns its index. Returns nothing if the node has no such
  /// call in flight.
  std::optional<std::size_t> end(NodeId node, std::uint64_t number, End how) {
    const auto found = std::ranges::find_if(open_, [&](std::size_t index) {
      const Call& call = calls_[index];
      return call.node == node && call.number == number &&
             call.incarnation == nodes_.incarnation(node);
    });
    if (found == open_.end()) return std::nullopt;
    const std::size_t index = *found;
    open_.erase(found);
    calls_[index].end = std::move(how);
    calls_[index].ended_at = nodes_.now();
    return index;
  }

  /// Whether the call can still end.
  bool is_open(std::size_t index) const {
    const Call& call = calls_[index];
    return !call.end && nodes_.is_up(call.node) &&
           nodes_.incarnation(call.node) == call.incarnation;
  }

  /// All calls that can still end, the oldest first.
  std::vector<std::size_t> open() const {
    std::vector<std::size_t> open;
    std::ranges::copy_if(open_, std::back_inserter(open),
                         [this](std::size_t index) { return is_open(index); });
    return open;
  }

  const Call& operator[](std::size_t index) const { return calls_.at(index); }
  const std::deque<Call>& all() const { return calls_; }
  std::size_t size() const { return calls_.size(); }
  std::size_t ended() const { return calls_.size() - open_.size(); }

 private:
  const Nodes& nodes_;
  std::deque<Call> calls_;         // references to a call stay valid
  std::vector<std::size_t> open_;  // the calls without an end, even if their node has crashed
};

}  // namespace octet::grading
