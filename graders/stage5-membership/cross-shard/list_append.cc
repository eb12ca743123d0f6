#include "graders/stage5-membership/cross-shard/list_append.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "checker/transactions/isolation.h"
#include "checker/transactions/trace_history.h"
#include "runtime/trace/text.h"

namespace octet::shards::grader {
namespace {

using checker::Step;

Transaction as_transaction(const Operation& operation) {
  if (const auto* single = std::get_if<kv::Operation>(&operation)) return {.steps = {*single}};
  return std::get<Transaction>(operation);
}

Step step_of(const kv::Append& append) {
  return {Step::Kind::append, append.key, checker::list_of(append.value)};
}

}  // namespace

ListAppend::ListAppend(Store& store) : store_(store) {
  store.listen([this](std::size_t call) {
    if (std::holds_alternative<Change>(store_.calls()[call].what)) return;
    if (!store_.has_ended(call)) {
      on_invoke(call);
    } else if (const Result* result = store_.result_of(call)) {
      on_complete(call, *result);
    }
  });
}

kv::Operation ListAppend::append(const std::string& key) {
  const std::string element = fmt::format("{},", ++appended_);
  predicted_[key] += element;
  return kv::Append{key, element};
}

Operation ListAppend::random_operation(const std::vector<std::string>& keys,
                                       grading::Random& random) {
  const auto key = [&] { return keys[random.below(keys.size())]; };
  const auto step = [&] { return random.below(2) == 0 ? append(key()) : kv::Get{key()}; };
  if (random.below(4) == 0) return step();

  Transaction transaction;
  if (const std::string guard = key(); random.below(3) == 0) {
    transaction.expected[guard] = random.below(2) == 0 ? seen_[guard] : predicted_[guard];
  }
  for (std::uint64_t left = 2 + random.below(3); left > 0; --left) {
    transaction.steps.push_back(step());
  }
  return transaction;
}

void ListAppend::on_invoke(std::size_t call) {
  const Calls::Call& record = store_.calls()[call];
  positions_[call] = history_.size();
  checker::Transaction& begun = history_.emplace_back();
  begun = {
      .client = record.node.value, .called = ++events_, .steps = {}, .number = history_.size()};
  for (const kv::Operation& step : as_transaction(record.what).steps) {
    if (const auto* append = std::get_if<kv::Append>(&step))
      begun.steps.push_back(step_of(*append));
  }
}

/// We record a rejected transaction as a single read, without its appends. If one of them becomes
/// visible anyway, the checker reports a value that nobody wrote.
void ListAppend::on_complete(std::size_t call, const Result& result) {
  checker::Transaction& ended = history_[positions_.at(call)];
  ended.outcome = checker::Transaction::Outcome::committed;
  ended.returned = ++events_;
  ended.steps.clear();

  if (const auto* rejected = std::get_if<Rejected>(&result)) {
    ended.steps.push_back(read(rejected->key, rejected->value));
    check(/*is_complete=*/false);
    return;
  }

  const auto [expected, steps] = as_transaction(store_.calls()[call].what);
  for (const auto& [key, value] : expected) ended.steps.push_back(read(key, value));
  const auto* single = std::get_if<kv::Result>(&result);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const kv::Result& got = single != nullptr ? *single : std::get<Committed>(result).results[i];
    std::ranges::copy(steps_of(steps[i], got), std::back_inserter(ended.steps));
  }
  check(/*is_complete=*/false);
}

std::vector<Step> ListAppend::steps_of(const kv::Operation& step, const kv::Result& result) {
  if (const auto* append = std::get_if<kv::Append>(&step)) return {step_of(*append)};
  if (const auto* get = std::get_if<kv::Get>(&step)) {
    return {read(get->key, std::get<kv::Value>(result).value)};
  }
  if (!std::get<kv::Swapped>(result).swapped) return {};
  return {read(std::get<kv::Cas>(step).key, std::get<kv::Cas>(step).expected)};
}

Step ListAppend::read(const std::string& key, const std::string& value) {
  if (value.size() > seen_[key].size()) seen_[key] = predicted_[key] = value;
  return {Step::Kind::read, key, checker::list_of(value)};
}

/// Checks short histories after every result to stop the run near the error, and longer ones less
/// often to save time.
void ListAppend::check(bool is_complete) {
  if (!is_complete && events_ < next_check_) return;
  next_check_ = events_ + history_.size() / 4;

  const auto found = checker::check_isolation(history_, checker::Level::strict_serializable);
  const std::string proof = fmt::format("{}", fmt::join(found.proof, "\n"));

  if (found.verdict == checker::Isolation::Verdict::no) {
    const bool is_extra =
        found.anomaly.starts_with("duplicate") || found.anomaly.starts_with("garbage");
    const bool has_moved = store_.map().epoch != store_.config().initial_map.epoch;
    const Citation repeated = has_moved ? cite("5i.3", "5i.1", "5i.6") : cite("5i.3", "5i.1");
    const Citation reordered = has_moved ? cite("5i.2", "5i.6") : cite("5i.2");
    store_.world().fail(
        "strict serializability",
        found.anomaly + (is_extra ? repeated : reordered) + "\n" + proof + legend_of(proof));
  }

  if (found.verdict == checker::Isolation::Verdict::undecided && is_complete) {
    throw std::logic_error("the checker could not decide whether this history is serializable: " +
                           proof);
  }
}

/// Maps the transaction names in a proof (T1, T2, ...) back to client calls.
std::string ListAppend::legend_of(const std::string& proof) const {
  std::string legend;
  for (const auto& [call, position] : positions_) {
    const std::string name = fmt::format("T{} ", history_[position].number);
    if (proof.find(name) == std::string::npos) continue;
    const Calls::Call& record = store_.calls()[call];
    legend += fmt::format("\n    {}is call {} of client {}, at {}", name, record.number,
                          record.node.value, trace::time_text(record.at));
  }
  return legend;
}

void ListAppend::finish() {
  store_.finish();
  check(/*is_complete=*/true);
}

void list_append_at_each_step(
    int steps, const Layout& layout,
    const std::function<void(Store&, ListAppend&, const std::function<void()>&)>& run_scenario) {
  at_each_step(steps, layout, [&](Store& store, const auto& reach_step) {
    ListAppend workload(store);
    run_scenario(store, workload, reach_step);
    workload.finish();
  });
}

}  // namespace octet::shards::grader
