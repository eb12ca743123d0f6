#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/check.h"
#include "runtime/model_checker/catalog.h"
#include "runtime/setup_error.h"

/// Runs handlers and other student or test code on behalf of the model checker.
namespace octet::model_checker {

/// Exception for a node or a check that can't go on. Its message becomes Result::violation.
struct Breakdown : std::runtime_error {
  explicit Breakdown(const std::string& sentence, const char* violated = "")
      : std::runtime_error(sentence), property(violated) {}

  const char* property;  // from builtin_properties.h, or ""
};

/// Invokes `call`, converting exceptions to a Breakdown such as "view() of Toy threw: no such
/// index". `name()` supplies the part before "threw".
template <class Call, class Name>
decltype(auto) guarded(Call call, Name name) {
  try {
    return call();
  } catch (const Breakdown&) {
    throw;  // already converted by a nested guarded()
  } catch (const SetupError&) {
    throw;  // the test is at fault
  } catch (const NotWritten&) {
    throw;  // unimplemented code is not a violation
  } catch (const std::exception& error) {
    throw Breakdown(name() + " threw: " + error.what());
  } catch (...) {
    throw Breakdown(name() + " threw: an exception not derived from std::exception");
  }
}

/// Environment that enumerates all sequences of choose() results over repeated runs of a handler.
class Choices : public Environment {
 public:
  /// In the first run, choose() returns the values in `event.choices`, followed by zeros.
  Choices(const Host& host, const Event& event);

  NodeId id() const override { return id_; }
  Time now() const override { return now_; }
  WallTime wall_clock() const override { return {}; }

  /// Throws if `options` is 0, or if the handler appears to be calling this in an infinite loop.
  std::uint64_t choose(std::uint64_t options) override;

  /// Returns the results of choose() in the latest run, in order.
  std::vector<std::uint64_t> taken() const;

  /// Advances to the next sequence, returning false once all have been tried.
  bool next();

 private:
  struct Choice {
    std::uint64_t taken;
    std::uint64_t options;
  };

  NodeId id_;
  Time now_;
  std::vector<Choice> choices_;
  std::size_t position_ = 0;
};

/// Result of running a handler once.
struct Run {
  std::unique_ptr<AnyNode> node;  // the node's state after the handler
  std::vector<AnyEffect> effects;
  bool is_decoded = true;  // false if the event was undecodable and therefore ignored
  std::string failure;     // error message if the handler threw
  std::string printed;
};

/// Runs the event's handler on a copy of the host's node, or on a new node for a (re)start.
Run run_handler(const Catalog& catalog, const Host& host, const Event& event,
                Environment& environment);

/// Applies the bookkeeping that precedes a handler, such as consuming the timer or input.
Host begin_event(Host host, const Event& event, Catalog& catalog);

/// Applies a handler's effects to the host in order, appending messages to `sent`. Messages to
/// nodes outside the model are dropped.
void perform(std::span<const AnyEffect> effects, Host& host, std::vector<Id>& sent,
             Catalog& catalog);

/// Creates a node for decoding bytes, or returns null if the factory throws.
std::unique_ptr<AnyNode> fresh_node(const Catalog& catalog, NodeId id);

/// Decodes bytes for display, falling back on their size if `node` is null or decoding fails.
Shown show(const AnyNode* node, List list, std::string_view bytes);

/// Like show(), but returns a single string such as `Copy{"number":1,"entry":"x"}`.
std::string shown(const AnyNode* node, List list, std::string_view bytes);

}  // namespace octet::model_checker
