#include "graders/stage7-crdt-bft/byzantine/mutator.h"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <set>

namespace octet::byzantine {
namespace {

using grading::one_in;
using grading::one_of;

// Odds of "one in N". Choices between two equally useful mutations are coin flips.

/// Odds of stopping at each level on the way down to a single field, in which case we replace a
/// whole structure such as a certificate.
constexpr int stop_descent_odds = 3;
/// Odds of reusing a value from an earlier message. Such values look plausible, but most mutations
/// should try a new one.
constexpr int old_value_odds = 4;
/// Odds of adding and of duplicating a list element. In the remaining half of the cases we shorten
/// the list, which can leave a proof without a quorum.
constexpr int extra_element_odds = 3;
constexpr int duplicate_element_odds = 4;

/// Returns a copy of `whole` in which `part`, a view into `whole`, is replaced with `by`.
Bytes replaced(std::string_view whole, std::string_view part, std::string_view by) {
  return Bytes(whole).replace(static_cast<std::size_t>(part.data() - whole.data()), part.size(),
                              by);
}

std::vector<std::size_t> parts_of(const std::vector<Field>& fields, std::size_t index) {
  std::vector<std::size_t> parts;
  for (std::size_t i = index + 1; i < fields.size() && fields[i].depth > fields[index].depth; ++i) {
    if (fields[i].depth == fields[index].depth + 1) parts.push_back(i);
  }
  return parts;
}

}  // namespace

void Mutator::remember(std::string_view message, Random& random) {
  constexpr std::size_t max_values = 8;  // per type
  for (const Field& field : schema_.fields_of(message)) {
    std::vector<Bytes>& values = values_[field.type->key];
    if (std::ranges::find(values, field.bytes) == values.end()) {
      // Evict one of the older values, but never the first, which is often a special one.
      if (values.size() == max_values) {
        const int evicted = 1 + static_cast<int>(random.below(max_values / 2));
        values.erase(values.begin() + evicted);
      }
      values.emplace_back(field.bytes);
    } else if (field.depth == 0) {
      return;  // we have seen the whole message before, and thus all of its fields
    }
  }
}

std::optional<Bytes> Mutator::old_value(const Type& type, Random& random) const {
  const auto values = values_.find(type.key);
  if (values == values_.end()) return std::nullopt;
  if (one_in(random, 2)) return one_of(random, values->second);
  return one_in(random, 2) ? values->second.front() : values->second.back();
}

std::optional<Bytes> Mutator::old_message(std::size_t type, Random& random) const {
  const std::optional<Bytes> value = old_value(schema_.messages()[type], random);
  return value ? std::optional(static_cast<char>(type) + *value) : std::nullopt;
}

Bytes Mutator::mutated(const Bytes& message, Random& random) const {
  const std::vector<Field> fields = schema_.fields_of(message);
  if (fields.empty()) return message;

  // Descending from the root makes a view number as likely a target as a whole list of proofs.
  std::size_t index = 0;
  for (auto parts = parts_of(fields, 0); !parts.empty(); parts = parts_of(fields, index)) {
    index = one_of(random, parts);
    if (one_in(random, stop_descent_odds)) break;
  }
  return mutated(message, fields, index, random);
}

Bytes Mutator::mutated(const Bytes& message, const std::vector<Field>& fields, std::size_t index,
                       Random& random) const {
  const Field& chosen = fields[index];
  const Bytes value = changed(fields, index, random);
  if (value.size() != chosen.bytes.size() || one_in(random, 2)) {
    return replaced(message, chosen.bytes, value);
  }

  // Every copy of the old value changes too, so that the message doesn't contradict itself.
  Bytes consistent = message;
  for (const auto& [type, bytes, depth] : fields) {
    if (type->key != chosen.type->key || bytes != chosen.bytes) continue;
    std::ranges::copy(value, consistent.begin() + (bytes.data() - message.data()));
  }
  return consistent;
}

std::vector<Bytes> Mutator::all_mutations(const Bytes& message, Random& random) const {
  const std::vector<Field> fields = schema_.fields_of(message);
  std::vector<std::size_t> order(fields.size());
  std::iota(order.begin(), order.end(), 0);
  grading::shuffle(order, random);

  std::set<const Type*> done;
  std::vector<Bytes> copies;
  for (const std::size_t index : order) {
    if (!done.insert(fields[index].type).second) continue;
    Bytes copy = mutated(message, fields, index, random);
    if (copy != message) copies.push_back(std::move(copy));

    // A nested field that is itself a message is also sent on its own.
    const auto& types = schema_.messages();
    const auto own = std::ranges::find(types, fields[index].type->key, &Type::key);
    if (index == 0 || own == types.end()) continue;
    copies.push_back(static_cast<char>(own - types.begin()) + Bytes(fields[index].bytes));
  }
  return copies;
}

Bytes Mutator::changed(const std::vector<Field>& fields, std::size_t index, Random& random) const {
  const Type& type = *fields[index].type;
  Bytes value(fields[index].bytes);
  Bytes old = old_value(type, random).value_or(value);

  if (type.name == "NodeId") return encode(one_of(random, nodes_));
  if (old != value && one_in(random, old_value_odds)) return old;
  if (type.kind == Type::Kind::list) return changed_list(fields, index, random);

  // A single byte is usually a bool or a small enum.
  if (type.size == 1) return Bytes(1, static_cast<char>(random.below(3)));

  if (type.size > 1) {
    const std::uint64_t was = number_in(value);
    const std::uint64_t far = one_of<std::uint64_t>(random, {was + 1'000'000, UINT64_MAX});
    const std::uint64_t bound = was % 2 == 0 ? was + 1 : was;  // about `was`, but never 0
    const auto number = one_of<std::uint64_t>(
        random,
        {was + 1, was + 1, was - 1, was + 4, random.below(bound), number_in(old) + 1, 0, far});
    return encode(number).substr(0, type.size);
  }

  const bool is_text = type.kind == Type::Kind::text;
  if (!is_text && !type.parts.empty()) return old;

  // What remains is a string, which we may clear, or opaque bytes.
  const std::size_t head = is_text ? sizeof(std::uint32_t) : 0;  // the length prefix
  if (is_text && (value.size() == head || one_in(random, 2))) return encode(Bytes());
  value[head + random.below(value.size() - head)] ^= 1;  // flips one bit
  return value;
}

/// Clears the list, removes an element, adds a previously seen one, or duplicates one.
Bytes Mutator::changed_list(const std::vector<Field>& fields, std::size_t index,
                            Random& random) const {
  std::vector<Bytes> elements;
  for (const std::size_t part : parts_of(fields, index)) elements.emplace_back(fields[part].bytes);
  grading::shuffle(elements, random);

  if (elements.empty() || one_in(random, extra_element_odds)) {
    if (const auto old = old_value(fields[index].type->parts[0], random)) elements.push_back(*old);
  } else if (one_in(random, duplicate_element_odds)) {
    elements.back() = elements.front();
  } else {
    elements.resize(one_in(random, 2) ? 0 : elements.size() - 1);
  }

  Bytes list = encode(static_cast<std::uint32_t>(elements.size()));
  for (const Bytes& element : elements) list += element;
  return list;
}

Bytes Mutator::signed_again(Bytes message) const {
  // We look for the signature first, and then for a node id at most one level below it.
  int max_depth = 8;
  for (const auto& [name, own] :
       {std::pair("Signature", encode(signature_)), {"NodeId", encode(id_)}}) {
    std::optional<Field> outermost;
    for (const Field& field : schema_.fields_of(message)) {
      if (field.type->name != name || field.depth > max_depth) continue;
      if (!outermost || field.depth < outermost->depth) outermost = field;
    }

    if (!outermost) break;
    max_depth = outermost->depth + 1;
    message = replaced(message, outermost->bytes, own);
  }
  return message;
}

std::optional<Bytes> Mutator::with_integer(const Bytes& message, std::size_t index,
                                           std::uint64_t value) const {
  for (const auto& [type, bytes, depth] : schema_.fields_of(message)) {
    const bool is_integer = type->size >= sizeof(std::uint32_t) && type->name != "NodeId";
    if (!is_integer) continue;
    if (index-- == 0) return replaced(message, bytes, encode(value).substr(0, type->size));
  }
  return std::nullopt;
}

}  // namespace octet::byzantine
