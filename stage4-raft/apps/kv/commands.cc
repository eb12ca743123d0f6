#include "stage4-raft/apps/kv/commands.h"

#include "runtime/parse.h"
#include "runtime/resp/replies.h"

namespace octet::kv::demo {
namespace {

using resp::Request;

resp::Parsed<Action> decrby(const Request& command) {
  const auto number = number_of(command[2]);
  if (!number || command[2].empty()) return resp::error("ERR value is not an integer");
  if (*number == INT64_MIN) return resp::error("ERR decrement would overflow");
  return Action(Add{command[1], -*number});
}

resp::Parsed<Action> incrby(const Request& command) {
  const auto number = number_of(command[2]);
  if (!number || command[2].empty()) return resp::error("ERR value is not an integer");
  return Action(Add{command[1], *number});
}

/// Computes the size that ClientConfig::max_bytes limits.
struct SizeOf {
  std::size_t operator()(const Get& get) const { return get.key.size(); }
  std::size_t operator()(const Put& put) const { return put.key.size() + put.value.size(); }
  std::size_t operator()(const Append& add) const { return add.key.size() + add.value.size(); }
  std::size_t operator()(const Cas& cas) const {
    return cas.key.size() + cas.expected.size() + cas.value.size();
  }
};

struct ReplyFormatter {
  std::string operator()(const Value& got) const {
    return got.value.empty() ? resp::nil() : resp::bulk(got.value);
  }
  std::string operator()(const Stored&) const { return resp::simple("OK"); }
  std::string operator()(const Swapped& cas) const { return resp::integer(cas.swapped ? 1 : 0); }

  std::string operator()(const Done& done) const {
    return std::visit(ReplyFormatter(), done.result);
  }
  std::string operator()(const Failed&) const {
    return resp::error("FAILED the operation has not taken effect, and never will");
  }
  std::string operator()(const Unknown&) const {
    return resp::error("UNKNOWN timed out: the operation may have taken effect or may do so later");
  }
};

}  // namespace

resp::Parsed<Action> parse_command(const Request& command) {
  // Each entry has the minimum and maximum number of words, including the name, and a parser.
  static const resp::Commands<Action> all(
      "GET, SET, APPEND, CAS, INCR, INCRBY, DECR and DECRBY",
      {{"GET", {2, 2, [](const Request& words) { return Action(Get{words[1]}); }}},
       {"SET", {3, 3, [](const Request& words) { return Action(Put{words[1], words[2]}); }}},
       {"APPEND", {3, 3, [](const Request& words) { return Action(Append{words[1], words[2]}); }}},
       {"CAS",
        {4, 4, [](const Request& words) { return Action(Cas{words[1], words[2], words[3]}); }}},
       {"INCR", {2, 2, [](const Request& words) { return Action(Add{words[1], 1}); }}},
       {"INCRBY", {3, 3, incrby}},
       {"DECR", {2, 2, [](const Request& words) { return Action(Add{words[1], -1}); }}},
       {"DECRBY", {3, 3, decrby}}});
  return all.parse_command(command);
}

std::optional<std::int64_t> number_of(const std::string& value) {
  if (value.empty()) return 0;
  const auto number = to_integer<std::int64_t>(value);
  if (!number || std::to_string(*number) != value) return std::nullopt;
  return number;
}

std::string answer(const ClientOutput& end) {
  return std::visit(ReplyFormatter(), end);
}

std::string answer_for(const Operation& operation, const ClientOutput& end) {
  const std::size_t limit = ClientConfig().max_bytes;
  if (std::holds_alternative<Failed>(end) && std::visit(SizeOf(), operation) > limit) {
    return resp::error("FAILED the key and values exceed the limit of " + std::to_string(limit) +
                       " bytes");
  }
  return answer(end);
}

}  // namespace octet::kv::demo
