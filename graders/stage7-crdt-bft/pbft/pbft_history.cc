#include "graders/stage7-crdt-bft/pbft/pbft_history.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::pbft::trial {
namespace {

std::string text_of(const Payment& payment) {
  const std::string from = payment.from.empty() ? "new money" : "\"" + payment.from + "\"";
  return fmt::format("{} from {} to \"{}\"", payment.amount, from, payment.to);
}

std::string text_of(const Executed& executed) {
  return fmt::format("request {} of client {} ({})", executed.number, executed.client.value,
                     text_of(executed.payment));
}

std::string text_of(const std::optional<std::uint64_t>& balance) {
  return balance ? fmt::format("balance {}", *balance) : "a refusal";
}

}  // namespace

void History::invoke(NodeId client, const Invoke& invoke) {
  invoked_.emplace(RequestId(client, invoke.number), invoke.payment);
}

std::string History::execute(NodeId replica, const Executed& executed) {
  std::uint64_t& last = last_places_[replica];
  if (executed.place <= last) {
    return fmt::format("replica {} executes {} at place {}, after place {} (7f.1)", replica.value,
                       text_of(executed), executed.place, last);
  }
  last = executed.place;
  if (executed.place > entries_.size()) {
    if (std::string wrong = append(replica, executed); !wrong.empty()) return wrong;
  }
  const auto& [expected, by] = entries_[executed.place - 1];
  if (executed == expected) return "";
  const bool is_other_request =
      executed.client != expected.client || executed.number != expected.number;
  if (is_other_request || executed.payment != expected.payment) {
    return fmt::format("at place {}, replica {} executes {}, but replica {} has executed {} (7f.1)",
                       executed.place, replica.value, text_of(executed), by.value,
                       text_of(expected));
  }
  return fmt::format("replica {} executes {} with the result {}, but it should be {} (7f.1)",
                     replica.value, text_of(executed), text_of(executed.balance),
                     text_of(expected.balance));
}

/// The first replica that gets so far decides the order. It may have taken over a state, but then
/// others have executed what is in it.
std::string History::append(NodeId replica, const Executed& executed) {
  const RequestId request(executed.client, executed.number);
  if (executed.place != entries_.size() + 1) {
    return fmt::format(
        "replica {} executes {} at place {}, but nobody has executed a request at "
        "place {} (7f.1)",
        replica.value, text_of(executed), executed.place, entries_.size() + 1);
  }
  const auto [first, end] = invoked_.equal_range(request);
  const bool is_invoked = std::any_of(
      first, end, [&](const auto& invoked) { return invoked.second == executed.payment; });
  if (!is_invoked) {
    return fmt::format("replica {} executes {}, but this client has never asked for it (7f.2)",
                       replica.value, text_of(executed));
  }
  const auto [place, is_first_time] = places_.emplace(request, executed.place);
  if (!is_first_time) {
    return fmt::format(
        "replica {} executes {} at place {}, and has executed it at place {} before "
        "(7f.4)",
        replica.value, text_of(executed), executed.place, place->second);
  }
  Bank bank = banks_.back();
  Executed expected = executed;
  expected.balance = bank.pay(executed.payment);
  banks_.push_back(std::move(bank));
  entries_.push_back({expected, replica});
  return executed == expected ? compare_results(request) : "";
}

std::string History::finish(NodeId client, const Result& result) {
  results_[{client, result.number}] = result.balance;
  return compare_results({client, result.number});
}

std::string History::find_invented_result() const {
  for (const auto& [request, balance] : results_) {
    if (places_.contains(request)) continue;
    return fmt::format(
        "client {} reports {} for its request {}, which no correct replica has "
        "executed (7f.4)",
        request.first.value, text_of(balance), request.second);
  }
  return "";
}

/// Either of the two may come first.
std::string History::compare_results(RequestId request) const {
  const auto place = places_.find(request);
  const auto result = results_.find(request);
  if (place == places_.end() || result == results_.end()) return "";
  const Executed& executed = entries_[place->second - 1].executed;
  if (executed.balance == result->second) return "";
  return fmt::format("client {} reports {} for {}, but the result is {} (7f.4)",
                     request.first.value, text_of(result->second), text_of(executed),
                     text_of(executed.balance));
}

}  // namespace octet::pbft::trial
