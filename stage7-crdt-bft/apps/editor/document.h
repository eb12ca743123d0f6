#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "stage7-crdt-bft/api/solution.h"
#include "stage7-crdt-bft/apps/editor/changes.h"
#include "stage7-crdt-bft/apps/editor/characters.h"

namespace octet::editor {

/// How one change has changed the text of this server.
struct Step {
  Author author = 0;
  std::vector<Edit> edits;
};

/// Changes of another author that came late, and had to be merged with what this side had edited.
struct Merge {
  Author from = 0;
  VectorClock ours = {};
  VectorClock theirs = {};
};

/// A merge as texts.
struct MergeTexts {
  Characters before;  // what both sides had
  Characters ours;
  Characters theirs;
  Characters merged;
};

/// Says in which order two texts stand that both sides have written at one position.
std::string describe_order(const MergeTexts& merge);

/// The replica of one server, and everything that has happened to it.
class Document {
 public:
  explicit Document(Author self);

  Author self() const { return self_; }
  const Characters& text() const { return text_; }

  /// Inserts what this server's author has typed, and returns it with its stamps.
  Characters insert(std::size_t index, std::u32string_view typed);
  /// Erases those of these characters that are still there.
  void erase(std::span<const Character> characters);

  /// Takes what another server has sent. Throws std::runtime_error, and forgets the change, if it
  /// is not valid.
  void receive(const Message& message);

  /// The position of each author's cursor, if they have one.
  using Cursors = std::array<std::optional<std::size_t>, authors.size()>;
  const Cursors& cursors() const { return cursors_; }
  void set_own_cursor(std::size_t index) { cursors_[self_] = index; }
  /// Message::cursor of this server's author.
  std::optional<Stamp> own_cursor() const;

  /// All changes in the order in which they came here.
  const std::vector<Change>& changes() const { return changes_; }
  const std::vector<Step>& history() const { return history_; }
  const std::vector<Merge>& merges() const { return merges_; }
  MergeTexts explain(const Merge& merge);

 private:
  using Replica = std::unique_ptr<crdt::AnyText>;

  std::size_t offset(std::size_t index) const;
  void publish();
  void apply_remote(const Change& change);
  void record(const Change& change);
  Replica replay(const VectorClock& known);
  VectorClock causally_closed(VectorClock known) const;

  Author self_;
  std::vector<Change> changes_;
  crdt::ReplicaId newest_replica_;
  Replica replica_;
  Characters text_;  // what replica_ shows
  VectorClock known_ = {};
  std::uint32_t characters_ = 0;  // that its author has written
  Cursors cursors_ = {};
  std::vector<Step> history_;
  std::vector<Merge> merges_;
};

}  // namespace octet::editor
