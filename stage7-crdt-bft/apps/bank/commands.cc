#include "stage7-crdt-bft/apps/bank/commands.h"

#include <fmt/format.h>

#include <map>
#include "runtime/parse.h"

namespace octet::bank {
namespace {

const std::map<std::string, Behavior::Kind> behaviors = {
    {"honest", Behavior::Kind::honest},
    {"silent", Behavior::Kind::silent},
    {"wrong-replies", Behavior::Kind::wrong_replies},
    {"equivocate", Behavior::Kind::equivocate}};

/// Parses one clause, such as "till 100" or "till bob 100".
std::optional<Payment> parse_payment(const std::vector<std::string>& words) {
  if (words.size() < 2 || words.size() > 3) return std::nullopt;
  const auto amount = to_integer<std::uint32_t>(words.back());
  if (!amount) return std::nullopt;
  return Payment{words.size() == 3 ? words[0] : "", words[words.size() - 2], *amount};
}

std::string to_string(const Payment& payment) {
  const std::string from = payment.from.empty() ? "" : fmt::format("from {} ", payment.from);
  return fmt::format("{} {}to {}", payment.amount, from, payment.to);
}

}  // namespace

std::optional<Behavior> parse_behavior(std::string_view text) {
  const std::vector<std::string> words = split_at_spaces(text);
  if (words.empty() || !behaviors.contains(words[0])) return std::nullopt;
  Behavior behavior{behaviors.at(words[0]), {}};
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto id = to_integer<std::uint32_t>(words[i]);
    if (!id) return std::nullopt;
    behavior.colluders.emplace_back(*id);
  }
  return behavior;
}

std::string to_string(const Behavior& behavior) {
  std::string text;
  for (const auto& [name, kind] : behaviors) {
    if (kind == behavior.kind) text = name;
  }
  for (const NodeId id : behavior.colluders) text += fmt::format(" {}", id.value);
  return text;
}

std::optional<Pay> parse_payments(std::string_view text) {
  std::vector<std::string> words = split_at_spaces(text);
  if (words.empty() || words[0] != "pay") return std::nullopt;
  words.emplace_back("and");  // ends the last clause like all others

  Pay pay;
  std::vector<std::string> clause;
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i] != "and") {
      clause.push_back(words[i]);
      continue;
    }
    const auto payment = parse_payment(clause);
    if (!payment) return std::nullopt;
    pay.payments.push_back(*payment);
    clause.clear();
  }

  return pay;
}

std::string to_string(const Received& received, std::size_t) {
  return fmt::format("client {} hears from replica {}: {}", received.client.value,
                     received.replica.value, received.message);
}

std::string to_string(const Paid& paid, std::size_t quorum) {
  const std::string result = paid.balance
                                 ? fmt::format("{} has {}", paid.payment.to, *paid.balance)
                                 : fmt::format("{} has too little money", paid.payment.from);
  return fmt::format("client {} believes {} equal replies: {}", paid.client.value, quorum, result);
}

std::string to_string(const Refused& refused, std::size_t) {
  return fmt::format("cannot pay {}: all clients are still waiting for results",
                     to_string(refused.payment));
}

}  // namespace octet::bank
