#include "stage7-crdt-bft/apps/editor/document.h"

#include <algorithm>
#include <functional>
#include <stdexcept>
#include <utility>

namespace octet::editor {
namespace {

constexpr std::size_t max_change_length = 500;  // in characters

bool dominates(const VectorClock& more, const VectorClock& less) {
  return std::ranges::equal(more, less, std::ranges::greater_equal());
}

}  // namespace

Document::Document(Author self) : self_(self), newest_replica_(self), replica_(replay({})) {}

/// Splits a long insertion into several changes so that each fits in a message.
Characters Document::insert(std::size_t index, std::u32string_view typed) {
  if (typed.size() > max_characters - characters_) {
    throw std::runtime_error("the editor has run out of character ids for this author; restart it");
  }

  Characters inserted;
  while (!typed.empty()) {
    Characters piece;
    for (const char32_t code : typed.substr(0, max_change_length)) {
      piece.push_back({is_stamp(code) ? U'\ufffd' : code, stamp_of(self_, characters_++)});
    }
    typed.remove_prefix(piece.size());
    replica_->insert(offset(index + inserted.size()), with_stamps(piece));
    inserted.insert(inserted.end(), piece.begin(), piece.end());
    publish();
  }
  return inserted;
}

void Document::erase(std::span<const Character> characters) {
  while (!characters.empty()) {
    const auto begin = std::ranges::find(text_, characters.front());
    const auto end = std::mismatch(begin, text_.end(), characters.begin(), characters.end()).first;
    const auto count = static_cast<std::size_t>(end - begin);
    characters = characters.subspan(std::max<std::size_t>(count, 1));
    if (count == 0) continue;  // already erased by another author

    const std::size_t index = offset(static_cast<std::size_t>(begin - text_.begin()));
    replica_->erase(index, with_stamps({begin, end}).size());
    publish();
  }
}

/// Converts a character index to the byte offset used by Text.
std::size_t Document::offset(std::size_t index) const {
  return with_stamps({text_.begin(), text_.begin() + static_cast<std::ptrdiff_t>(index)}).size();
}

/// Records the latest local edit as a Change for the links to send.
void Document::publish() {
  ++known_[self_];
  record({self_, known_, characters_, replica_->take_changes()});
}

void Document::receive(const Message& message) {
  const VectorClock ours = known_;
  VectorClock theirs = ours;

  for (const Change& change : message.changes) {
    if (change.author != message.from || change.author == self_ ||
        change.author >= authors.size()) {
      throw std::runtime_error("the message contains a change that its sender did not author");
    }
    theirs = change.known;
    const std::uint32_t number = theirs[change.author];
    if (number <= known_[change.author]) continue;  // a duplicate
    if (number != known_[change.author] + 1)
      throw std::runtime_error("the message skips one of the sender's earlier changes");
    apply_remote(change);
  }

  // Remember a merge if each side made changes that the other had not seen.
  if (message.was_delayed && known_ != ours && !dominates(theirs, ours)) {
    merges_.push_back({message.from, ours, theirs});
  }

  // A cursor is the id of the character to its left, or 0 at the start of the text.
  if (!message.cursor || message.from >= authors.size()) return;
  const auto left = std::ranges::find(text_, *message.cursor, &Character::stamp);
  if (*message.cursor == 0) cursors_[message.from] = 0;
  if (left != text_.end()) {
    cursors_[message.from] = static_cast<std::size_t>(left - text_.begin()) + 1;
  }
}

/// Since a forged change can corrupt the replica before being rejected, we recover by replaying the
/// earlier changes into a new replica.
void Document::apply_remote(const Change& change) {
  try {
    replica_->receive(change.bytes);
    read_characters(replica_->text());  // throws if the text is corrupt
  } catch (const std::exception&) {
    replica_ = replay(known_);
    throw;
  }
  ++known_[change.author];
  record(change);
}

void Document::record(const Change& change) {
  const Characters before = std::exchange(text_, read_characters(replica_->text()));
  changes_.push_back(change);

  std::vector<Edit> edits = difference(before, text_);
  if (edits.empty()) return;  // the change is waiting for a dependency or had no effect
  history_.push_back({change.author, std::move(edits)});

  for (auto& cursor : cursors_) {
    if (cursor) cursor = map_position(*cursor, before, text_);
  }
}

std::optional<Stamp> Document::own_cursor() const {
  const auto& position = cursors_[self_];
  if (!position) return std::nullopt;
  return *position == 0 ? 0 : text_[*position - 1].stamp;
}

/// Builds a new replica from the changes covered by `known`.
Document::Replica Document::replay(const VectorClock& known) {
  Replica replica = crdt::make_text(newest_replica_ += authors.size());
  for (const Change& change : changes_) {
    if (change.known[change.author] <= known[change.author]) replica->receive(change.bytes);
  }
  return replica;
}

/// Excludes changes whose dependencies are not in `known`, since those were not visible yet.
VectorClock Document::causally_closed(VectorClock known) const {
  const auto waits = [&](const Change& change) {
    return change.known[change.author] <= known[change.author] && !dominates(known, change.known);
  };
  for (;;) {
    const auto waiting = std::ranges::find_if(changes_, waits);
    if (waiting == changes_.end()) return known;
    known[waiting->author] = waiting->known[waiting->author] - 1;
  }
}

/// Reconstructs what each side saw by replaying the changes in that side's vector clock.
MergeTexts Document::explain(const Merge& merge) {
  const VectorClock ours = causally_closed(merge.ours);
  VectorClock both = {};
  VectorClock all = {};
  for (Author author = 0; author < authors.size(); ++author) {
    both[author] = std::min(ours[author], merge.theirs[author]);
    all[author] = std::max(ours[author], merge.theirs[author]);
  }

  const auto text_with = [&](const VectorClock& known) {
    return read_characters(replay(known)->text());
  };
  return {text_with(both), text_with(ours), text_with(merge.theirs), text_with(all)};
}

}  // namespace octet::editor
