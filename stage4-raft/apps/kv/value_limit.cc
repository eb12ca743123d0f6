#include "stage4-raft/apps/kv/value_limit.h"

#include <utility>
#include <variant>

#include "runtime/resp/replies.h"
#include "stage4-raft/apps/kv/commands.h"

namespace octet::kv::demo {

asio::awaitable<std::string> ValueLimit::append(Append operation) {
  const std::shared_ptr<Growth> growth = growth_of(operation.key);
  const std::size_t bytes = operation.value.size();
  const auto is_too_large = [&] { return growth->estimate + bytes > max_value_bytes; };

  if (growth->unchecked + bytes > check_interval || is_too_large()) {
    const std::size_t ended_before = growth->ended;
    const Operation get = Get{operation.key};
    const ClientOutput read = co_await call_(get);
    const auto* const found = std::get_if<Done>(&read);
    if (found == nullptr) {
      co_return resp::error("FAILED nothing was written, because the read before it failed");
    }

    // The read may have missed any append that was in flight at the same time.
    growth->estimate = std::get<Value>(found->result).value.size() + growth->begun - ended_before;
    growth->unchecked = 0;
  }

  if (is_too_large()) {
    co_return resp::error("ERR the value would exceed the limit of " +
                          std::to_string(max_value_bytes) + " bytes");
  }

  growth->estimate += bytes;
  growth->unchecked += bytes;
  growth->begun += bytes;

  const Operation append = std::move(operation);
  const ClientOutput end = co_await call_(append);
  growth->ended += bytes;
  co_return answer_for(append, end);
}

std::shared_ptr<ValueLimit::Growth> ValueLimit::growth_of(const std::string& key) {
  constexpr std::size_t max_tracked_keys = 100'000;
  if (growth_.size() >= max_tracked_keys) growth_.clear();

  std::shared_ptr<Growth>& growth = growth_[std::hash<std::string>()(key)];
  if (!growth) growth = std::make_shared<Growth>();
  return growth;
}

}  // namespace octet::kv::demo
