#include "stage4-raft/apps/kv/gateway.h"

#include <utility>
#include <variant>

#include "runtime/resp/replies.h"
#include "stage4-raft/apps/kv/commands.h"

namespace octet::kv::demo {
namespace {

/// Adds each number to `sum` in order and returns one reply per number. Increments that would
/// overflow are skipped and produce an error reply.
std::vector<std::string> apply_increments(const std::vector<std::int64_t>& numbers,
                                          std::int64_t& sum) {
  std::vector<std::string> replies;
  for (const std::int64_t number : numbers) {
    std::int64_t next = 0;
    if (__builtin_add_overflow(sum, number, &next)) {
      replies.push_back(resp::error("ERR the sum would overflow"));
      continue;
    }
    sum = next;
    replies.push_back(resp::integer(sum));
  }
  return replies;
}

}  // namespace

Gateway::Gateway(asio::io_context& io, CallStore call)
    : call_(std::move(call)),
      value_limit_(call_),
      additions_(io, [this](std::string key, Numbers numbers) {
        return add(std::move(key), std::move(numbers));
      }) {}

asio::awaitable<std::string> Gateway::answer_to(const resp::Request& request) {
  const auto parsed = parse_command(request);
  if (const auto* ready = std::get_if<std::string>(&parsed)) co_return *ready;

  const auto& action = std::get<Action>(parsed);
  if (const auto* add = std::get_if<Add>(&action)) {
    co_return co_await additions_.reply_to(add->key, add->number);
  }

  const auto& operation = std::get<Operation>(action);
  if (const auto* append = std::get_if<Append>(&operation)) {
    co_return co_await value_limit_.append(*append);
  }

  const ClientOutput end = co_await call_(operation);
  co_return answer_for(operation, end);
}

/// Applies a batch of increments using a compare-and-swap loop. Since we retry only when another
/// write has changed the value, some client always makes progress.
asio::awaitable<std::vector<std::string>> Gateway::add(std::string key, Numbers numbers) {
  const auto all = [&](const std::string& reply) { return std::vector(numbers.size(), reply); };
  const Operation get = Get{key};
  while (true) {
    const ClientOutput read = co_await call_(get);
    const auto* found = std::get_if<Done>(&read);
    if (found == nullptr) {
      co_return all(resp::error("FAILED nothing was written, because the read before it failed"));
    }

    const std::string& old = std::get<Value>(found->result).value;
    const auto number = number_of(old);
    if (!number) co_return all(resp::error("ERR value is not an integer or out of range"));

    std::int64_t sum = *number;
    std::vector<std::string> replies = apply_increments(numbers, sum);

    const Operation cas = Cas{key, old, std::to_string(sum)};
    const ClientOutput end = co_await call_(cas);
    const auto* swap = std::get_if<Done>(&end);
    if (swap == nullptr) co_return all(answer(end));
    if (std::get<Swapped>(swap->result).swapped) co_return replies;
  }
}

}  // namespace octet::kv::demo
