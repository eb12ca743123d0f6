#include "checker/transactions/accesses.h"

#include <algorithm>
#include <ranges>
#include <string_view>
#include <unordered_map>

#include "checker/transactions/proof.h"

namespace octet::checker {
namespace {

void add_write(const Step& step, StepId step_id, Accesses& key) {
  key.is_list = step.kind == Step::Kind::append;
  if (!key.writes.empty() && key.writes.back().step_id.transaction == step_id.transaction) {
    key.writes.back().is_last = false;
  }
  key.writes.push_back({step_id, step.values.front()});
}

/// Records a read and returns the earlier step of the same transaction that it contradicts, if any.
std::optional<StepId> add_read(Values values, StepId step_id, Level level, Accesses& key) {
  for (const Accesses::Write& own : key.writes | std::views::reverse) {
    if (own.step_id.transaction != step_id.transaction) break;
    if (values.empty() || values.back() != own.value) return own.step_id;
    if (!key.is_list) return std::nullopt;  // reading our own write implies no dependency
    values = values.first(values.size() - 1);
  }

  if (level == Level::read_committed || key.reads.empty() ||
      key.reads.back().step_id.transaction != step_id.transaction) {
    key.reads.push_back({step_id, values});
  }

  const Accesses::Read& first = key.reads.back();
  if (first.values.size() == values.size() && starts_with(first.values, values)) {
    return std::nullopt;
  }
  return first.step_id;
}

}  // namespace

std::optional<Isolation> collect_accesses(const Transactions& history, Level level,
                                          std::vector<Accesses>& keys) {
  std::unordered_map<std::string_view, std::size_t> indexes;
  for (StepId step_id; step_id.transaction < history.size(); ++step_id.transaction) {
    const Transaction& transaction = history[step_id.transaction];
    for (step_id.step = 0; step_id.step < transaction.steps.size(); ++step_id.step) {
      const Step& step = step_id.in(history);
      const auto [index, is_new] = indexes.try_emplace(step.key, keys.size());
      Accesses& key = is_new ? keys.emplace_back() : keys[index->second];

      if (step.kind != Step::Kind::read) {
        add_write(step, step_id, key);
      } else if (transaction.outcome == Transaction::Outcome::committed) {
        const std::optional<StepId> earlier = add_read(step.seen(), step_id, level, key);
        if (earlier) return anomaly(history, internal_inconsistency, {*earlier, step_id});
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
