#include "stage8-capstone/apps/service/electives/caching/shared_cache.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/experimental/awaitable_operators.hpp>
#include <chrono>
#include <system_error>
#include <utility>
#include <variant>

#include "runtime/http/signature.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {

SharedCache::SharedCache(std::string name, const net::Address& at, std::string secret)
    : name_(std::move(name)), secret_(std::move(secret)), client_({at}) {}

NodeId SharedCache::id() const {
  return static_cast<std::uint32_t>(std::stoul(name_.substr(name_.rfind('-') + 1)));
}

Clock::duration SharedCache::timeout_for(const CallContext& context) {
  return std::min<Clock::duration>(std::chrono::milliseconds(100),
                                   (context.deadline - Clock::now()) / 4);
}

asio::awaitable<SharedCache::Answers> SharedCache::execute(const CallContext& context,
                                                           const Commands& commands) {
  using asio::experimental::awaitable_operators::operator||;

  const SpanRecord span = context.begin_span("ask a cache", name_);
  auto first = co_await (try_request(commands) || wait_for(timeout_for(context)));
  Answers answers = first.index() == 0 ? std::move(std::get<0>(first)) : Answers();

  context.tracer.finish(span, answers.empty());
  co_return answers;
}

/// Converts errors to an empty result. If we threw instead, the `||` in execute() would keep
/// waiting for the timeout.
asio::awaitable<SharedCache::Answers> SharedCache::try_request(const Commands& commands) {
  try {
    co_return co_await client_.execute(commands);
  } catch (const std::system_error&) {
    co_return Answers();  // not logged, since a cache can be down or slow without having a bug
  } catch (const std::exception&) {
    log_failure();
  }
  co_return Answers();
}

std::string SharedCache::sign(const std::string& key, const std::string& value) const {
  return http::signature(secret_, key + " " + value) + " " + value;
}

std::optional<std::string> SharedCache::verify(const std::string& key,
                                               const StoreClient::Answer& answer) {
  if (!answer) return std::nullopt;

  std::string value = answer->substr(answer->find(' ') + 1);
  if (sign(key, value) == *answer) return value;

  log_failure();
  return std::nullopt;
}

void SharedCache::log_failure() {
  if (std::exchange(has_logged_failure_, true)) return;
  fmt::print(stderr, "{} returned an invalid reply; test it with: ./lab grade 1b\n", name_);
}

}  // namespace octet::service::app
