#include "stage7-crdt-bft/apps/bank/orders.h"

#include <fmt/format.h>

#include <charconv>
#include <map>
#include <sstream>

namespace octet::bank {
namespace {

const std::map<std::string, Lie::Kind> lies = {{"honest", Lie::Kind::honest},
                                               {"silent", Lie::Kind::silent},
                                               {"wrong-replies", Lie::Kind::wrong_replies},
                                               {"equivocate", Lie::Kind::equivocate}};

std::vector<std::string> words_of(std::string_view text) {
  std::istringstream in{std::string(text)};
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  return words;
}

template <class Number>
std::optional<Number> number_in(const std::string& word) {
  Number number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  if (error != std::errc() || end != word.data() + word.size()) return std::nullopt;
  return number;
}

/// "till 100" or "till bob 100".
std::optional<Payment> payment_in(const std::vector<std::string>& words) {
  if (words.size() < 2 || words.size() > 3) return std::nullopt;
  const auto amount = number_in<std::uint32_t>(words.back());
  if (!amount) return std::nullopt;
  return Payment{words.size() == 3 ? words[0] : "", words[words.size() - 2], *amount};
}

std::string text_of(const Payment& payment) {
  const std::string from = payment.from.empty() ? "" : fmt::format("from {} ", payment.from);
  return fmt::format("{} {}to {}", payment.amount, from, payment.to);
}

}  // namespace

std::optional<Lie> lie_in(std::string_view text) {
  const std::vector<std::string> words = words_of(text);
  if (words.empty() || !lies.contains(words[0])) return std::nullopt;
  Lie lie{lies.at(words[0]), {}};
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto id = number_in<std::uint32_t>(words[i]);
    if (!id) return std::nullopt;
    lie.accomplices.emplace_back(*id);
  }
  return lie;
}

std::string text_of(const Lie& lie) {
  std::string text;
  for (const auto& [name, kind] : lies) {
    if (kind == lie.kind) text = name;
  }
  for (const NodeId id : lie.accomplices) text += fmt::format(" {}", id.value);
  return text;
}

std::optional<Pay> payments_in(std::string_view text) {
  std::vector<std::string> words = words_of(text);
  if (words.empty() || words[0] != "pay") return std::nullopt;
  words.emplace_back("and");
  Pay pay;
  std::vector<std::string> some;
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i] != "and") {
      some.push_back(words[i]);
      continue;
    }
    const auto payment = payment_in(some);
    if (!payment) return std::nullopt;
    pay.payments.push_back(*payment);
    some.clear();
  }
  return pay;
}

std::string text_of(const Heard& heard, std::size_t) {
  return fmt::format("client {} hears from replica {}: {}", heard.client.value, heard.replica.value,
                     heard.message);
}

std::string text_of(const Paid& paid, std::size_t enough) {
  const std::string result = paid.balance
                                 ? fmt::format("{} has {}", paid.payment.to, *paid.balance)
                                 : fmt::format("{} has too little money", paid.payment.from);
  return fmt::format("client {} believes {} equal replies: {}", paid.client.value, enough, result);
}

std::string text_of(const Refused& refused, std::size_t) {
  return fmt::format("nobody can pay {}: all clients still wait for results",
                     text_of(refused.payment));
}

}  // namespace octet::bank
