#include "stage8-capstone/apps/service/electives/tracing/gzip.h"

#include <fmt/format.h>

#define ZLIB_CONST
#include <zlib.h>

#include <array>
#include <memory>
#include <new>
#include <stdexcept>

namespace octet::service::app {

std::string gunzip(std::string_view compressed, std::size_t max_bytes) {
  constexpr int gzip_only = 16 + MAX_WBITS;
  z_stream stream{};
  if (inflateInit2(&stream, gzip_only) != Z_OK) throw std::bad_alloc();
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, inflateEnd);
  stream.next_in = reinterpret_cast<const Bytef*>(compressed.data());
  stream.avail_in = static_cast<uInt>(compressed.size());

  std::string text;
  std::array<char, 16 << 10> piece;
  for (;;) {
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = static_cast<uInt>(piece.size());
    const int status = inflate(&stream, Z_NO_FLUSH);
    if (status != Z_OK && status != Z_STREAM_END) {
      throw std::invalid_argument("the body is not valid gzip");
    }

    text.append(piece.data(), piece.size() - stream.avail_out);
    if (text.size() > max_bytes) {
      throw std::length_error(
          fmt::format("the decompressed body exceeds the limit of {} bytes", max_bytes));
    }

    // The input can consist of several members.
    if (status == Z_STREAM_END && stream.avail_in == 0) return text;
    if (status == Z_STREAM_END) inflateReset(&stream);
  }
}

}  // namespace octet::service::app
