#pragma once

#include <any>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/layout.h"
#include "runtime/codec/member_names.h"
#include "runtime/node.h"
#include "runtime/type_erasure/type_list.h"

namespace octet {

/// Type-erased effect with an encoded payload.
struct AnyEffect {
  enum class Kind : std::uint8_t { send, set_timer, cancel_timer, persist, compact, emit };

  Kind kind;
  NodeId to = {};  // receiver, for send
  Duration min = {};
  Duration max = {};
  Bytes bytes = {};                 // the message, timer, record or output
  std::vector<Bytes> records = {};  // for compact
  std::string owner = {};           // for persist and compact (see Effects::Persist)
};

/// Selects one of a protocol's five variants.
enum class List : std::uint8_t { message, timer, input, output, record };

/// Type name and JSON content of a decoded value, such as {"RequestVote", R"({"term":3})"}.
struct Shown {
  std::string name;
  std::string json;
};

/// Type-erased node that takes encoded events and produces encoded effects. The worlds access nodes
/// exclusively through this interface. Exceptions from handlers propagate to the caller.
class AnyNode {
 public:
  virtual ~AnyNode() = default;
  virtual std::unique_ptr<AnyNode> clone() const = 0;

  /// Each of these runs a handler and appends the effects, or returns false without running
  /// anything if the bytes can't be decoded.
  virtual bool start(std::span<const Bytes> records, Environment&, std::vector<AnyEffect>&) = 0;
  virtual bool deliver(std::string_view message, NodeId from, Environment&,
                       std::vector<AnyEffect>& effects) = 0;
  virtual bool fire(std::string_view timer, Environment&, std::vector<AnyEffect>& effects) = 0;
  virtual bool input(std::string_view input, Environment&, std::vector<AnyEffect>& effects) = 0;

  /// Encodes the fields listed in serialize(). The model checker uses equals() to verify that equal
  /// encodings imply equal nodes, since an omitted field would merge distinct states.
  virtual Bytes state() const = 0;
  virtual bool equals(const AnyNode& other) const = 0;

  /// Returns the concrete node's View.
  virtual std::any view() const = 0;
  virtual std::string view_json() const = 0;

  /// Formats the fields listed in serialize() for display (codec/members.h), or returns "". No
  /// verdict may depend on the result.
  virtual std::string members_json() const { return {}; }

  /// Describes all data members, including those that serialize() omits, as far as the compiler
  /// tells us about them.
  virtual codec::MemberNames all_members() const { return {}; }

  /// Decodes bytes for display, throwing DecodeError if they are invalid.
  virtual Shown show(List list, std::string_view bytes) const = 0;

  /// Returns the alternatives of one list, or nothing if they are unknown, as those of records are.
  virtual TypeList types(List) const { return {}; }

  /// Returns the schema of each message type (codec/schema.h). Optional for test-only nodes.
  virtual std::vector<std::string> message_types() const { return {}; }

  /// Describes the types of one list, so that a log can tell whether they have changed. Outputs are
  /// never stored, and have no layouts. Optional for nodes that don't run as processes.
  virtual codec::Layouts layouts(List) const { return {}; }

  /// Returns the unqualified class name, such as "Pinger".
  virtual std::string_view class_name() const = 0;
};

}  // namespace octet
