#include <gtest/gtest.h>

#include <asio/as_tuple.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>
#include <string>
#include <vector>

namespace octet::as_tuple_test {

asio::awaitable<void> use_closed_socket(asio::io_context& io,
                                        std::vector<std::error_code>& errors) {
  asio::ip::tcp::socket socket(io);
  std::string text = "a";

  const auto [read_error, read] =
      co_await socket.async_read_some(asio::buffer(text), asio::as_tuple(asio::use_awaitable));
  errors.push_back(read_error);

  const auto [write_error, written] =
      co_await asio::async_write(socket, asio::buffer(text), asio::as_tuple);
  errors.push_back(write_error);
}

TEST(AsTuple, ReturnsErrorsInBothSpellings) {
  asio::io_context io;
  std::vector<std::error_code> errors;
  asio::co_spawn(io, use_closed_socket(io, errors), asio::detached);
  io.run();

  EXPECT_EQ(errors, std::vector<std::error_code>(2, asio::error::bad_descriptor));
}

}  // namespace octet::as_tuple_test
