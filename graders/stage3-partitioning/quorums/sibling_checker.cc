#include "graders/stage3-partitioning/quorums/sibling_checker.h"

#include <algorithm>
#include <span>

#include "graders/harness/graded_test.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

using grading::quote_briefly;
using grading::witnessed_by;

Description name_of(const std::optional<std::string>& value) {
  return value ? quote_briefly(*value) : "a deletion";
}

Violation shows_unwritten(const std::string& value) {
  return "it shows " + quote_briefly(value) + ", which was never written" + cite("3e.2");
}

}  // namespace

SiblingChecker::SiblingChecker(bool quorums_overlap)
    : quorums_overlap_(quorums_overlap), checks_order_(grading::is_claimed("3e.9")) {}

void SiblingChecker::begin(std::size_t request, const Input& asked) {
  const auto begin_one = [&](const auto& what) -> Key& {
    Key& key = keys_[what.key];
    if (what.level == Level::strong) key.is_checkable = false;
    requests_[request] = {.key = what.key, .stored_before = key.stored.size()};
    return key;
  };

  std::optional<WriteIndex> write;
  if (const auto* get = std::get_if<Get>(&asked)) begin_one(*get);
  if (const auto* put = std::get_if<Put>(&asked)) {
    write = begin_write(begin_one(*put), put->value, put->context);
  }
  if (const auto* del = std::get_if<Delete>(&asked)) {
    write = begin_write(begin_one(*del), std::nullopt, del->context);
  }
  requests_.at(request).write = write;
}

SiblingChecker::WriteIndex SiblingChecker::begin_write(Key& key, std::optional<std::string> value,
                                                       const std::string& context) {
  const WriteIndex place = key.writes.size();
  if (value && !key.by_value.emplace(*value, place).second) key.is_checkable = false;
  Write& write = key.writes.emplace_back(Write{std::move(value), std::vector<bool>(place)});
  if (context.empty()) return place;

  for (const WriteIndex seen : key.shown_with[context]) {
    key.writes[seen].replaced_by.push_back(place);
    write.had_seen[seen] = true;
    for (WriteIndex earlier = 0; earlier < seen; ++earlier) {
      if (key.writes[seen].had_seen[earlier]) write.had_seen[earlier] = true;
    }
  }
  return place;
}

Violation SiblingChecker::end(std::size_t number, const Output& how, std::uint64_t step) {
  const Request& request = requests_.at(number);
  const bool has_failed = std::holds_alternative<Failed>(how);
  if (!has_failed && request.write.has_value() == std::holds_alternative<GetResult>(how)) {
    return "a Get must end as GetResult or Failed, and a write as Stored, Failed or Unknown, but "
           "it ended as " +
           codec::shown(how).name + cite("3e.6");
  }

  if (!request.write) return has_failed ? "" : end_read(request, std::get<GetResult>(how), step);

  Key& key = keys_.at(request.key);
  if (std::holds_alternative<Stored>(how)) key.stored.push_back(*request.write);
  Write& write = key.writes[*request.write];
  write.has_failed = has_failed;
  write.ended_in = step;
  if (!has_failed || !write.was_read) return "";
  return "it Failed, but a read has shown " + name_of(write.value) + cite("3e.6") +
         witnessed_by({write.read_in});
}

Violation SiblingChecker::end_read(const Request& request, const GetResult& got,
                                   std::uint64_t step) {
  if (checks_order_ && !std::ranges::is_sorted(got.values))
    return "its values are not sorted by their bytes" + cite("3e.9");

  Key& key = keys_.at(request.key);
  if (!key.is_checkable) return "";

  std::set<WriteIndex> shown;
  for (const std::string& value : got.values) {
    const auto place = key.by_value.find(value);
    if (place == key.by_value.end()) return shows_unwritten(value);
    Write& write = key.writes[place->second];
    write.was_read = true;
    write.read_in = step;
    if (write.has_failed)
      return "it shows " + quote_briefly(value) + ", whose write had Failed" +
             cite("3e.6").as(FailureKind::safety) + witnessed_by({write.ended_in});
    if (!shown.insert(place->second).second) {
      return "it shows " + quote_briefly(value) +
             " twice, although that value was written only once" + cite("3e.5");
    }
  }

  key.shown_with[got.context].insert(shown.begin(), shown.end());
  return check(key, shown, quorums_overlap_ ? request.stored_before : 0);
}

Violation SiblingChecker::check_final_values(const std::string& name,
                                             const std::vector<std::string>& values) const {
  const auto place = keys_.find(name);
  if (place == keys_.end())
    return values.empty() ? "" : "it shows a key that was never written" + cite("3e.2");
  const Key& key = place->second;
  if (!key.is_checkable) return "";

  std::set<WriteIndex> shown;
  for (const std::string& value : values) {
    const auto write = key.by_value.find(value);
    if (write == key.by_value.end()) return shows_unwritten(value);
    shown.insert(write->second);
  }

  // Witnesses would have to end with a step at which this check fails, and there is none.
  Violation violation = check(key, shown, key.stored.size());
  violation.witnesses.clear();
  return violation;
}

bool SiblingChecker::may_be_replaced(const std::string& key, const std::string& value) const {
  const Key& known = keys_.at(key);
  const auto write = known.by_value.find(value);
  return write != known.by_value.end() && !known.writes[write->second].replaced_by.empty();
}

/// Checks that the `shown` writes are concurrent and account for the first `stored` acknowledged
/// writes.
Violation SiblingChecker::check(const Key& key, const std::set<WriteIndex>& shown,
                                std::size_t stored) {
  const auto replaced_by = [&](const Write& write) -> const Write* {
    for (const WriteIndex one : shown) {
      if (one < write.had_seen.size() && write.had_seen[one]) return &key.writes[one];
    }
    return nullptr;
  };

  for (const WriteIndex place : shown) {
    const Write& write = key.writes[place];
    if (const Write* old = replaced_by(write)) {
      return describe("it shows {0} beside {1}, whose writer had seen {0}", name_of(old->value),
                      name_of(write.value)) +
             cite("3e.2", "3e.4") + witnessed_by({write.ended_in});
    }
  }

  const std::vector<bool> is_explained = explained(key, shown);
  for (const WriteIndex place : std::span(key.stored).first(stored)) {
    const Write& write = key.writes[place];
    if (const Write* old = replaced_by(write)) {
      return describe("it shows {0}, although {1} replaced that value and had already been Stored",
                      name_of(old->value), name_of(write.value)) +
             cite("3e.2") + witnessed_by({write.ended_in});
    }
    if (!is_explained[place]) {
      return describe("it shows neither {}, which was Stored before, nor a value that replaced it",
                      name_of(write.value)) +
             cite("3e.3") + witnessed_by({write.ended_in});
    }
  }
  return "";
}

/// Returns, for each write, whether the `shown` writes account for it. This holds for a write that
/// hasn't Failed if it is shown, is a deletion, or was replaced by a write that is itself accounted
/// for.
std::vector<bool> SiblingChecker::explained(const Key& key, const std::set<WriteIndex>& shown) {
  std::vector<bool> is_explained(key.writes.size());
  for (WriteIndex place = key.writes.size(); place-- > 0;) {  // visit replacements first
    const Write& write = key.writes[place];
    const bool is_replaced = std::ranges::any_of(
        write.replaced_by, [&](WriteIndex later) -> bool { return is_explained[later]; });
    is_explained[place] =
        !write.has_failed && (!write.value || shown.contains(place) || is_replaced);
  }
  return is_explained;
}

}  // namespace octet::store::grader
