#include "stage8-capstone/apps/postgres/stream.h"

#include <algorithm>
#include <asio/buffer.hpp>
#include <asio/post.hpp>
#include <asio/redirect_error.hpp>
#include <asio/write.hpp>

namespace octet::service::app::postgres {
namespace {

constexpr std::size_t initial_buffer = 8 << 10;  // the size of PostgreSQL's send buffer

}  // namespace

Stream::Stream(Socket socket) : socket_(std::move(socket)), buffer_(initial_buffer) {}

bool Stream::try_send(std::string_view& bytes) {
  asio::error_code error;
  bytes.remove_prefix(socket_.write_some(asio::buffer(bytes), error));
  return !error && bytes.empty();
}

Task<bool> Stream::send(std::string_view bytes) {
  asio::error_code error;
  co_await asio::async_write(socket_, asio::buffer(bytes), asio::redirect_error(use_task, error));
  co_return !error;
}

/// We yield before reading because, under load, the data will usually have arrived by the time we
/// resume, which saves a system call.
Task<bool> Stream::receive() {
  co_await asio::post(socket_.get_executor(), use_task);
  if (end_ == buffer_.size()) buffer_.resize(std::min(2 * end_, max_received_bytes));
  asio::error_code error;
  const std::size_t size =
      co_await socket_.async_read_some(asio::buffer(buffer_.data() + end_, buffer_.size() - end_),
                                       asio::redirect_error(use_task, error));
  end_ += size;
  if (error || size == 0) close();
  co_return is_open();
}

void Stream::consume(std::size_t size) {
  std::copy(buffer_.begin() + static_cast<std::ptrdiff_t>(size),
            buffer_.begin() + static_cast<std::ptrdiff_t>(end_), buffer_.begin());
  end_ -= size;
  if (end_ == 0 && buffer_.size() > initial_buffer) buffer_ = std::vector<char>(initial_buffer);
}

void Stream::close() {
  asio::error_code ignored;
  socket_.close(ignored);
}

}  // namespace octet::service::app::postgres
