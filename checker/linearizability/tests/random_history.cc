#include "checker/linearizability/tests/random_history.h"

#include <algorithm>

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

/// For Model::value, even seeds use register operations and odd seeds use key-value operations.
std::vector<Kind> kinds_of(Model model, std::uint64_t seed) {
  switch (model) {
    case Model::value:
      if (seed % 2 == 0) return {Kind::read, Kind::read, Kind::write, Kind::write, Kind::cas};
      return {Kind::get, Kind::get, Kind::put, Kind::append, Kind::append, Kind::cas};
    case Model::queue:
      return {Kind::enqueue, Kind::dequeue};
    case Model::lock:
      return {Kind::acquire, Kind::acquire, Kind::release};
  }
  return {};
}

}  // namespace

RandomHistory::RandomHistory(Model model, std::uint64_t seed, bool unique, std::size_t long_count)
    : random_(seed, "histories"),
      kinds_(kinds_of(model, seed)),
      unique_(unique),
      has_nil_(model == Model::value && seed % 4 >= 2) {
  const std::size_t count = long_count > 0 ? long_count : 1 + random_.below(8);
  std::vector<std::pair<std::size_t, std::size_t>> effects;
  for (std::size_t i = 0; i < count; ++i) {
    all_.push_back(draw(i));
    // Calls are about 10 ticks apart, and operations last longer than that, so several overlap.
    all_.back().called = 10 * i + random_.below(30);
    effects.emplace_back(all_.back().called + 1 + random_.below(25), i);
  }

  failed_.resize(count);
  std::ranges::sort(effects);
  Contents contents = initial_contents(all_.front());
  for (const auto& [when, i] : effects) execute(when, i, contents);

  for (Operation& each : all_) {
    if (long_count == 0) corrupt(each);
  }
  normalize();
}

std::string_view RandomHistory::text(std::size_t number) {
  if (unique_) return intern("<" + std::to_string(number) + ">");
  const std::uint64_t length = 1 + random_.below(2);
  return intern(std::string(length, static_cast<char>('a' + random_.below(2))));
}

Operation RandomHistory::draw(std::size_t number) {
  Operation operation{.client = random_.below(3), .kind = kinds_.at(random_.below(kinds_.size()))};
  operation.argument = text(number);
  if (operation.kind == Kind::cas) {
    operation.expected = random_.below(3) == 0 ? "" : text(random_.below(8));
  }
  if (!has_nil_) return operation;

  // Make the difference between nil and "" matter.
  operation.starts_as_nil = true;
  if (operation.expected.empty() && operation.kind == Kind::cas && random_.below(2) == 0) {
    operation.expected = nil;
  }
  if (!unique_ && random_.below(3) == 0) {
    operation.argument = operation.kind != Kind::append && random_.below(2) == 0 ? nil : "";
  }
  return operation;
}

void RandomHistory::execute(std::size_t when, std::size_t number, Contents& contents) {
  Operation& each = all_[number];

  // One operation in ten fails, one times out without an effect, and one times out with an effect.
  const std::uint64_t end = random_.below(10);
  const bool is_lost = end == 1;
  const bool returns = end > 2;
  failed_[number] = end == 0;
  if (failed_[number]) return;

  if (each.kind == Kind::cas && random_.below(2) == 0) each.expected = intern(contents.front());
  if (returns) {
    each.returned = when + 1 + random_.below(20);
    observe(each, contents);
  }
  if (!is_lost) take_effect(each, contents);
}

/// Fills in the correct result. If a client releases a lock that it doesn't hold, the call never
/// returns.
void RandomHistory::observe(Operation& operation, const Contents& contents) {
  switch (operation.kind) {
    case Kind::get:
    case Kind::read:
      operation.result = intern(contents.front());
      break;
    case Kind::cas:
      operation.succeeded = contents.front() == operation.expected;
      break;
    case Kind::dequeue:
      operation.succeeded = !contents.empty();
      if (operation.succeeded) operation.result = intern(contents.front());
      break;
    case Kind::acquire:
      operation.succeeded = contents.empty();
      break;
    case Kind::release:
      if (!check_result(operation, contents)) operation.returned = Operation::never;
      break;
    default:
      break;
  }
}

/// Gives one in six completed operations a result that is probably wrong.
void RandomHistory::corrupt(Operation& operation) {
  if (random_.below(6) != 0 || !operation.is_known()) return;

  if (operation.kind == Kind::cas || operation.kind == Kind::acquire) {
    operation.succeeded = !operation.succeeded;
  }
  if (operation.kind == Kind::get || operation.kind == Kind::read) {
    operation.result = all_[random_.below(all_.size())].result;
  }
  if (operation.kind == Kind::dequeue) {
    operation.succeeded = random_.below(3) > 0;
    operation.result = all_[random_.below(all_.size())].argument;
  }
  if (operation.kind == Kind::release) operation.client = random_.below(3);
}

/// Drops failed operations and assigns distinct times to all calls and returns.
void RandomHistory::normalize() {
  Operations kept;
  for (std::size_t i = 0; i < all_.size(); ++i) {
    if (!failed_[i]) kept.push_back(all_[i]);
  }
  all_ = std::move(kept);

  std::vector<std::size_t*> times;
  for (Operation& each : all_) {
    times.push_back(&each.called);
    if (each.is_known()) times.push_back(&each.returned);
  }
  std::ranges::stable_sort(times, {}, [](const std::size_t* time) { return *time; });
  for (std::size_t i = 0; i < times.size(); ++i) *times[i] = i + 1;
}

}  // namespace octet::checker
