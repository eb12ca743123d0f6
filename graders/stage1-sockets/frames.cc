#include "graders/stage1-sockets/frames.h"

#include <algorithm>
#include <map>

namespace octet::sockets::grader {

using namespace std::string_literals;

std::string header(std::uint32_t length) {
  // We hard-code these to avoid giving away the encoder that students have to write.
  static const std::map<std::uint32_t, std::string> long_headers = {
      {256, "\0\0\1\0"s},
      {264, "\0\0\1\x08"s},
      {300, "\0\0\1\x2c"s},
      {301, "\0\0\1\x2d"s},
      {1'000, "\0\0\x03\xe8"s},
      {1'001, "\0\0\x03\xe9"s},
      {16 << 10, "\0\0\x40\0"s},
      {100'000, "\0\1\x86\xa0"s},
      {256 << 10, "\0\4\0\0"s},
      {(256 << 10) + 1, "\0\4\0\1"s},
      {1 << 20, "\0\x10\0\0"s},
      {(1 << 20) + 1, "\0\x10\0\1"s},
      {16 << 20, "\1\0\0\0"s},
      {50'000'000, "\2\xfa\xf0\x80"s},
      {50 << 20, "\3\x20\0\0"s},
      {0x7fffffff, "\x7f\xff\xff\xff"s},
      {0x80000000, "\x80\0\0\0"s},
      {0x80000001, "\x80\0\0\1"s},
      {0xfffffffc, "\xff\xff\xff\xfc"s},
      {0xffffffff, "\xff\xff\xff\xff"s}};
  return length < 256 ? "\0\0\0"s + static_cast<char>(length) : long_headers.at(length);
}

std::string frame(std::string_view payload) {
  return header(static_cast<std::uint32_t>(payload.size())) + std::string(payload);
}

std::string numbered_frame(std::size_t number, std::size_t payload_size) {
  constexpr std::size_t block_size = 1 << 10;
  std::string payload;
  payload.reserve(payload_size + block_size);
  while (payload.size() < payload_size) {
    std::string block = std::to_string(number) + ":" + std::to_string(payload.size());
    block.resize(std::min(block_size, payload_size - payload.size()), '.');
    payload += block;
  }
  return frame(payload);
}

std::string numbered_frames(std::size_t count, std::size_t payload_size) {
  std::string bytes;
  for (std::size_t i = 0; i < count; ++i) bytes += numbered_frame(i, payload_size);
  return bytes;
}

}  // namespace octet::sockets::grader
