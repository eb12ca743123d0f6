#include "checker/linearizability/explain/removals.h"

#include <algorithm>
#include <map>
#include <set>

#include "checker/linearizability/explain/unique_pieces.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

bool is_reader(const Operation& each) {
  if (each.only_reads()) return true;
  const bool may_fail =
      each.kind == Kind::cas || each.kind == Kind::dequeue || each.kind == Kind::acquire;
  return may_fail && each.is_known() && !each.succeeded;
}

/// Groups queue operations by element. Dequeues with unknown outcomes belong to no group and are
/// never removed.
std::vector<Group> by_value(const Operations& operations) {
  std::map<std::string_view, Group> groups;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& each = operations[i];
    if (is_reader(each) || (each.kind == Kind::dequeue && !each.is_known())) continue;
    groups[each.kind == Kind::enqueue ? each.argument : each.result].push_back(i);
  }

  std::vector<Group> all;
  for (auto& [value, group] : groups) all.push_back(std::move(group));
  return all;
}

/// Whether each operation returned before the next was called.
bool are_in_sequence(const Operations& operations, const Group& group) {
  for (std::size_t k = 0; k + 1 < group.size(); ++k) {
    if (operations[group[k]].returned > operations[group[k + 1]].called) return false;
  }
  return true;
}

/// Pairs each acquire with its release. If a client's operations overlap, the pairing is ambiguous
/// and they form a single group.
std::vector<Group> by_critical_section(const Operations& operations) {
  std::map<std::uint64_t, Group> by_client;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!is_reader(operations[i])) by_client[operations[i].client].push_back(i);
  }

  std::vector<Group> all;
  for (auto& [client, group] : by_client) {
    std::ranges::sort(group, {}, [&](std::size_t i) { return operations[i].called; });
    const bool is_sequential = are_in_sequence(operations, group);
    for (std::size_t k = 0; k < group.size(); ++k) {
      if (k == 0 || (is_sequential && operations[group[k]].kind == Kind::acquire)) {
        all.emplace_back();
      }
      all.back().push_back(group[k]);
    }
  }
  return all;
}

/// Whether the result of `reader` might depend on `writer`.
bool sees(const Operation& reader, const Operation& writer) {
  if (reader.kind == Kind::acquire) return true;
  if (reader.kind == Kind::cas && reader.is_known() && !reader.succeeded) return true;
  if (writer.argument == nil) return true;  // any later value may have been appended to it
  const std::string_view seen = reader.only_reads() ? reader.result : reader.expected;
  return seen.contains(writer.argument);
}

bool is_observer(const Operation& each) {
  return is_reader(each) || each.kind == Kind::cas;
}

std::string without_pieces(std::string_view value, const std::set<std::string_view>& pieces,
                           char end) {
  std::string kept;
  for_each_piece(value, end, [&](std::string_view piece) {
    if (!pieces.contains(piece)) kept += piece;
  });
  return kept;
}

}  // namespace

std::vector<Group> readers(const Operations& operations) {
  std::vector<Group> all;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (is_reader(operations[i])) all.push_back({i});
  }
  return all;
}

std::vector<Group> writers(const Operations& operations) {
  if (operations.empty()) return {};
  const Model model = model_of(operations.front().kind);
  if (model == Model::queue) return by_value(operations);
  if (model == Model::lock) return by_critical_section(operations);

  std::vector<Group> all;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!is_reader(operations[i])) all.push_back({i});
  }
  return all;
}

bool are_unseen(const Operations& removed, const Operations& remaining) {
  const bool is_queue = !removed.empty() && model_of(removed.front().kind) == Model::queue;
  if (is_queue) return true;  // removing a whole element preserves linearizability

  Operations observers;
  std::ranges::copy_if(remaining, std::back_inserter(observers), is_observer);
  return std::ranges::none_of(removed, [&](const Operation& gone) {
    return !is_reader(gone) &&
           std::ranges::any_of(observers, [&](const Operation& each) { return sees(each, gone); });
  });
}

std::vector<Group> erasable(const Operations& operations) {
  // We erase nothing from a history that contains a cas, since erasing text can make distinct
  // values equal and so change whether the cas swaps.
  const bool compares =
      std::ranges::any_of(operations, [](const Operation& each) { return each.kind == Kind::cas; });
  if (compares || operations.empty() || model_of(operations.front().kind) != Model::value) {
    return {};
  }

  std::vector<Group> all;
  for (const auto& [text, writer] : writers_of_unique_pieces(operations)) {
    if (operations[writer].kind == Kind::append) all.push_back({writer});
  }
  std::ranges::sort(all);
  return all;
}

Operations erased(const Operations& operations, const Group& appends,
                  std::deque<std::string>& texts) {
  std::set<std::string_view> pieces;
  for (const std::size_t i : appends) pieces.insert(operations[i].argument);

  Operations remaining;
  for (Operation each : operations) {
    if (each.kind == Kind::append && pieces.contains(each.argument)) continue;
    if (!each.result.empty() && each.result != nil) {
      each.result = texts.emplace_back(
          without_pieces(each.result, pieces, operations[appends.front()].argument.back()));
      if (each.result.empty() && each.starts_as_nil) each.result = nil;
    }
    remaining.push_back(each);
  }
  return remaining;
}

}  // namespace octet::checker
