#pragma once

#include <asio/awaitable.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <exception>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>

#include "stage8-capstone/api/solution.h"
#include "stage8-capstone/apps/service/application/call_context.h"

namespace octet::service::demo {

/// Stands between a backend and its database. No query begins after the deadline of its request.
/// While the database fails, a circuit breaker (part 8b) refuses queries at once. Otherwise all
/// requests would wait for nothing, and come together when the database recovers.
class DatabaseGuard {
 public:
  DatabaseGuard();

  /// Returns the answer to a query that has not begun. Throws std::runtime_error if there is
  /// none in time.
  template <class Result>
  asio::awaitable<Result> run(const CallContext& context, const char* what,
                              asio::awaitable<Result>&& query) {
    using asio::experimental::awaitable_operators::operator||;
    const Admission admission = admit(context);
    const SpanRecord span = context.begin_span(what, "database");
    Timer limit(co_await asio::this_coro::executor, admission.limit);
    const auto first =
        co_await (try_query(std::move(query)) || limit.async_wait(asio::use_awaitable));
    const auto* const answer = std::get_if<0>(&first);
    const bool has_failed = answer == nullptr || !answer->result;
    context.tracer.finish(span, has_failed);
    finish(admission, has_failed, answer == nullptr);
    if (answer == nullptr) throw std::runtime_error("the database takes too long");
    if (has_failed) throw std::runtime_error(answer->problem);
    co_return *answer->result;
  }

  /// Whether it has refused a query, and no other one has succeeded since.
  bool is_open() const { return is_open_; }

 private:
  struct Admission {
    Ticket ticket = {};
    Clock::time_point limit = {};     // when to give up
    bool has_short_deadline = false;  // the deadline of the request is earlier than usual
  };

  template <class Result>
  struct Answer {
    std::optional<Result> result = {};
    std::string problem = {};
  };

  Admission admit(const CallContext& context);
  void finish(const Admission& admission, bool has_failed, bool timed_out);

  /// Catches errors, because an exception would not end the race against the time limit.
  template <class Result>
  static asio::awaitable<Answer<Result>> try_query(asio::awaitable<Result> query) {
    Answer<Result> answer;
    try {
      answer.result = co_await std::move(query);
    } catch (const std::exception& error) {
      answer.problem = error.what();
    }
    co_return answer;
  }

  std::unique_ptr<AnyBreaker> breaker_;  // nothing if part 8b is not written
  bool is_open_ = false;
};

}  // namespace octet::service::demo
