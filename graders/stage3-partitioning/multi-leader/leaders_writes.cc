#include "graders/stage3-partitioning/multi-leader/leaders_writes.h"

#include "graders/harness/text.h"
#include "runtime/check.h"
#include "runtime/codec/json.h"
#include "runtime/describe.h"

namespace octet::multi_leader::grader {
namespace {

Description in_quotes(const std::string& text) {
  std::string out;
  codec::write_json_string(out, grading::shortened(text, 60));
  return describe_json(out);
}

}  // namespace

Writes::Number Writes::set(const std::string& key, NodeId at, const Numbers& shown) {
  const Number number = size() + 1;
  // Some values differ only after a zero byte, to catch comparisons of C strings.
  const std::string value =
      number % 4 == 0 ? std::string("v\0", 2) + std::to_string(number) : std::to_string(number);
  return set(key, value, at, shown);
}

Writes::Number Writes::set(const std::string& key, const std::string& value, NodeId at,
                           const Numbers& shown) {
  const bool is_new = keys_[key].by_value.emplace(value, size()).second;
  OCTET_CHECK(is_new, "each write to a key needs a unique value");
  return append({.at = at, .input = Set{key, value}}, shown);
}

Writes::Number Writes::add(const std::string& counter, NodeId at, const Numbers& shown) {
  std::vector<Number>& adds = adds_[counter];
  OCTET_CHECK(adds.size() < 60, "too many Adds for one 64-bit counter");
  const std::int64_t amount = std::int64_t{1} << adds.size();
  adds.push_back(size());
  return append({.at = at, .input = Add{counter, adds.size() % 2 == 1 ? amount : -amount}}, shown);
}

Writes::Number Writes::append(Write write, const Numbers& shown) {
  const Number number = size();
  OCTET_CHECK(number < max_writes, "too many writes for one run; raise max_writes");

  const auto* set = std::get_if<Set>(&write.input);
  write.causes = shown;
  if (set != nullptr) keys_[set->key].sets.set(number);

  for (Number each = 0; each < number; ++each) {
    if (!shown[each]) continue;
    write.causes |= causes(each);
    const auto* known = std::get_if<Set>(&input(each));
    if (set == nullptr || known == nullptr || set->key != known->key) continue;
    write.overwrites |= writes_[each].overwrites;
    write.overwrites.set(each);
  }

  writes_.push_back(std::move(write));
  return number;
}

Writes::Shown Writes::shown_in(const View& view) const {
  Shown shown;
  for (const auto& [key, value] : view.values) {
    if (ignored_.contains(key)) continue;
    const auto of_key = keys_.find(key);
    if (of_key != keys_.end() && of_key->second.by_value.contains(value)) {
      shown.writes.set(of_key->second.by_value.at(value));
    } else {
      shown.violation =
          describe("{} = {}, which no client wrote", in_quotes(key), in_quotes(value));
    }
  }

  for (const auto& [counter, sum] : view.counters) {
    if (!ignored_.contains(counter)) decode(counter, sum, shown);
  }
  return shown;
}

/// Decodes the sum digit by digit in base -2.
void Writes::decode(const std::string& counter, std::int64_t sum, Shown& shown) const {
  const auto adds = adds_.find(counter);
  std::int64_t rest = sum;
  for (std::size_t digit = 0; rest != 0; ++digit) {
    const std::int64_t bit = rest & 1;
    if (bit != 0 && (adds == adds_.end() || digit >= adds->second.size())) {
      shown.violation = describe(
          "{} for the counter {}, which is not a sum of distinct Adds: an Add "
          "was counted twice or its amount was changed",
          sum, in_quotes(counter));
      return;
    }

    if (bit != 0) shown.writes.set(adds->second[digit]);
    rest = (rest - bit) / -2;
  }
}

Description Writes::missing(const Numbers& these, const Numbers& shown) const {
  for (Number each = 0; each < size(); ++each) {
    if (!these[each] || shown[each]) continue;
    const Numbers instead = shown_instead_of(each, shown);
    if (instead.none()) return to_string(each);

    const Numbers earlier = instead & writes_[each].overwrites;
    for (Number other = 0; earlier.any() && other < size(); ++other) {
      if (!earlier[other]) continue;
      return describe("{} (it shows {}, which leader {} had seen and replaced)", to_string(each),
                      to_string(other), at(each));
    }
  }
  return "";
}

Writes::Numbers Writes::shown_instead_of(Number write, const Numbers& shown) const {
  const auto* set = std::get_if<Set>(&input(write));
  return set == nullptr ? Numbers() : shown & keys_.at(set->key).sets;
}

Description Writes::to_string(Number write) const {
  const NodeId leader = at(write);
  if (const auto* set = std::get_if<Set>(&input(write))) {
    return describe("{} = {} of leader {}", in_quotes(set->key), in_quotes(set->value), leader);
  }
  const auto& add = std::get<Add>(input(write));
  return describe("the {} that leader {} has added to {}", add.amount, leader, in_quotes(add.key));
}

}  // namespace octet::multi_leader::grader
