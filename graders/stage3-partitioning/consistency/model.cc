#include "graders/stage3-partitioning/quorums/model.h"

#include <algorithm>

#include "graders/harness/world/models.h"
#include "runtime/describe.h"

namespace octet::store::grader {
namespace {

Put strong_price(std::uint64_t number, const std::string& value) {
  return {.number = number, .key = "x", .value = value, .level = Level::strong};
}

std::vector<Input> new_after_old(const Output& output) {
  if (number_of(output) == 1 && is_success(output)) return {strong_price(/*number=*/2, "new")};
  return {};
}

std::vector<Input> next_strong_read(const Output& output) {
  return {Get{number_of(output) + 1, "x", Level::strong}};
}

/// Passes the session from each response to the next read, stopping at the first unsuccessful
/// request.
std::vector<Input> next_causal_read(const Output& output) {
  if (!is_success(output)) return {};
  const auto* const got = std::get_if<GetResult>(&output);
  const std::string& session = got != nullptr ? got->session : std::get<Stored>(output).session;
  return {Get{number_of(output) + 1, "x", Level::causal, session}};
}

Violation strong_read_goes_back(const model_checker::Snapshot& at) {
  const std::vector<Values> in_order = {{}, {"old"}, {"new"}};
  auto latest = in_order.begin();
  for (const GetResult& got : reads_at(at, /*node=*/9)) {
    if (got.values.size() > 1) return "a strong read must return at most one value" + cite("3g.1");
    const auto shown = std::find(latest, in_order.end(), got.values);
    if (shown == in_order.end()) {
      return describe(
                 "a strong read has shown \"{}\", so no later one may show anything older, but "
                 "read {} does",
                 latest->empty() ? "" : latest->front(), got.number) +
             cite("3g.1");
    }
    latest = shown;
  }
  return "";
}

Violation session_misses_its_write(const model_checker::Snapshot& at) {
  for (const GetResult& got : reads_at(at, /*node=*/9)) {
    if (!got.values.empty()) continue;
    return describe("a session must see its own write, but read {} shows no value", got.number) +
           cite("3g.2");
  }
  return "";
}

const grading::NamedModel strong_prices(
    "3g", "strong",
    "Node 21 writes \"old\" and then \"new\", while node 9 reads again and again. All requests are "
    "strong. Let \"new\" reach only one replica, and try to read \"old\" after it.",
    [] {
      model_checker::Model model = four_nodes({});
      add_client(model, /*node=*/21, {strong_price(/*number=*/1, "old")}, new_after_old);
      add_client(model, /*node=*/9, {Get{1, "x", Level::strong}}, next_strong_read);
      return model.invariant("strong reads never go back", strong_read_goes_back);
    });

const grading::NamedModel causal_session(
    "3g", "causal",
    "R = W = 1. Node 9 writes x, and then reads it in the same session. Let a replica that has "
    "missed the write reply first.",
    [] {
      model_checker::Model model = four_nodes({.reads = 1, .writes = 1});
      const Put put{.number = 1, .key = "x", .value = "new", .level = Level::causal};
      add_client(model, /*node=*/9, {put}, next_causal_read);
      return model.invariant("a session sees its own write", session_misses_its_write);
    });

}  // namespace
}  // namespace octet::store::grader
