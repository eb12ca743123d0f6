#include "checker/transactions/trace_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "checker/exact_json.h"
#include "checker/trace_operations.h"
#include "runtime/trace/json_lines.h"

namespace octet::checker {
namespace {

using nlohmann::json;

Step step_on_list(Step::Kind kind, const json& key, const json& value) {
  return {kind, key.get<std::string>(), list_of(value.get<std::string>())};
}

/// Traces encode a variant as {"Name": content}.
std::pair<std::string, json> unpack_variant(const json& variant) {
  if (!variant.is_object() || variant.size() != 1) throw trace::ParseError("a step has no name");
  return {variant.begin().key(), variant.front()};
}

/// Adds the step, if any, for a single-key operation, whose `result` is null if unknown.
void add_operation(const std::string& name, const json& fields, const json& result,
                   std::vector<Step>& steps) {
  const bool keeps_value = name == "Cas" && fields.at("expected") == fields.at("value");
  if (name == "Append") {
    steps.push_back(step_on_list(Step::Kind::append, fields.at("key"), fields.at("value")));
    const auto& numbers = steps.back().values;
    if (numbers.size() != 1 || fields.at("value") != fmt::format("{},", numbers.front())) {
      throw trace::ParseError("Append needs exactly one number");
    }
  } else if (name != "Get" && !keeps_value) {
    throw trace::ParseError(fmt::format("{} is not supported in a history of transactions", name));
  } else if (!result.is_null() && result.value("swapped", true)) {
    const json& value = (keeps_value ? fields : result).at("value");
    steps.push_back(step_on_list(Step::Kind::read, fields.at("key"), value));
  }
}

std::vector<Step> steps_of_call(const std::string& name, const json& fields, const json& result) {
  std::vector<Step> steps;
  if (name != "Transaction") {
    add_operation(name, fields, result, steps);
    return steps;
  }

  if (result.contains("key")) {  // a rejection reveals one key's actual value
    return {step_on_list(Step::Kind::read, result.at("key"), result.at("value"))};
  }

  for (const auto& condition : fields.at("expected").items()) {
    if (result.is_null()) break;
    steps.push_back(step_on_list(Step::Kind::read, condition.key(), condition.value()));
  }

  for (std::size_t i = 0; i < fields.at("steps").size(); ++i) {
    const auto [kind, step] = unpack_variant(fields.at("steps").at(i));
    add_operation(kind, step,
                  result.is_null() ? json() : unpack_variant(result.at("results").at(i)).second,
                  steps);
  }
  return steps;
}

Transaction::Outcome outcome_after(const trace::Event& result) {
  const trace::Outcome outcome = trace::outcome_of(result.name);
  if (outcome == trace::Outcome::ok) return Transaction::Outcome::committed;
  if (outcome == trace::Outcome::failed) return Transaction::Outcome::aborted;
  return Transaction::Outcome::unknown;
}

}  // namespace

std::vector<std::uint64_t> list_of(std::string_view value) {
  std::vector<std::uint64_t> numbers;
  while (!value.empty()) {
    std::uint64_t& number = numbers.emplace_back();
    std::from_chars(value.data(), value.data() + value.size(), number);
    const std::string piece = fmt::format("{},", number);
    if (!value.starts_with(piece)) return {0};
    value.remove_prefix(piece.size());
  }
  return numbers;
}

bool has_transactions(const trace::Trace& run) {
  return std::ranges::any_of(run.events, [](const trace::Event& event) {
    return event.kind == trace::Event::Kind::call && event.name == "Transaction";
  });
}

Transactions transactions_of(const trace::Trace& run) {
  Transactions history;
  for (const auto [called, returned] : all_operations(run)) {
    const trace::Event& call = run.events[called - 1];
    const Transaction::Outcome outcome =
        returned == 0 ? Transaction::Outcome::unknown : outcome_after(run.events[returned - 1]);
    const bool is_done = outcome == Transaction::Outcome::committed;

    try {
      const json result = is_done ? parse_exactly(run.events[returned - 1].json) : json();
      history.push_back({.client = call.node.value,
                         .outcome = outcome,
                         .called = called,
                         .returned = returned,
                         .steps = steps_of_call(call.name, parse_exactly(call.json), result),
                         .number = history.size() + 1});
    } catch (const json::exception&) {
      throw trace::ParseError(fmt::format("event {}: missing or invalid fields", called));
    } catch (const trace::ParseError& problem) {
      throw trace::ParseError(fmt::format("event {}: {}", called, problem.what()));
    }
  }
  return history;
}

}  // namespace octet::checker
