#include "graders/stage3-partitioning/consistency/strong_history.h"

#include <fmt/format.h>

#include <utility>

#include "graders/stage3-partitioning/verdicts/verdicts.h"

namespace octet::store::trial {
namespace {

using Kind = checker::Operation::Kind;

/// The checker shows a missing key as an empty value, so each real value begins with "=".
std::string described(const std::string& value) {
  return "=" + value;
}

}  // namespace

StrongHistory::StrongHistory(StoreCluster& store) : store_(store) {
  store.check_each_end("strong requests are linearizable (3g.1)",
                       [this](std::size_t request) { return end(request); });
}

void StrongHistory::see_calls() {
  for (; seen_ < store_.requests(); ++seen_) {
    const auto describe = [&](const auto& asked, Kind kind, std::string argument) {
      if (asked.level != Level::strong) {
        if (kind == Kind::put) weakly_written_.insert(asked.key);
        return;
      }
      calls_[seen_] = {asked.key,
                       {.client = seen_,
                        .kind = kind,
                        .called = ++last_place_,
                        .argument = keep(std::move(argument)),
                        .line = seen_ + 1}};
    };
    const Input& what = store_.asked(seen_).what;
    if (const auto* get = std::get_if<Get>(&what)) describe(*get, Kind::get, "");
    if (const auto* put = std::get_if<Put>(&what)) describe(*put, Kind::put, described(put->value));
    if (const auto* del = std::get_if<Delete>(&what)) describe(*del, Kind::put, "");
  }
}

std::string StrongHistory::end(std::size_t request) {
  see_calls();
  const Output& end = *store_.asked(request).end;
  if (std::holds_alternative<Failed>(end)) calls_.erase(request);
  if (!is_success(end) || !calls_.contains(request)) return "";
  Called& called = calls_.at(request);
  called.operation.returned = ++last_place_;
  if (const auto* got = std::get_if<Got>(&end)) {
    if (got->values.size() > 1) {
      return fmt::format(
          "a strong read must show one value at most, but shows {1} for \"{0}\" (3g.1)", called.key,
          got->values.size());
    }
    if (!got->values.empty()) called.operation.result = keep(described(got->values.front()));
  }
  if (weakly_written_.contains(called.key)) return "";
  return why_not_linearizable(called.key, of_key(called.key));
}

/// Leaves out requests that changed nothing visible: reads without an end, and unknown writes whose
/// value nobody has read. They would cost the checker much time.
checker::Operations StrongHistory::of_key(const std::string& key) const {
  std::set<std::string_view> read;
  for (const auto& [request, called] : calls_) {
    if (called.key == key && called.operation.is_known()) read.insert(called.operation.result);
  }
  checker::Operations operations;
  for (const auto& [request, called] : calls_) {
    const auto& [of, operation] = called;
    const bool left_a_trace =
        operation.is_known() || (operation.kind == Kind::put && read.contains(operation.argument));
    if (of == key && left_a_trace) operations.push_back(operation);
  }
  return operations;
}

}  // namespace octet::store::trial
