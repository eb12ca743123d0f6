#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/stage1-sockets/frames.h"
#include "stage1-sockets/api/solution.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::AllocationWatch;
using grading::fail;
using grading::log_step;
using grading::Random;
using grading::show;
using Frames = std::vector<std::string>;
using namespace std::string_literals;

std::string encode(const Frames& frames) {
  std::string bytes;
  for (const std::string& payload : frames) bytes += frame(payload);
  return bytes;
}

void drain(AnyFrameDecoder& decoder, Frames& into) {
  while (auto payload = decoder.next()) into.push_back(std::move(*payload));
  if (decoder.next())
    fail("next() returned nothing, and then a frame without any new bytes" + cite("1a.1"));
}

/// Feeds `bytes` to a new decoder, split at the offsets in `cuts`, and returns the decoded frames.
Frames decode(std::string_view bytes, const std::vector<std::size_t>& cuts) {
  const auto decoder = make_frame_decoder(default_max_payload);
  Frames frames;
  std::size_t from = 0;
  for (const std::size_t cut : cuts) {
    decoder->feed(bytes.substr(from, cut - from));
    drain(*decoder, frames);
    from = cut;
  }
  decoder->feed(bytes.substr(from));
  drain(*decoder, frames);
  return frames;
}

std::string drawn_payload(std::size_t size) {
  return (std::to_string(mix(grading::seed())) + std::string(size, 'p')).substr(0, size);
}

/// Payloads that are easy to mishandle, such as empty ones or ones that look like a header.
Frames edge_case_frames() {
  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte.push_back(static_cast<char>(byte));
  return {"a",
          drawn_payload(5),
          "",
          std::string(4, '\0'),
          frame("inner"),
          "",
          "",
          std::string("\xff\xff\xff\xff"),
          every_byte,
          "\r\n"};
}

std::string describe(const Frames& frames) {
  std::string text = std::to_string(frames.size()) + " frames:";
  for (const std::string& payload : frames) text += " " + show(payload, 12);
  return text;
}

std::string describe_cuts(const std::vector<std::size_t>& cuts) {
  std::string text;
  for (const std::size_t cut : cuts) text += (text.empty() ? "" : ", ") + std::to_string(cut);
  return text.size() > 80 ? text.substr(0, 80) + "..." : text;
}

void expect_decoded(std::string_view bytes, const std::vector<std::size_t>& cuts,
                    const Frames& frames) {
  const Frames decoded = decode(bytes, cuts);
  if (decoded == frames) return;
  log_step("the decoder is fed " + show(bytes) +
           (cuts.empty() ? " at once" : ", cut after byte " + describe_cuts(cuts)));
  fail("expected " + describe(frames) + "\nbut next() returned " + describe(decoded) +
       cite("1a.1"));
}

GRADED_TEST(Framing, LengthIsFourBytesMostSignificantFirst, 1,
            "a frame consists of a four-byte big-endian length followed by the payload" +
                cite("1a.1")) {
  const std::vector<std::pair<std::size_t, std::string>> lengths = {
      {0, "\0\0\0\0"s},         {1, "\0\0\0\1"s},     {127, "\0\0\0\x7f"s},
      {128, "\0\0\0\x80"s},     {255, "\0\0\0\xff"s}, {256, "\0\0\1\0"s},
      {65535, "\0\0\xff\xff"s}, {65536, "\0\1\0\0"s}, {0x01020304, "\1\2\3\4"s}};
  for (const auto& [size, length] : lengths) {
    const std::string payload = drawn_payload(size);
    log_step("a payload of " + std::to_string(size) + " bytes is encoded");
    const std::string encoded = encode_frame(payload);
    ASSERT_EQ(show(encoded.substr(0, 4)), show(length))
        << "a frame begins with its length, most significant byte first" << cite("1a.1");
    ASSERT_TRUE(std::string_view(encoded).substr(4) == payload)
        << "the bytes after the length differ from the payload" << cite("1a.1");
  }

  const std::string binary("\0\r\n\xff\0", 5);
  EXPECT_EQ(show(encode_frame(binary)), show(frame(binary)))
      << "the encoder must keep every byte of the payload" << cite("1a.1");
}

GRADED_TEST(Framing, EveryCut, 2,
            "the decoder returns the same frames no matter how TCP splits the stream" +
                cite("1a.1")) {
  const Frames frames = edge_case_frames();
  const std::string bytes = encode(frames);
  expect_decoded(bytes, {}, frames);

  // The last byte of these lengths is negative as a signed char.
  const Frames longer = {drawn_payload(200), drawn_payload(1'000)};
  expect_decoded(encode(longer), {}, longer);

  std::vector<std::size_t> every_byte;
  for (std::size_t at = 1; at < bytes.size(); ++at) every_byte.push_back(at);
  expect_decoded(bytes, every_byte, frames);

  for (std::size_t first = 1; first < bytes.size(); ++first) {
    expect_decoded(bytes, {first}, frames);
    for (std::size_t gap = 0; gap < 9 && first + gap < bytes.size(); ++gap) {
      expect_decoded(bytes, {first, first + gap}, frames);
    }
  }

  Random random(grading::seed(), "cuts");
  for (int round = 0; round < 100; ++round) {
    std::vector<std::size_t> cuts;
    for (int i = 0; i < 12; ++i) cuts.push_back(random.below(bytes.size()));
    std::ranges::sort(cuts);
    expect_decoded(bytes, cuts, frames);
  }
}

GRADED_TEST(Framing, BufferedFramesNeedNoMoreBytes, 1,
            "the decoder returns every complete frame without waiting for more bytes" +
                cite("1a.1")) {
  constexpr int count = 10'000;
  Frames frames;
  for (int i = 0; i < count; ++i) frames.push_back(drawn_payload(6) + std::to_string(i));
  const std::string bytes = encode(frames) + header(10) + "half";

  log_step("the decoder is fed 10000 frames and the beginning of another at once");
  const Frames decoded = decode(bytes, {});
  ASSERT_EQ(decoded.size(), frames.size())
      << "the decoder must return every complete frame" << cite("1a.1");
  ASSERT_EQ(decoded.back(), frames.back()) << "the decoder must not change a frame" << cite("1a.1");
  EXPECT_TRUE(decoded == frames)
      << "the frames that next() returned differ from those fed to the decoder" << cite("1a.1");
}

GRADED_TEST(Framing, TwoStreamsDoNotMix, 1,
            "two decoders share no state, and an empty frame counts as a frame" + cite("1a.1")) {
  const auto left = make_frame_decoder(default_max_payload);
  const auto right = make_frame_decoder(default_max_payload);
  Frames from_left;
  Frames from_right;
  const std::string bytes = encode({"", "left", ""});

  log_step("two decoders are fed the same 16 bytes, one byte each in turn");
  for (const char byte : bytes) {
    left->feed(std::string_view(&byte, 1));
    right->feed(std::string_view(&byte, 1));
    drain(*right, from_right);
    drain(*left, from_left);
  }

  const Frames expected{"", "left", ""};
  EXPECT_EQ(describe(from_left), describe(expected))
      << "each decoder must return the frames of its own stream" << cite("1a.1");
  EXPECT_EQ(describe(from_right), describe(expected))
      << "each decoder must return the frames of its own stream" << cite("1a.1");
}

GRADED_TEST(Framing, LimitIsExact, 1,
            "a payload can be as long as the limit, but not one byte longer" + cite("1a.2")) {
  for (const std::uint32_t limit : {0U, 1U, 7U, 300U, default_max_payload}) {
    const std::string longest = drawn_payload(limit);
    log_step("limit " + std::to_string(limit) +
             ": the decoder is fed a payload of that length, then a length of one byte more");
    const auto decoder = make_frame_decoder(limit);
    decoder->feed(frame(longest));
    Frames frames;
    drain(*decoder, frames);
    ASSERT_EQ(frames.size(), 1U) << "a payload may be as long as the limit" << cite("1a.2");
    ASSERT_TRUE(frames[0] == longest)
        << "the frame that next() returned differs from the payload" << cite("1a.2");
    ASSERT_FALSE(decoder->too_long()) << "a payload may be as long as the limit" << cite("1a.2");

    const std::string too_long = header(limit + 1);
    decoder->feed(too_long.substr(0, 3));
    drain(*decoder, frames);
    ASSERT_FALSE(decoder->too_long())
        << "too_long() must be false while only three of the four length bytes have arrived"
        << cite("1a.2");
    decoder->feed(too_long.substr(3));
    drain(*decoder, frames);
    ASSERT_TRUE(decoder->too_long())
        << "too_long() must be true once all four bytes of an oversized length have arrived"
        << cite("1a.2");

    for (const std::string& more : {frame(""), longest + "x" + frame("")}) {
      decoder->feed(more);
      drain(*decoder, frames);
    }
    ASSERT_EQ(frames.size(), 1U) << "next() must return nothing after a frame that is too long"
                                 << cite("1a.2");
    ASSERT_TRUE(decoder->too_long()) << "too_long() must stay true" << cite("1a.2");
  }
}

GRADED_TEST(Framing, HostileLengthTakesNoMemory, 2,
            "the decoder rejects an oversized length before allocating memory for it" +
                cite("1a.2")) {
  constexpr std::size_t max_allocation = 1 << 20;  // as the lesson states for 1a.2
  for (const std::uint32_t length :
       {default_max_payload + 1, 0x7fffffffU, 0x80000000U, 0x80000001U, 0xfffffffcU, 0xffffffffU}) {
    log_step("the decoder is fed a good frame, a length of " + std::to_string(length) +
             " and 100 bytes");
    const auto decoder = make_frame_decoder(default_max_payload);
    Frames frames;
    const std::string bytes = frame(drawn_payload(4)) + header(length) + std::string(100, 'x');

    const AllocationWatch watch;
    decoder->feed(bytes);
    drain(*decoder, frames);
    ASSERT_EQ(describe(frames), describe({drawn_payload(4)}))
        << "next() must return the frames before a length that is too large" << cite("1a.2");
    ASSERT_TRUE(decoder->too_long())
        << "too_long() must be true: read as an unsigned number, this length exceeds the limit"
        << cite("1a.2");
    ASSERT_LE(watch.largest(), max_allocation)
        << "the decoder must not request more than 1 MB of memory at once" << cite("1a.2");
  }

  log_step("the limit is 4294967295, and a frame of that length begins");
  const auto decoder = make_frame_decoder(0xffffffffU);
  const AllocationWatch watch;
  decoder->feed(header(0xffffffffU) + "1234567890");
  EXPECT_FALSE(decoder->next().has_value())
      << "next() returned a frame after only 10 of its 4294967295 bytes" << cite("1a.2");
  EXPECT_FALSE(decoder->too_long()) << "a length may be equal to the limit" << cite("1a.2");
  EXPECT_LE(watch.largest(), max_allocation)
      << "the decoder must not allocate memory for a payload that has not arrived" << cite("1a.2");
}

GRADED_TEST(Framing, DecodedFramesAreFreed, 1,
            "the decoder frees the bytes of frames that it has returned" + cite("1a.2")) {
  constexpr std::size_t max_allocation = 4 << 20;  // as the lesson states for 1a.2
  constexpr int chunks = 1024;
  const std::string payload(1000, 's');
  std::string chunk;
  for (int i = 0; i < 30; ++i) chunk += frame(payload);

  const auto decoder = make_frame_decoder(default_max_payload);
  std::size_t frames = 0;
  log_step("the decoder is fed 30 MB of frames in pieces of 30 KB that end inside a frame");
  const AllocationWatch watch;
  decoder->feed(std::string_view(chunk).substr(0, 500));
  for (int i = 0; i < chunks; ++i) {
    decoder->feed(std::string_view(chunk).substr(500));
    decoder->feed(std::string_view(chunk).substr(0, 500));
    while (decoder->next()) ++frames;
  }

  EXPECT_EQ(frames, 30U * chunks) << "the decoder must return every complete frame" << cite("1a.1");
  EXPECT_LE(watch.largest(), max_allocation)
      << "the decoder must not request more than 4 MB of memory at once" << cite("1a.2");
}

}  // namespace
}  // namespace octet::sockets::grader
