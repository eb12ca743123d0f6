#include <limits>

#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/decoder_fixture.h"
#include "testing/random.h"

/// Tests of how the decoder finds values in a stream (1b.1, 1b.2, 1b.3).
namespace octet::grading {
namespace {

using namespace std::string_literals;

struct Encoded {
  RespValue value;
  std::string bytes;
};

/// Values that are easy to confuse with each other.
std::vector<Encoded> confusable_values() {
  return {
      {bulk(""), "$0\r\n\r\n"},
      {bulk("-1"), "$2\r\n-1\r\n"},
      {bulk(drawn("v")), encode_bulk(drawn("v"))},
      {null(), "$-1\r\n"},
      {RespValue::make_null_array(), "*-1\r\n"},
      {list({}), "*0\r\n"},
      {integer(0), ":0\r\n"},
      {integer(-1), ":-1\r\n"},
      {integer(std::numeric_limits<std::int64_t>::min()), ":-9223372036854775808\r\n"},
      {integer(std::numeric_limits<std::int64_t>::max()), ":9223372036854775807\r\n"},
      {RespValue::make_simple(""), "+\r\n"},
      {ok(), "+OK\r\n"},
      {RespValue::make_error("ERR no"), "-ERR no\r\n"},
      {list({null()}), "*1\r\n$-1\r\n"},
      {list({RespValue::make_null_array()}), "*1\r\n*-1\r\n"},
      {list({list({})}), "*1\r\n*0\r\n"},
      {list({bulk(""), null(), integer(-7), ok()}), "*4\r\n$0\r\n\r\n$-1\r\n:-7\r\n+OK\r\n"},
      {list(
           {list({integer(1), list({bulk("a"), list({})})}), RespValue::make_error("ERR"), null()}),
       "*3\r\n*2\r\n:1\r\n*2\r\n$1\r\na\r\n*0\r\n-ERR\r\n$-1\r\n"},
  };
}

/// Bulk strings whose contents look like RESP syntax.
std::vector<Encoded> tricky_texts() {
  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte += static_cast<char>(byte);
  const std::string line_ends = repeated("\r\n", 1000);
  const std::vector<std::string> texts = {
      "a\r\n$3\r\nb", "*foo",      "\r",      "\n",       "\r\n",     "\n\r",
      "\0"s,          "\0\r\n\0"s, "$-1\r\n", "*-1\r",    "*1\r\n$4", "+OK\r\n+",
      "-ERR\r\n",     ":1",        "end\r",   every_byte, line_ends};
  std::vector<Encoded> encoded;
  for (const std::string& text : texts) encoded.push_back({bulk(text), encode_bulk(text)});
  return encoded;
}

std::vector<Encoded> all_values() {
  std::vector<Encoded> all = confusable_values();
  for (const Encoded& text : tricky_texts()) all.push_back(text);
  return all;
}

Encoded random_text(Random& random) {
  const std::string alphabet = "\r\n$*:+-012a\0"s;
  std::string text;
  for (std::uint64_t left = random.below(20); left > 0; --left) {
    text += alphabet[random.below(alphabet.size())];
  }
  return {bulk(text), encode_bulk(text)};
}

/// Concatenation of encoded values, with the end offset of each.
struct Stream {
  std::vector<RespValue> values = {};
  std::string bytes = {};
  std::vector<std::size_t> ends = {};

  explicit Stream(const std::vector<Encoded>& all) {
    for (const Encoded& encoded : all) {
      values.push_back(encoded.value);
      bytes += encoded.bytes;
      ends.push_back(bytes.size());
    }
  }

  /// The values whose last byte is between `begin` and `end`.
  std::vector<RespValue> complete_between(std::size_t begin, std::size_t end) const {
    std::vector<RespValue> complete;
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (begin < ends[i] && ends[i] <= end) complete.push_back(values[i]);
    }
    return complete;
  }

  /// Feeds the stream split at `cuts`, expecting each value as soon as its last piece arrives.
  void expect_decoded(const std::vector<std::size_t>& cuts) const {
    DecoderFixture decoder;
    std::size_t begin = 0;
    for (std::size_t i = 0; i <= cuts.size(); ++i) {
      const std::size_t end = i < cuts.size() ? cuts[i] : bytes.size();
      if (i > 0) log_step("so far the decoder was fed " + escaped(bytes.substr(0, begin)));
      decoder.expect(std::string_view(bytes).substr(begin, end - begin),
                     complete_between(begin, end));
      begin = end;
    }
  }
};

/// Returns all of the values above, followed by random ones.
Stream long_stream() {
  std::vector<Encoded> all = all_values();
  Random random(seed(), "long stream");
  for (int i = 0; i < 20; ++i) {
    const auto [text, bytes] = random_text(random);
    all.push_back({list({text, null()}), "*2\r\n" + bytes + "$-1\r\n"});
  }
  return Stream(all);
}

/// The decoder must return each value with its last byte, not with the byte after it.
void expect_decoded_byte_by_byte(const Stream& stream) {
  DecoderFixture decoder;
  for (std::size_t i = 0; i < stream.bytes.size(); ++i) {
    const auto expected = stream.complete_between(i, i + 1);
    if (decoder.feed(std::string_view(stream.bytes).substr(i, 1)) == expected) continue;
    fail("fed byte by byte, after " + escaped(stream.bytes.substr(0, i + 1)) +
         "\nexpected the last byte to complete " + shown(expected) + cite("1b.3"));
  }
}

GRADED_TEST(
    Resp, EveryKindTakesExactlyItsOwnBytes, 1,
    "the decoder distinguishes null from empty and consumes exactly the bytes of each value" +
        cite("1b.2")) {
  for (const Encoded& first : confusable_values()) {
    for (const Encoded& second : confusable_values()) {
      DecoderFixture().expect(first.bytes + second.bytes + "+next\r\n",
                              {first.value, second.value, RespValue::make_simple("next")});
    }
  }
}

GRADED_TEST(Resp, BulkStringsAreReadByLength, 3,
            "the decoder reads a bulk string by its length, whatever bytes it contains" +
                cite("1b.1")) {
  for (const auto& [text, bytes] : tricky_texts()) {
    DecoderFixture().expect(bytes + "*2\r\n$3\r\nGET\r\n" + bytes + "+OK\r\n",
                            {text, list({bulk("GET"), text}), ok()});
  }

  Random random(seed(), "bulk strings");
  for (int i = 0; i < 300; ++i) {
    const Encoded first = random_text(random);
    const Encoded second = random_text(random);
    DecoderFixture().expect(first.bytes + second.bytes, {first.value, second.value});
  }
}

GRADED_TEST(Resp, ACutAnywhereChangesNothing, 4,
            "the decoder returns each value as soon as its last byte arrives, no matter how the "
            "stream is split" +
                cite("1b.3")) {
  const Stream stream(confusable_values());
  for (std::size_t cut = 0; cut <= stream.bytes.size(); ++cut) stream.expect_decoded({cut});

  const Stream command(
      {{list({bulk("SET"), bulk("a\r\nb"), null()}), "*3\r\n$3\r\nSET\r\n$4\r\na\r\nb\r\n$-1\r\n"},
       {integer(-12), ":-12\r\n"}});
  for (std::size_t first = 0; first <= command.bytes.size(); ++first) {
    for (std::size_t second = first; second <= command.bytes.size(); ++second) {
      command.expect_decoded({first, second});
    }
  }

  expect_decoded_byte_by_byte(long_stream());
}

GRADED_TEST(Resp, EncodingIsExact, 1, "every value has exactly one encoding" + cite("1b.7")) {
  for (const auto& [value, bytes] : all_values()) {
    if (sockets::encode_resp(value) == bytes) continue;
    fail(shown(value) + " must be encoded as " + escaped(bytes) + "\n     got " +
         escaped(sockets::encode_resp(value)) + cite("1b.7"));
  }
}

}  // namespace
}  // namespace octet::grading
