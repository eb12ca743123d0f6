#include "tools/student/play/input_queues.h"

#include <nlohmann/json.hpp>

namespace octet::play {
namespace {

using model_checker::Host;
using model_checker::Id;
using model_checker::none;

std::string kind_of_input(const trace::Event& description) {
  const auto content = nlohmann::json::parse(description.json, nullptr, /*allow_exceptions=*/false);
  const nlohmann::json leaves = content.flatten();

  std::string kind = description.name;
  for (const auto& [path, value] : leaves.items()) kind += path;
  return kind;
}

}  // namespace

InputOrder input_order_of(std::string_view model_name) {
  return model_name == "sandbox" ? InputOrder::by_kind : InputOrder::as_listed;
}

void InputQueues::add(Id input, const trace::Event& description) {
  const auto [tail, is_first] = tails_.try_emplace(kind_of_input(description), input);
  if (is_first) {
    heads_.push_back(input);
  } else {
    successors_[tail->second] = input;
    tail->second = input;
  }
  successors_[input] = none;
}

void InputQueues::offer_first(Host& host) const {
  host.inputs_given = static_cast<Id>(successors_.size());
  for (const Id head : heads_) host.add_answer(head);
}

void InputQueues::offer_next(Host& host, Id taken) const {
  const auto found = successors_.find(taken);
  if (found != successors_.end() && found->second != none) host.add_answer(found->second);
}

void InputQueues::crash(Host& host) const {
  const std::vector<Id> offered = host.answers;
  host.crash();

  for (const Id input : offered) {
    if (successors_.contains(input)) host.add_answer(input);
  }
}

}  // namespace octet::play
