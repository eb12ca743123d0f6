#include "tools/shared/jail/stream.h"

#include <fcntl.h>

#include <array>
#include <cerrno>
#include <string_view>
#include <system_error>
#include <utility>

namespace octet::jail {

Stream::Stream(int destination) : destination_(destination) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot create a pipe");
  }

  read_end_ = Descriptor(ends[0]);
  write_end_ = Descriptor(ends[1]);
  fcntl(read_end_.number(), F_SETFL, O_NONBLOCK);
}

std::size_t Stream::relay() {
  const std::string text = read_some();
  std::string_view rest = text;
  if (!text.empty()) is_mid_line_ = !text.ends_with('\n');

  while (!rest.empty()) {
    const ssize_t length = write(destination_, rest.data(), rest.size());
    if (length > 0) rest.remove_prefix(static_cast<std::size_t>(length));
    if (length < 0 && errno != EINTR) break;  // the reader is gone
  }
  return text.size();
}

void Stream::end_line() {
  if (!is_mid_line_) return;
  is_mid_line_ = false;
  // Writing fails only if the reader is gone, in which case nobody needs the newline.
  [[maybe_unused]] const ssize_t written = write(destination_, "\n", 1);
}

std::string Stream::take_line() {
  const std::string text = read_some();
  return text.substr(0, text.find('\n'));
}

std::string Stream::read_some() {
  if (!read_end_.is_open()) return {};

  constexpr std::size_t pipe_capacity = 1 << 16;
  std::string text(pipe_capacity, '\0');
  const ssize_t length = read(read_end_.number(), text.data(), text.size());
  if (length == 0) read_end_.close();
  text.resize(length > 0 ? static_cast<std::size_t>(length) : 0);
  return text;
}

}  // namespace octet::jail
