// Decodes arbitrary bytes in pieces of various sizes, and checks that re-encoding the frames
// reproduces the input.
#include "echo/frame_codec.h"

#include <cstdint>
#include <vector>

#include "runtime/support/fuzz.h"

namespace octet::sockets::fuzz {
namespace {

using octet::fuzz::feed_in_pieces;
using octet::fuzz::require;

constexpr std::uint32_t max_payload = 40;

struct Decoded {
  std::vector<std::string> payloads;
  bool too_long = false;
  bool operator==(const Decoded&) const = default;
};

Decoded decode(std::string_view bytes, std::size_t longest_piece) {
  FrameDecoder decoder(max_payload);
  Decoded result;
  feed_in_pieces(bytes, longest_piece, [&](std::string_view piece) {
    decoder.feed(piece);
    while (auto payload = decoder.next()) result.payloads.push_back(std::move(*payload));
  });
  result.too_long = decoder.too_long();
  return result;
}

/// True if the decoder was right to stop at `rest` and to report this value of `too_long`.
bool is_unfinished(std::string_view rest, bool too_long) {
  // A frame begins with its length, as four bytes in big-endian order.
  if (rest.size() < 4) return !too_long;
  std::uint64_t length = 0;
  for (int i = 0; i < 4; ++i) length = length * 256 + static_cast<unsigned char>(rest[i]);
  return too_long ? length > max_payload : length <= max_payload && rest.size() - 4 < length;
}

void check(std::string_view bytes) {
  const Decoded decoded = decode(bytes, /*longest_piece=*/64);

  std::string encoded;
  for (const std::string& payload : decoded.payloads) append_frame(encoded, payload);
  require(bytes.substr(0, encoded.size()) == encoded, "re-encoded frames differ from the input");
  require(is_unfinished(bytes.substr(encoded.size()), decoded.too_long),
          "decoding stopped too early");

  require(decode(bytes, /*longest_piece=*/1) == decoded, "feeding single bytes changes the frames");
  require(decode(bytes, /*longest_piece=*/7) == decoded, "feeding small pieces changes the frames");
}

}  // namespace
}  // namespace octet::sockets::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  octet::sockets::fuzz::check({reinterpret_cast<const char*>(data), size});
  return 0;
}
