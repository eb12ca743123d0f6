#include "runtime/model_checker/state.h"

#include <algorithm>
#include <utility>

#include "runtime/check.h"

namespace octet::model_checker {
namespace {

Id word(const Budgets& budgets) {
  return static_cast<Id>(budgets.crashes | budgets.losses << 8 | budgets.duplicates << 16);
}

Budgets unpack_budgets(Id word) {
  const auto byte = [&](int shift) { return static_cast<std::uint8_t>(word >> shift); };
  return {.crashes = byte(0), .losses = byte(8), .duplicates = byte(16)};
}

std::uint32_t tag_of(const Fingerprint& fingerprint) {
  return static_cast<std::uint32_t>(fingerprint.second);
}

}  // namespace

void Host::crash() {
  status = Status::down;
  node = none;
  has_open_call = false;
  timers.clear();
  answers.clear();
}

void Host::set_timer(Id timer) {
  const auto position = std::lower_bound(timers.begin(), timers.end(), timer);
  if (position == timers.end() || *position != timer) timers.insert(position, timer);
}

void Host::cancel_timer(Id timer) {
  std::erase(timers, timer);
}

void Host::add_answer(Id input) {
  answers.insert(std::upper_bound(answers.begin(), answers.end(), input), input);
}

void Host::take_answer(Id input) {
  answers.erase(std::lower_bound(answers.begin(), answers.end(), input));
}

State::State(std::vector<Id> hosts, Budgets budgets) : hosts_(std::move(hosts)), budgets_(budgets) {
  for (const Id host : hosts_) fingerprint_ += {Fingerprint::Kind::host, host};
  fingerprint_ += {Fingerprint::Kind::budgets, word(budgets_)};
}

void State::set_host(Id index, Id host) {
  fingerprint_ -= {Fingerprint::Kind::host, hosts_[index]};
  hosts_[index] = host;
  fingerprint_ += {Fingerprint::Kind::host, host};
}

void State::set_history(Id history) {
  if (history_ != none) fingerprint_ -= {Fingerprint::Kind::history, history_};
  history_ = history;
  if (history_ != none) fingerprint_ += {Fingerprint::Kind::history, history_};
}

void State::set_budgets(Budgets budgets) {
  if (word(budgets) == word(budgets_)) return;
  fingerprint_ -= {Fingerprint::Kind::budgets, word(budgets_)};
  budgets_ = budgets;
  fingerprint_ += {Fingerprint::Kind::budgets, word(budgets_)};
}

void State::add_message(Id message, std::size_t max_copies) {
  const auto [first, last] = std::equal_range(messages_.begin(), messages_.end(), message);
  if (static_cast<std::size_t>(last - first) >= max_copies) return;
  messages_.insert(last, message);
  fingerprint_ += {Fingerprint::Kind::message, message};
}

void State::remove_message(Id message) {
  const auto found = std::lower_bound(messages_.begin(), messages_.end(), message);
  OCTET_CHECK(found != messages_.end() && *found == message, "the message must be in flight");
  messages_.erase(found);
  fingerprint_ -= {Fingerprint::Kind::message, message};
}

Visited::Found Visited::insert(const Known& state) {
  const std::size_t slot = slot_of(state.fingerprint);
  if (slots_[slot].number != none) return {slots_[slot].number, false};

  const auto number = static_cast<Id>(known_.size());
  slots_[slot] = {number, tag_of(state.fingerprint)};
  known_.push_back(state);
  if (known_.size() * 2 > slots_.size()) grow();
  return {number, true};
}

bool Visited::contains(const Fingerprint& fingerprint) const {
  return slots_[slot_of(fingerprint)].number != none;
}

std::size_t Visited::slot_of(const Fingerprint& fingerprint) const {
  const std::size_t mask = slots_.size() - 1;
  std::size_t slot = fingerprint.first & mask;
  const auto is_taken_by_another = [&](const Slot& each) {
    if (each.number == none) return false;
    return each.tag != tag_of(fingerprint) || known_[each.number].fingerprint != fingerprint;
  };
  while (is_taken_by_another(slots_[slot])) slot = (slot + 1) & mask;
  return slot;
}

void Visited::grow() {
  slots_.assign(slots_.size() * 2, {});
  Id number = 0;
  for (const Known& state : known_)
    slots_[slot_of(state.fingerprint)] = {number++, tag_of(state.fingerprint)};
}

void Frontier::push(Id number, const State& state) {
  words_.push_back(number);
  words_.push_back(static_cast<Id>(state.hosts().size()));
  words_.push_back(static_cast<Id>(state.messages().size()));
  words_.push_back(word(state.budgets()));
  words_.push_back(state.history());
  words_.insert(words_.end(), state.hosts().begin(), state.hosts().end());
  words_.insert(words_.end(), state.messages().begin(), state.messages().end());
}

Id Frontier::pop(State& into) {
  const Id number = pop_word();
  const Id host_count = pop_word();
  const Id message_count = pop_word();
  const Budgets budgets = unpack_budgets(pop_word());
  const Id history = pop_word();

  std::vector<Id> hosts(host_count);
  std::generate(hosts.begin(), hosts.end(), [&] { return pop_word(); });
  into = State(std::move(hosts), budgets);
  into.set_history(history);
  for (Id i = 0; i < message_count; ++i) into.add_message(pop_word(), message_count);
  return number;
}

Id Frontier::pop_word() {
  const Id word = words_.front();
  words_.pop_front();
  return word;
}

}  // namespace octet::model_checker
