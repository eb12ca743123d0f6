#pragma once

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <exception>
#include <optional>
#include <utility>

namespace octet::service::demo {

/// Runs the event loop until the query has a result.
template <class Result>
Result block_on(asio::io_context& io, asio::awaitable<Result> query) {
  std::optional<Result> result;
  asio::co_spawn(io, std::move(query), [&](std::exception_ptr error, Result answer) {
    if (error) std::rethrow_exception(error);
    result.emplace(std::move(answer));
  });
  while (!result) io.run_one();
  return *std::move(result);
}

}  // namespace octet::service::demo
