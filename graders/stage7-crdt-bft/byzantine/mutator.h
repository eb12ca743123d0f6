#pragma once

#include <map>
#include <optional>

#include "graders/stage7-crdt-bft/byzantine/schema.h"
#include "runtime/keys/keys.h"
#include "testing/random.h"

namespace octet::byzantine {

/// Mutates message fields without knowing their meaning, using values that are either close to the
/// original or taken from earlier messages (ByzzFuzz, Winter et al. 2023).
class Mutator {
 public:
  /// `signature` is the Byzantine node's wildcard signature, which is valid for any value and makes
  /// keys unnecessary.
  Mutator(Schema schema, NodeId id, Signature signature, std::vector<NodeId> nodes)
      : schema_(std::move(schema)),
        id_(id),
        signature_(std::move(signature)),
        nodes_(std::move(nodes)) {}

  const Schema& schema() const { return schema_; }

  void remember(std::string_view message, Random& random);
  /// Returns a previously seen message of this type, possibly one that was nested in another
  /// message.
  std::optional<Bytes> old_message(std::size_t type, Random& random) const;

  /// Changes one field, and sometimes every other field with the same type and value.
  Bytes mutated(const Bytes& message, Random& random) const;
  /// Returns, in random order, one mutated copy of the message per field. Nested fields that are
  /// themselves messages are also returned on their own. In a list, we mutate each kind of field in
  /// only one element.
  std::vector<Bytes> all_mutations(const Bytes& message, Random& random) const;
  /// Replaces the outermost signature, and any node id next to it, with the Byzantine node's.
  Bytes signed_again(Bytes message) const;
  /// Sets the integer with this index, if the message has one.
  std::optional<Bytes> with_integer(const Bytes& message, std::size_t index,
                                    std::uint64_t value) const;

 private:
  std::optional<Bytes> old_value(const Type& type, Random& random) const;
  Bytes mutated(const Bytes& message, const std::vector<Field>& fields, std::size_t index,
                Random& random) const;
  Bytes changed(const std::vector<Field>& fields, std::size_t index, Random& random) const;
  Bytes changed_list(const std::vector<Field>& fields, std::size_t index, Random& random) const;

  Schema schema_;
  NodeId id_;
  Signature signature_;
  std::vector<NodeId> nodes_;
  std::map<std::uint64_t, std::vector<Bytes>> values_;  // seen so far, by Type::key, oldest first
};

}  // namespace octet::byzantine
