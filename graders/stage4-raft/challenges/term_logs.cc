#include "graders/stage4-raft/challenges/term_logs.h"

#include <algorithm>
#include <functional>

#include "graders/harness/coverage.h"
#include "graders/stage4-raft/text.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::raft::grader {

Violation TermLogChecker::join(NodeId id, Term term, std::span<const Entry> log) {
  const auto is_older = [=](const Entry& entry) { return entry.term < term; };
  const auto inherited = static_cast<std::size_t>(std::ranges::count_if(log, is_older));
  Log& known = terms_.try_emplace(term, Log{id, inherited}).first->second;

  const auto [own, other] = std::ranges::mismatch(log, known.entries);
  if (own != log.end() && other != known.entries.end()) {
    return describe("{} is in {} {} and has {} at index {}, but the log of that {} has {}",
                    name(id), vocabulary_.term, number(term), to_string(*own),
                    own - log.begin() + 1, vocabulary_.term, to_string(*other)) +
           vocabulary_.one_log;
  }
  if (inherited != known.inherited) {
    return describe(
               "{} began {} {} with {} from earlier {}s, but {} is in the same {} and has {} of "
               "them",
               name(known.first), vocabulary_.term, number(term),
               count_of(known.inherited, "command"), vocabulary_.term, name(id), vocabulary_.term,
               inherited) +
           vocabulary_.one_log;
  }

  known.entries.insert(known.entries.end(), own, log.end());
  known.lengths[id] = std::max(known.lengths[id], log.size());

  // A majority has every entry up to the length that ranks `majority_` from the top.
  std::vector<std::size_t> lengths;
  for (const auto& [server, length] : known.lengths) lengths.push_back(length);
  std::ranges::sort(lengths, std::greater());
  if (lengths.size() >= majority_) on_majority_ = std::max(on_majority_, lengths[majority_ - 1]);
  return "";
}

Violation TermLogChecker::check_commit_index(NodeId id, Index commit_index) const {
  if (number(commit_index) <= on_majority_) return "";
  return describe(
             "{} commits index {}, but that entry was never stored by a majority within a single "
             "{}",
             name(id), number(commit_index), vocabulary_.term) +
         vocabulary_.commit;
}

std::size_t TermLogChecker::members(Term term) const {
  return terms_.contains(term) ? terms_.at(term).lengths.size() : 0;
}

std::size_t TermLogChecker::length(NodeId id, Term term) const {
  const bool has_joined = terms_.contains(term) && terms_.at(term).lengths.contains(id);
  return has_joined ? terms_.at(term).lengths.at(id) : 0;
}

bool has(std::span<const Entry> log, const Committed& committed) {
  const std::size_t at = committed.index - Index{1};
  return at < log.size() && log[at].term == committed.term && log[at].command == committed.command;
}

void copy_changes(std::span<const Entry> log, std::vector<Entry>& copy) {
  const auto [fresh, stale] = std::ranges::mismatch(log, copy);
  if (stale != copy.end()) grading::mark("a server drops the end of its log");
  copy.erase(stale, copy.end());
  copy.insert(copy.end(), fresh, log.end());
}

}  // namespace octet::raft::grader
