#pragma once

#include <unordered_set>

#include "graders/stage7-crdt-bft/byzantine/replicas.h"
#include "runtime/codec/schema.h"

namespace octet::byzantine {

/// Tracks which replicas have signed each vote and which have seen those signatures. We can
/// recognize votes only if the solution signs a struct identical to the starter's `Vote`.
template <class Vote, class Config>
class Votes {
 public:
  Votes(const World& world, const Replicas<Config>& replicas)
      : world_(world), replicas_(replicas) {}

  /// Returns every field of type `Value` in the message, however deeply it is nested.
  template <class Value>
  std::vector<Value> find(std::string_view message) const {
    static const std::uint64_t key = hash_of(codec::schemas_of({codec::add_schema<Value>})[0]);
    std::vector<Value> values;
    for (const Field& field : schema_.fields_of(message)) {
      if (field.type->key == key) decode(field.bytes, values.emplace_back());
    }
    return values;
  }

  /// Returns the votes that correct replica `by` has signed and is revealing for the first time.
  std::vector<Vote> cast_in(std::string_view message, NodeId by) {
    std::set<std::uint64_t> fresh = note_signatures(message, by);
    if (fresh.empty()) return {};

    std::vector<Vote> votes;
    for (const Vote& vote : find<Vote>(message)) {
      if (fresh.erase(signature_of(vote, by)) == 0) continue;

      constexpr std::size_t compared_votes = 30;
      // Schemas omit enumerator names, so we compare the JSON of the first few votes to confirm
      // that the solution's enums match ours.
      if (++count_ < compared_votes && world_.is_up(by)) {
        std::string shown = world_.node(by).show(List::message, message).json;
        std::string expected = codec::to_json(vote);
        // Remove the backslashes that appear when a vote is printed as a map key.
        for (std::string* json : {&shown, &expected}) std::erase(*json, '\\');
        is_understood_ = is_understood_ && shown.find(expected) != std::string::npos;
      }
      if (is_understood_) votes.push_back(vote);
    }
    return votes;
  }

  /// Returns the votes that a handler has cast, after noting the signatures that it received.
  std::vector<Vote> cast_in(const Handled& handled) {
    note_signatures(handled.message, handled.at);
    std::vector<Vote> votes;
    for (const AnyEffect& effect : handled.effects) {
      if (effect.kind != AnyEffect::Kind::send) continue;
      for (const Vote& vote : cast_in(effect.bytes, handled.at)) votes.push_back(vote);
    }
    return votes;
  }

  /// Whether replica `at` could know of 2f + 1 such votes. Its own vote and those of Byzantine
  /// replicas always count.
  bool has_quorum(const Vote& vote, NodeId at) {
    const auto counts = [&](NodeId id) {
      return id == at || replicas_.is_byzantine(id) || seen_[at].contains(signature_of(vote, id));
    };
    return std::cmp_greater(std::ranges::count_if(replicas_.replicas(), counts),
                            2 * replicas_.max_faulty());
  }

  /// Describes the first of these signatures that is not valid for `content`, or returns "" if all
  /// are valid. The result mentions the signature, so that the counterexample shows the message in
  /// which it arrived.
  Description blame(const auto& content, const std::map<NodeId, Signature>& signatures) const {
    for (const auto& [id, signature] : signatures) {
      if (replicas_.keys(replicas_[0]).is_signed(content, id, signature)) continue;
      return {fmt::format("; it counts node {}, which signed something else", codec::id_text(id)),
              describe_json(codec::to_json(signature)).mentions};
    }
    return "";
  }

 private:
  std::uint64_t signature_of(const Vote& vote, NodeId by) const {
    return number_in(replicas_.keys(by).sign(vote).bytes);
  }

  /// Records every eight-byte string as a possible signature and returns the new ones.
  std::set<std::uint64_t> note_signatures(std::string_view message, NodeId at) {
    constexpr std::string_view length_prefix("\x08\0\0\0", 4);  // 8, in little-endian order
    std::set<std::uint64_t> fresh;
    for (auto next = message.find(length_prefix); next != message.npos;
         next = message.find(length_prefix)) {
      message.remove_prefix(next + length_prefix.size());
      if (seen_[at].insert(number_in(message)).second) fresh.insert(number_in(message));
    }
    return fresh;
  }

  const World& world_;
  const Replicas<Config>& replicas_;
  Schema schema_ = replicas_.schema();
  std::map<NodeId, std::unordered_set<std::uint64_t>> seen_;
  std::size_t count_ = 0;
  bool is_understood_ = true;
};

}  // namespace octet::byzantine
