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

/// Matches each client call with the output that completes it. Calls complete at most once, and in
/// the node incarnation where they started, which means that a call interrupted by a crash will
/// never complete. `Nodes` is sim::World or Processes, `Request` describes the call, and `End` is
/// the output type.
///
///     const std::uint64_t number = calls.next_number(node);
///     const std::uint64_t operation_id = world.call(client, node, Input(Get{number, key}));
///     calls.begin(node, number, key, operation_id);
///     ...
///     const auto call = calls.end(node, got.number, got);  // in a listener
///     if (call) world.end(calls[*call].operation_id, trace::Outcome::ok, got);
///
/// Listeners run between events, so a call cannot complete before World::call() returns.
template <class Nodes, class Request, class End>
class Calls {
 public:
  struct Call {
    NodeId node;
    std::uint64_t incarnation = 0;  // incarnation of `node` when the call started
    std::uint64_t number = 0;       // matches the output to the input
    Request what;
    std::uint64_t operation_id = 0;  // trace id returned by World::call()
    Duration at = {};
    Duration ended_at = {};
    std::optional<End> end = {};
  };

  explicit Calls(const Nodes& nodes) : nodes_(nodes) {}

  /// Returns the next call number for `node`, restarting at 1 in each incarnation.
  std::uint64_t next_number(NodeId node) const {
    const auto last = std::find_if(calls_.rbegin(), calls_.rend(),
                                   [&](const Call& call) { return call.node == node; });
    const bool is_first = last == calls_.rend() || last->incarnation != nodes_.incarnation(node);
    return is_first ? 1 : last->number + 1;
  }

  /// Records a call that starts now and returns its index.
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

  /// Completes a call and returns its index, or nullopt if the node has no such call in flight.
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

  /// Whether the call is outstanding and the node has not crashed since.
  bool is_open(std::size_t index) const {
    const Call& call = calls_[index];
    return !call.end && nodes_.is_up(call.node) &&
           nodes_.incarnation(call.node) == call.incarnation;
  }

  /// Returns the calls that can still complete, oldest first.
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
  std::deque<Call> calls_;         // a deque, so that references remain valid
  std::vector<std::size_t> open_;  // incomplete calls, including those on crashed nodes
};

}  // namespace octet::grading
