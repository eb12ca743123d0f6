#include "graders/stage3-partitioning/consistency/strong_history.h"

#include <utility>

#include "runtime/check.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

using Kind = checker::Operation::Kind;

/// Prefixes a value with "=", because the checker uses the empty string for an absent key.
std::string tagged(const std::string& value) {
  return "=" + value;
}

}  // namespace

StrongHistory::StrongHistory(StoreCluster& store) : store_(store) {
  store.check_on_completion("strong requests are linearizable",
                            [this](std::size_t request) { return end(request); });
}

void StrongHistory::record_invocations() {
  for (std::size_t request = history_.size(); request < store_.requests(); ++request) {
    const auto invoke = [&](const auto& input, Kind kind, std::string argument) {
      history_.invoke(request, {input.key, kind, std::move(argument)});
      if (input.level == Level::strong) return;
      history_.fail(request);
      if (kind == Kind::put) weakly_written_.insert(input.key);
    };

    const Input& what = store_.call_record(request).what;
    if (const auto* get = std::get_if<Get>(&what)) invoke(*get, Kind::get, "");
    if (const auto* put = std::get_if<Put>(&what)) invoke(*put, Kind::put, tagged(put->value));
    if (const auto* del = std::get_if<Delete>(&what)) invoke(*del, Kind::put, "");
    OCTET_CHECK(history_.size() == request + 1, "a request is a Get, a Put or a Delete");
  }
}

Violation StrongHistory::end(std::size_t request) {
  record_invocations();
  const Output& end = *store_.call_record(request).end;
  if (std::holds_alternative<Failed>(end)) history_.fail(request);
  if (!is_success(end) || history_.has_failed(request)) return "";

  const std::string& key = history_.key(request);
  std::string value;
  if (const auto* got = std::get_if<GetResult>(&end)) {
    if (got->values.size() > 1) {
      return describe(
                 "a strong read must return at most one value, but returned {} values for key {}",
                 got->values.size(), quote(key)) +
             cite("3g.1");
    }
    if (!got->values.empty()) value = tagged(got->values.front());
  }

  history_.ok(request, value);
  if (weakly_written_.contains(key)) return "";
  const Description why = history_.why_not_linearizable(key, relevant_operations(key));
  return why.empty() ? "" : why + cite("3g.1");
}

/// Omits unfinished reads and indeterminate writes whose value was never read, which can't affect
/// the verdict but would slow down the search.
checker::Operations StrongHistory::relevant_operations(const std::string& key) const {
  checker::Operations operations = history_.operations_on(key);
  std::set<std::string_view> read;
  for (const checker::Operation& each : operations) {
    if (each.is_known()) read.insert(each.result);
  }

  std::erase_if(operations, [&](const checker::Operation& each) {
    return !each.is_known() && !(each.kind == Kind::put && read.contains(each.argument));
  });
  return operations;
}

}  // namespace octet::store::grader
