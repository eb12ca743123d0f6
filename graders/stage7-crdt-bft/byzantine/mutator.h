#pragma once

#include <map>
#include <optional>

#include "graders/harness/random.h"
#include "graders/stage7-crdt-bft/byzantine/schema.h"
#include "runtime/keys/keys.h"

namespace octet::byzantine {

/// Changes the fields of messages whose meaning it does not know. A field gets a value that is near
/// the old one, or that an earlier message had (ByzzFuzz, Winter et al. 2023).
class Mutator {
 public:
  /// `signature` is the Byzantine node's own, which fits every value. A mutator has no keys.
  Mutator(Schema schema, NodeId id, Signature signature, std::vector<NodeId> nodes)
      : schema_(std::move(schema)),
        id_(id),
        signature_(std::move(signature)),
        nodes_(std::move(nodes)) {}

  const Schema& schema() const { return schema_; }

  void remember(std::string_view message, Random& random);
  /// An earlier message of this type, or a part of another message that has this type.
  std::optional<Bytes> old_message(std::size_t type, Random& random) const;

  /// Changes one field, and perhaps all that are equal to it.
  Bytes mutated(const Bytes& message, Random& random) const;
  /// A changed copy for each field, and each field that is a message itself, in random order. Of a
  /// list, only one element counts.
  std::vector<Bytes> all_mutations(const Bytes& message, Random& random) const;
  /// Replaces the outermost signature, and a name beside it, by those of the Byzantine node.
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
  std::map<std::uint64_t, std::vector<Bytes>> values_;  // by the key of their type, the latest last
};

}  // namespace octet::byzantine
