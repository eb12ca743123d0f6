#include <fmt/format.h>

#include <new>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/stage1-sockets/kv/decoder_fixture.h"

/// Tests of the decoder's input validation and memory use (1b.5, 1b.8).
namespace octet::grading {
namespace {

using sockets::RespLimits;

using namespace std::string_literals;

const RespLimits small_limits = {.max_bulk = 10, .max_items = 3, .max_line = 40, .max_depth = 2};

/// Returns an integer nested inside `depth` levels of arrays.
RespValue nested(std::size_t depth) {
  RespValue value = integer(1);
  for (std::size_t i = 0; i < depth; ++i) value = list({value});
  return value;
}

/// Returns headers with sizes above `limit`, some of which wrap to a valid size in 32 or 64 bits.
std::vector<std::string> numbers_too_large(char type, std::size_t limit) {
  std::vector<std::string> headers;
  for (const std::string& number :
       {std::to_string(limit + 1), "2147483647"s, "2147483648"s, "4294967295"s, "4294967297"s,
        "9223372036854775807"s, "9223372036854775808"s, "18446744073709551615"s,
        "18446744073709551617"s, "99999999999999999999"s}) {
    headers.push_back(type + number + "\r\n");
  }
  return headers;
}

/// Feeds `bytes` and returns the size of the decoder's largest single allocation.
std::size_t largest_allocation(DecoderFixture& decoder, std::string_view bytes) {
  const AllocationWatch watch;
  try {
    decoder.feed(bytes);
  } catch (const std::bad_alloc&) {
    fail(fmt::format("fed {}, the decoder requested {} bytes of memory at once", escaped(bytes),
                     watch.largest()) +
         cite("1b.5"));
  }
  return watch.largest();
}

void expect_bounded_allocation(std::string_view bytes, std::size_t at_most) {
  DecoderFixture decoder;
  EXPECT_LE(largest_allocation(decoder, bytes), at_most)
      << "the decoder requested too much memory at once for " << escaped(bytes) << cite("1b.5");
}

GRADED_TEST(
    Resp, MalformedBytesAreRefused, 2,
    "the decoder returns the values that precede malformed input and then reports an error" +
        cite("1b.8")) {
  const std::vector<std::string> malformed = {
      // Integers.
      ":\r\n", ":abc\r\n", ":1 \r\n", ": 1\r\n", ":1.0\r\n", ":--1\r\n", ":0x1\r\n", ":1\rX\r\n",
      ":1\n:1\r\n", ":9223372036854775808\r\n", ":-9223372036854775809\r\n", ":12\n:1\r\n",
      ":-\r\n", ":+\r\n", ":+-1\r\n",
      // Bulk strings.
      "$abc\r\n", "$\r\n", "$-2\r\n", "$3\r\nabcXY", "$3\r\nabcde\r\n", "$0\r\nX\r\n", "$1.5\r\n",
      "$-1x\r\n", "$-\r\n", "$3\r\nabc\rX", "$3\r\nabcX\n", "$1\rXa\r\n",
      // Arrays.
      "*abc\r\n", "*\r\n", "*-2\r\n", "*1x\r\n", "*1\r\n@x\r\n", "*2\r\n:1\r\n@x\r\n",
      "*1\r\n*1\r\n$x\r\n", "*1\r\n@4\r\n"};

  for (const std::string& bytes : malformed) {
    DecoderFixture().expect_refused(bytes);
    DecoderFixture().expect_refused("+OK\r\n" + encode_bulk(drawn("hi")) + bytes + ":1\r\n",
                                    {ok(), bulk(drawn("hi"))});

    DecoderFixture in_pieces;
    for (const char byte : bytes.substr(0, bytes.size() - 1)) {
      ASSERT_TRUE(in_pieces.feed({&byte, 1}).empty())
          << "fed " << escaped(bytes) << " byte by byte; expected an error, and got a value"
          << cite("1b.8");
    }
    log_step("the decoder was fed all bytes of " + escaped(bytes) + " but the last, one by one");
    in_pieces.expect_refused(bytes.substr(bytes.size() - 1));
  }
}

GRADED_TEST(Resp, LimitsHold, 1,
            "the decoder accepts strings, arrays and lines up to their limits and rejects larger "
            "ones immediately" +
                cite("1b.5")) {
  const std::string ten = (drawn("x") + std::string(10, 'x')).substr(0, 10);
  const std::string line(36, 'x');
  const RespValue three = list({ok(), ok(), ok()});

  // Values right at the limits are accepted.
  DecoderFixture(small_limits).expect("$10\r\n" + ten + "\r\n+OK\r\n", {bulk(ten), ok()});
  DecoderFixture(small_limits)
      .expect("*3\r\n$10\r\n" + ten + "\r\n$0\r\n\r\n$-1\r\n+OK\r\n",
              {list({bulk(ten), bulk(""), null()}), ok()});
  DecoderFixture(small_limits).expect("*1\r\n*1\r\n:1\r\n+OK\r\n", {nested(2), ok()});
  DecoderFixture(small_limits)
      .expect("*3\r\n*3\r\n+OK\r\n+OK\r\n+OK\r\n:1\r\n*3\r\n+OK\r\n+OK\r\n+OK\r\n+OK\r\n",
              {list({three, integer(1), three}), ok()});
  DecoderFixture(small_limits)
      .expect("+" + line + "\r\n+OK\r\n", {RespValue::make_simple(line), ok()});
  DecoderFixture(small_limits)
      .expect(":-9223372036854775808\r\n+OK\r\n", {integer(INT64_MIN), ok()});

  // A size above its limit is refused as soon as it is announced.
  for (const std::string& header : numbers_too_large('$', small_limits.max_bulk)) {
    DecoderFixture(small_limits).expect_refused("+OK\r\n" + header, {ok()});
    DecoderFixture(small_limits).expect_refused("*2\r\n:1\r\n" + header);
  }
  for (const std::string& header : numbers_too_large('*', small_limits.max_items)) {
    DecoderFixture(small_limits).expect_refused("+OK\r\n" + header, {ok()});
    DecoderFixture(small_limits).expect_refused("*2\r\n:1\r\n" + header);
  }

  // A line that is too long is refused, whether or not it has ended.
  for (const char type : {'+', '-', ':', '$', '*'}) {
    DecoderFixture(small_limits).expect_refused("+OK\r\n" + (type + std::string(44, '1')), {ok()});
  }
  DecoderFixture(small_limits).expect_refused("+" + std::string(44, 'x') + "\r\n");

  DecoderFixture in_pieces(small_limits);
  in_pieces.expect("+" + line, {});
  in_pieces.expect_refused("12345678");
  DecoderFixture(small_limits).expect_refused(repeated("*1\r\n", 4));
}

GRADED_TEST(Resp, NestingIsLimited, 1,
            "the decoder rejects arrays that are nested deeper than `max_depth`" + cite("1b.5")) {
  const RespLimits limits;
  DecoderFixture().expect(repeated("*1\r\n", limits.max_depth) + ":1\r\n",
                          {nested(limits.max_depth)});
  DecoderFixture().expect_refused("+OK\r\n" + repeated("*1\r\n", limits.max_depth + 2), {ok()});
  DecoderFixture().expect_refused("+OK\r\n" + repeated("*1\r\n", 200'000), {ok()});
}

/// We avoid sizes near the limit, because solutions can account for memory differently.
GRADED_TEST(Resp, ValueSizeIsLimited, 1,
            "the decoder rejects a value that needs more than `max_value` bytes in total" +
                cite("1b.5")) {
  const RespLimits limits = {.max_value = 4096};
  const std::string item = encode_bulk(std::string(100, 'x'));
  const std::string pair = "*2\r\n" + item + item;
  const RespValue value = list({bulk(std::string(100, 'x')), bulk(std::string(100, 'x'))});

  DecoderFixture(limits).expect(repeated(pair, 100), std::vector<RespValue>(100, value));
  DecoderFixture(limits).expect_refused("*1000\r\n" + repeated(item, 50));
  DecoderFixture(limits).expect_refused("*2\r\n*500\r\n" + repeated(item, 50));

  // The limit has to catch both a few long strings and many small values.
  DecoderFixture(limits).expect(encode_bulk(drawn(std::string(1500, 'x'))) + pair,
                                {bulk(drawn(std::string(1500, 'x'))), value});
  const std::string half = encode_bulk(std::string(3000, 'x'));
  DecoderFixture(limits).expect_refused("*2\r\n" + half + half);
  DecoderFixture(limits).expect_refused(encode_bulk(std::string(6000, 'x')));
  DecoderFixture(limits).expect_refused("*2\r\n" +
                                        repeated('+' + std::string(3000, 'x') + "\r\n", 2));

  DecoderFixture in_pieces(limits);
  in_pieces.expect("*9\r\n", {});
  for (int i = 0; i < 7; ++i) in_pieces.feed(encode_bulk(std::string(1000, 'x')));
  EXPECT_TRUE(in_pieces.in_error()) << "expected an error: max_value is 4096, but 7000 bytes of "
                                       "one array have arrived in 7 pieces"
                                    << cite("1b.5");

  DecoderFixture(limits).expect_refused("*2\r\n*1\r\n" + half + half);
  DecoderFixture(limits).expect_refused("*1000\r\n" + repeated(":1\r\n", 1000));
  DecoderFixture(limits).expect_refused("*2\r\n*500\r\n" + repeated("$-1\r\n", 500) + "*500\r\n" +
                                        repeated("*0\r\n", 500));
}

GRADED_TEST(
    Resp, ALengthAloneTakesNoMemory, 1,
    "the decoder allocates memory for bytes that have arrived, not for an announced length" +
        cite("1b.5")) {
  const std::size_t items = RespLimits().max_items;
  DecoderFixture().expect(encode_command({"GET", drawn("key")}),
                          {list({bulk("GET"), bulk(drawn("key"))})});

  // The largest allocations that the lesson allows for 1b.5.
  constexpr std::size_t if_within_limits = mebibyte;
  constexpr std::size_t if_beyond_limits = 64 * kibibyte;

  const std::size_t bulk_size = RespLimits().max_bulk;
  expect_bounded_allocation(fmt::format("${}\r\nx", bulk_size), if_within_limits);
  expect_bounded_allocation(fmt::format("*2\r\n$3\r\nGET\r\n${}\r\nx", bulk_size),
                            if_within_limits);
  expect_bounded_allocation("*2147483647\r\n", if_beyond_limits);
  expect_bounded_allocation("$2147483647\r\n", if_beyond_limits);
  expect_bounded_allocation("*1\r\n$9223372036854775807\r\n", if_beyond_limits);
  expect_bounded_allocation(fmt::format("*{}\r\n$1\r\nx\r\n", items), if_within_limits);
  expect_bounded_allocation(repeated(fmt::format("*{}\r\n", items), RespLimits().max_depth),
                            if_within_limits);

  // These bytes really do arrive, and a growing buffer may need a multiple of their size.
  expect_bounded_allocation("+" + std::string(mebibyte, 'x'), 4 * mebibyte);
}

GRADED_TEST(Resp, DecodedValuesAreFreed, 1,
            "the decoder frees the bytes of values that it has returned" + cite("1b.5")) {
  const std::string value = encode_bulk(std::string(8000, 'x'));
  const std::string stream = repeated(value, 2000);

  DecoderFixture decoder;
  const AllocationWatch watch;
  std::size_t values = 0;
  for (std::size_t begin = 0; begin < stream.size(); begin += 9000) {
    values += decoder.feed(std::string_view(stream).substr(begin, 9000)).size();
  }

  EXPECT_EQ(values, 2000U)
      << "the decoder must return all 2000 values of 8000 bytes when fed in pieces of 9000 bytes"
      << cite("1b.5");
  EXPECT_LE(watch.largest(), mebibyte)
      << "the decoder was fed 16 MB in pieces of 9000 bytes and requested " << watch.largest()
      << " bytes at once: does it keep values that it has returned?" << cite("1b.5");
}

}  // namespace
}  // namespace octet::grading
