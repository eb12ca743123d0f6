#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/model_checker/state.h"
#include "runtime/trace/event.h"

namespace octet::play {

/// The order in which a game offers the inputs that a model lists for a node.
enum class InputOrder : std::uint8_t {
  as_listed,  // one at a time, as in the model checker
  by_kind,    // the next one of each kind, so that each kind has a button of its own
};

/// Returns the order for the model with this name (graders/harness/world/models.h).
InputOrder input_order_of(std::string_view model_name);

/// Sorts a node's listed inputs into one queue per kind, such as appends, reads and new maps.
///
/// A host can offer only one listed input at a time, but any number of answers from its
/// application. We therefore keep the head of each queue among those answers.
class InputQueues {
 public:
  /// Inputs are of the same kind if they have the same type and the same fields at every depth.
  /// No input may be added twice.
  void add(model_checker::Id input, const trace::Event& description);

  /// Makes a new host offer the head of each queue in place of the inputs that we have taken over.
  void offer_first(model_checker::Host& host) const;

  /// If `taken` came from a queue, makes the host offer the input that follows it there.
  void offer_next(model_checker::Host& host, model_checker::Id taken) const;

  /// Crashes the host, which loses its real answers but not its places in the queues.
  void crash(model_checker::Host& host) const;

 private:
  std::vector<model_checker::Id> heads_;
  std::map<std::string, model_checker::Id> tails_;             // by kind
  std::map<model_checker::Id, model_checker::Id> successors_;  // `none` at the end of a queue
};

}  // namespace octet::play
