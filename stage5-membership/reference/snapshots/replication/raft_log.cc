#include "raft_log.h"

#include <iterator>
#include <tuple>
#include <utility>

#include "runtime/check.h"

namespace octet::raft {

const Entry& RaftLog::operator[](Index index) const {
  OCTET_CHECK(first_index() <= index && index <= last_index(), "the index is within the log");
  return entries_[index - first_index()];
}

Term RaftLog::term_at(Index index) const {
  return index == snapshot_.index ? snapshot_.term : (*this)[index].term;
}

bool RaftLog::matches(Index index, Term term) const {
  if (index < snapshot_.index) return true;  // committed entries match every leader's log
  return index <= last_index() && term_at(index) == term;
}

bool RaftLog::is_up_to_date(Index last_index, Term last_term) const {
  return std::tuple(this->last_term(), this->last_index()) <= std::tuple(last_term, last_index);
}

Index RaftLog::conflict_index(Index mismatch) const {
  if (mismatch > last_index()) return last_index() + 1;
  const Index first = first_index();
  while (mismatch > first && term_at(mismatch - 1) == term_at(mismatch)) mismatch = mismatch - 1;
  return mismatch;
}

void RaftLog::replace(Index from, std::span<const Entry> entries) {
  OCTET_CHECK(first_index() <= from && from <= last_index() + 1, "the log never has gaps");
  entries_.resize(from - first_index());
  changes_.erase(changes_.lower_bound(from), changes_.end());

  for (const Entry& entry : entries) {
    entries_.push_back(entry);
    Payload payload = payload_of(entry);
    if (!payload.members.empty()) changes_[last_index()] = std::move(payload.members);
  }
}

std::size_t RaftLog::count_matching(Index from, std::span<const Entry> entries) const {
  std::size_t count = 0;
  while (count < entries.size() && matches(from + count, entries[count].term)) ++count;
  return count;
}

std::vector<Entry> RaftLog::read(Index from, std::size_t max_bytes) const {
  std::vector<Entry> read;
  std::size_t bytes = 0;
  for (Index at = from; at <= last_index(); at = at + 1) {
    bytes += (*this)[at].command.size();
    if (bytes > max_bytes && !read.empty()) break;
    read.push_back((*this)[at]);
  }
  return read;
}

void RaftLog::compact(Snapshot snapshot) {
  OCTET_CHECK(snapshot.index > snapshot_.index, "the snapshot index only increases");
  const bool has_its_end = matches(snapshot.index, snapshot.term);
  const std::size_t covered = has_its_end ? snapshot.index - snapshot_.index : entries_.size();
  entries_.erase(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(covered));
  changes_.erase(changes_.begin(), changes_.upper_bound(snapshot_.index + covered));
  snapshot_ = std::move(snapshot);
}

Index RaftLog::last_change(Index index) const {
  const auto later = changes_.upper_bound(index);
  return later == changes_.begin() ? snapshot_.index : std::prev(later)->first;
}

const std::set<NodeId>& RaftLog::members_at(Index index) const {
  const Index change = last_change(index);
  return change == snapshot_.index ? snapshot_.members : changes_.at(change);
}

}  // namespace octet::raft
