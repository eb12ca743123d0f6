#include "text.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace octet::crdt {

Text::Text(ReplicaId replica) : replica_(replica) {
  runs_.insert({});  // a tombstone serves as the root, so that every real character has a parent
}

/// The parent of the new text is the newer of its two neighbors, except that we always choose the
/// left neighbor if it is the only one that this replica typed. Whatever one person types in a row
/// thus forms a single subtree, which concurrent insertions cannot break up (7c.4).
void Text::insert(std::size_t index, const std::string& text) {
  if (text.empty()) return;
  runs_.move_to(index);
  runs_.move_before_tombstones();

  const CharacterId left = runs_.left();
  const CharacterId right = runs_.right();
  const bool follows_left =
      left >= right || (left.replica == replica_ && right.replica != replica_);

  const Insertion insertion{.id = {clock_ + 1, replica_},
                            .previous = version_vector_[replica_],
                            .parent = follows_left ? left : right,
                            .side = follows_left ? Side::right : Side::left,
                            .text = text};

  apply(insertion);
  unsent_.emplace_back(insertion);
}

void Text::erase(std::size_t index, std::size_t count) {
  runs_.move_to(index);
  while (count > 0) {
    runs_.skip_tombstones();
    const Erasure erasure = runs_.erase(count);
    unsent_.emplace_back(erasure);
    count -= erasure.count;
  }
}

std::string Text::text() const {
  std::string text;
  runs_.for_each([&](const Run& run) { text += run.text; });
  return text;
}

Bytes Text::take_changes() {
  return encode(std::exchange(unsent_, {}));
}

void Text::receive(const Bytes& changes) {
  std::vector<Change> received;
  decode(changes, received);
  std::ranges::move(received, std::back_inserter(buffered_));

  const auto is_done = [this](const Change& change) {
    return std::visit([this](const auto& what) { return apply(what); }, change);
  };
  while (std::erase_if(buffered_, is_done) > 0) {
    // Repeat, since applying a change can unblock earlier ones in the buffer.
  }
}

/// Applying each replica's insertions in order allows a version vector to summarize which
/// characters we know.
bool Text::apply(const Insertion& insertion) {
  if (knows(insertion.id)) return true;
  const bool is_next = version_vector_[insertion.id.replica] == insertion.previous;
  if (!is_next || !knows(insertion.parent)) return false;

  runs_.move_to_child(insertion.id, insertion.parent, insertion.side);
  const Run run{insertion.id, insertion.side, insertion.text.size(), insertion.text};
  runs_.insert(run);
  observe(run.last());
  return true;
}

bool Text::apply(const Erasure& erasure) {
  CharacterId next = erasure.id;
  const std::uint64_t end = next.clock + erasure.count;
  if (!knows({end - 1, next.replica})) return false;
  while (next.clock < end) {  // concurrent insertions can split the range
    runs_.move_before(next);
    next.clock += runs_.erase(end - next.clock).count;
  }
  return true;
}

bool Text::knows(CharacterId character) const {
  const auto newest = version_vector_.find(character.replica);
  return character.clock <= (newest == version_vector_.end() ? 0 : newest->second);
}

void Text::observe(CharacterId newest) {
  std::uint64_t& known = version_vector_[newest.replica];
  known = std::max(known, newest.clock);
  clock_ = std::max(clock_, newest.clock);
}

}  // namespace octet::crdt
