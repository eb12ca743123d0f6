#include "checker/transactions/accesses.h"

#include <algorithm>
#include <ranges>
#include <string_view>
#include <unordered_map>

#include "checker/transactions/proof.h"

namespace octet::checker {
namespace {

void add_write(const Step& step, Place place, Accesses& key) {
  key.is_list = step.kind == Step::Kind::append;
  if (!key.writes.empty() && key.writes.back().place.transaction == place.transaction) {
    key.writes.back().is_last = false;
  }
  key.writes.push_back({place, step.values.front()});
}

/// Returns the earlier step of the same transaction that the read contradicts, if there is one.
std::optional<Place> add_read(Values values, Place place, Accesses& key) {
  for (const Accesses::Write& own : key.writes | std::views::reverse) {
    if (own.place.transaction != place.transaction) break;
    if (values.empty() || values.back() != own.value) return own.place;
    if (!key.is_list) return std::nullopt;  // the write hides what others wrote
    values = values.first(values.size() - 1);
  }
  if (key.reads.empty() || key.reads.back().place.transaction != place.transaction) {
    key.reads.push_back({place, values});
  }
  const Accesses::Read& first = key.reads.back();
  if (first.values.size() == values.size() && starts_with(first.values, values))
    return std::nullopt;
  return first.place;
}

}  // namespace

std::optional<Isolation> collect_accesses(const Transactions& history,
                                          std::vector<Accesses>& keys) {
  std::unordered_map<std::string_view, std::size_t> indexes;
  for (Place place; place.transaction < history.size(); ++place.transaction) {
    const Transaction& transaction = history[place.transaction];
    for (place.step = 0; place.step < transaction.steps.size(); ++place.step) {
      const Step& step = place.in(history);
      const auto [index, is_new] = indexes.try_emplace(step.key, keys.size());
      Accesses& key = is_new ? keys.emplace_back() : keys[index->second];
      if (step.kind != Step::Kind::read) {
        add_write(step, place, key);
      } else if (transaction.outcome == Transaction::Outcome::committed) {
        const std::optional<Place> earlier = add_read(step.seen(), place, key);
        if (earlier) return anomaly(history, internal_inconsistency, {*earlier, place});
      }
    }
  }
  return std::nullopt;
}

bool starts_with(Values list, Values prefix) {
  if (prefix.size() > list.size()) return false;
  return prefix.data() == list.data() || std::equal(prefix.begin(), prefix.end(), list.begin());
}

}  // namespace octet::checker
