#include <fmt/format.h>

#include <new>
#include <string>
#include <utility>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/stage2-clocks-rpc/encoding/field_codec.h"
#include "runtime/codec/json.h"
#include "runtime/text/count_of.h"
#include "stage2-clocks-rpc/api/orders.h"
#include "testing/random.h"

/// Tests of the reader with malicious or corrupted input.
namespace octet::grading {
namespace {

using fields::decode;
using fields::encode;
using fields::Kind;
using fields::max_depth;

using namespace std::string_literals;

struct Malformed {
  const char* bytes;
  const char* why;
};

/// Malformed encodings that we splice in where a field with tag 8 would go.
constexpr Malformed malformed[] = {
    {"00", "since bytes follow its end marker"},
    {"80 00", "since its end marker is longer than necessary"},
    {"01 00", "since its tag is 0"},
    {"02 00", "since its tag is 0"},
    {"80 80 80 80 10 01", "since its tag is above max_tag"},
    {"A0 80 80 80 10 01", "since its tag is above max_tag, in the 33rd bit"},
    {"FC FF FF FF FF FF FF FF FF 01 01", "since its tag is above max_tag"},
    {"A0 00 07", "since its key is longer than necessary"},
    {"20 80 00", "since its number is longer than necessary"},
    {"20 AC 82 00", "since its number is longer than necessary"},
    {"20 80 80 80 80 80 80 80 80 80 00", "since its number is longer than necessary"},
    {"20 FF FF FF FF FF FF FF FF FF 02", "since its number has more than 64 bits"},
    {"20 FF FF FF FF FF FF FF FF FF 7F", "since its number has more than 64 bits"},
    {"20 80 80 80 80 80 80 80 80 80 80 01", "since its number has more than ten bytes"},
    {"20 81 80 80 80 80 80 80 80 80 80 80 80 00", "since its number has more than ten bytes"},
    {"21 7F 61", "since its declared length exceeds the remaining bytes"},
    {"21 81 00 61", "since its length is longer than necessary"},
    {"22 7F 01", "since its declared count exceeds the remaining bytes"},
    {"22 81 00 01", "since its count is longer than necessary"},
    {"22 02 01 81 00", "since a number in the list is longer than necessary"},
    {"23 81 00 01 61", "since its count is longer than necessary"},
    {"23 01 81 00 61", "since a length in the list is longer than necessary"},
};

/// Surrounds each malformed encoding with a random selection of valid fields.
void expect_malformed_anywhere(Random& random) {
  for (const auto& [bytes, why] : malformed) {
    std::vector<EncodedField> before = random_samples(random);
    const auto place = std::ranges::find_if(
        before, [](const EncodedField& sample) { return sample.field.tag > 8; });
    const std::vector<EncodedField> rest(place, before.end());
    before.erase(place, before.end());
    expect_malformed(bytes_of(before) + from_hex(bytes) + bytes_of(rest) + '\0', why,
                     fields_of(before),
                     {{8, Kind::number}, {8, Kind::bytes}, {8, Kind::numbers}, {8, Kind::blocks}});
  }
}

/// Sets one high bit in an otherwise valid key, count or length, to catch readers that truncate
/// integers.
void expect_every_bit_to_count() {
  for (int bit = 7; bit < 64; ++bit) {
    // Returns the varint of `low` with this bit set as well. Each byte holds seven bits.
    const auto with_bit = [bit](char low) {
      const std::string zeros(static_cast<std::size_t>(bit / 7 - 1), '\x80');
      return static_cast<char>(low | '\x80') + zeros + static_cast<char>(1 << bit % 7);
    };
    if (bit >= 32) expect_malformed(with_bit(4) + "\1\0"s, "since its tag is above max_tag");

    // These begin tag 1 as bytes, numbers and blocks, and the last one leads to a block's length.
    for (const std::string& begin : {"\5"s, "\6"s, "\7"s, "\7\1"s}) {
      expect_malformed(begin + with_bit(1) + "\0\0"s,
                       "since a declared length or count exceeds the remaining bytes", {},
                       {{1, static_cast<Kind>(begin[0] - 4)}});
    }
  }
}

GRADED_TEST(
    Fields, OnlyCanonicalEncodings, 3,
    "the reader accepts keys, numbers and lengths only in the form that a writer would produce" +
        cite("2b.5")) {
  Random random(seed(), "malformed fields");
  for (int i = 0; i < 50; ++i) expect_malformed_anywhere(random);
  expect_every_bit_to_count();
  expect_malformed(from_hex("80 80 80 80 10 01 00"), "since its tag is above max_tag");
  for (const char* end : {"01", "02", "03", "80 00"})
    expect_malformed(from_hex(end), "since its end marker is not the byte 00");
}

GRADED_TEST(Fields, TagsMustIncrease, 1,
            "a message is malformed if a tag is not greater than the previous one" + cite("2b.5")) {
  for (const EncodedField& first : sample_fields()) {
    for (const EncodedField& second : sample_fields()) {
      if (second.field.tag > first.field.tag) break;
      expect_malformed(first.bytes + second.bytes + '\0', "since its tags do not increase",
                       {first.field});
    }
  }
  expect_malformed(from_hex("04 01 05 00 00"), "since a tag occurs twice",
                   {{1, Kind::number, {1}}});
}

GRADED_TEST(Fields, AFieldOfTheWrongKind, 1,
            "a message is malformed if a field has a different kind than the caller asks for" +
                cite("2b.5")) {
  for (const auto& [field, bytes] : sample_fields()) {
    const ReadResult own = read_fields(bytes + '\0', {field});
    EXPECT_TRUE(own.well_formed && own.fields == Fields{field})
        << text(field) << " must be returned as well-formed when read as its own kind"
        << cite("2b.1");

    for (const Kind kind : {Kind::number, Kind::bytes, Kind::numbers, Kind::blocks}) {
      if (kind == field.kind) continue;
      const ReadResult got = read_fields(bytes + '\0', {{field.tag, kind}});
      if (!got.well_formed && got.fields.empty()) continue;
      fail(fmt::format("{} is malformed for a caller that asks for kind {}, but {}", text(field),
                       static_cast<int>(kind),
                       got.well_formed ? "finish() returns true" : "the reader returns it") +
           cite("2b.5"));
    }
  }
}

/// Reads the truncated message both from an exact-size buffer and with the missing bytes still
/// behind it in memory, where an overread would appear to succeed.
void expect_truncation_detected(const std::string& whole, std::size_t kept) {
  const std::string_view cut = std::string_view(whole).substr(0, kept);
  expect_malformed(cut,
                   fmt::format("since only {1} of its {0} bytes are left", whole.size(), kept));

  Reader reader(cut);
  fields::v2::Order order;
  if (decode(reader, order)) {
    fail(fmt::format("the order {} must be malformed with only {} left, but it is read as {}",
                     hex(whole), count_of(kept, "byte"), codec::to_json(order)) +
         cite("2b.2"));
  }
}

GRADED_TEST(Fields, EveryTruncationIsNoticed, 2,
            "a message that is truncated at any byte is malformed" + cite("2b.2")) {
  const fields::v2::Order order = {.id = 300,
                                   .note = "ring twice",
                                   .customer = "Ann",
                                   .coupons = {7, 1000},
                                   .balance_cents = -1250,
                                   .items = {{"tea", 2, -50}, {"milk", 1, 0}},
                                   .due_day = 20'000 + seed() % 10'000,
                                   .labels = {"gift", ""}};

  const std::string whole = encode<Writer>(order);
  log_step("the order " + hex(whole));
  Reader reader(whole);
  fields::v2::Order back;
  EXPECT_TRUE(decode(reader, back) && back == order)
      << "the complete order must be read as it was written" << cite("2b.1");
  for (std::size_t kept = 0; kept < whole.size(); ++kept) expect_truncation_detected(whole, kept);

  std::vector<EncodedField> before;
  for (const EncodedField& next : sample_fields()) {
    for (std::size_t kept = 0; kept < next.bytes.size(); ++kept) {
      expect_malformed(bytes_of(before) + next.bytes.substr(0, kept),
                       "since its end marker is missing", fields_of(before), {next.field});
    }
    before.push_back(next);
  }
  expect_malformed(bytes_of(before), "since its end marker is missing", fields_of(before));
}

/// Checks that the reader rejects `bytes` without making a large allocation.
void expect_bounded_allocation(const std::string& bytes, const Fields& wanted) {
  constexpr std::size_t max_allocation = 4096;  // ample for a message of a few bytes (2b.2)
  const AllocationWatch watch;
  ReadResult got;
  try {
    got = read_fields(bytes, wanted);
  } catch (const std::bad_alloc&) {
    fail(fmt::format("{} must cost little memory, but the reader asked for {} bytes", hex(bytes),
                     watch.largest()) +
         cite("2b.2"));
  }

  ASSERT_FALSE(got.well_formed)
      << hex(bytes)
      << " declares more data than it contains, but finish() returns true after reading "
      << text(wanted) << cite("2b.2");
  EXPECT_LE(watch.largest(), max_allocation)
      << "the reader asked for too much memory at once for " << hex(bytes) << cite("2b.2");
}

GRADED_TEST(
    Fields, CountsAndLengthsAreNotTrusted, 2,
    "an impossible count or length makes a message malformed without allocating memory for it" +
        cite("2b.2")) {
  log_step("the announced count is right");
  for (const auto& [kind, bytes] : {std::pair(Kind::bytes, "0D 04 01 00 01 00 00"),
                                    {Kind::numbers, "0E 04 01 00 01 00 00"},
                                    {Kind::blocks, "0F 02 01 00 01 00 00"}}) {
    EXPECT_TRUE(read_fields(from_hex(bytes), {{3, kind}}).well_formed)
        << bytes << " contains exactly as much data as it declares, so it must be well-formed"
        << cite("2b.2");
  }

  // These varints encode counts from 5 to 2^64 - 1, some of which become small if truncated to 32
  // bits.
  for (const char* count :
       {"05", "A0 8D 06", "FF FF FF FF 07", "FF FF FF FF 0F", "80 80 80 80 10", "82 80 80 80 10",
        "81 80 80 80 80 80 80 80 20", "FF FF FF FF FF FF FF FF 7F", "FB FF FF FF FF FF FF FF FF 01",
        "FE FF FF FF FF FF FF FF FF 01", "FF FF FF FF FF FF FF FF FF 01"}) {
    log_step(fmt::format(
        "the declared count or length is the varint {}, but at most four bytes follow", count));
    for (const auto& [kind, begin] :
         {std::pair(Kind::bytes, "0D"), {Kind::numbers, "0E"}, {Kind::blocks, "0F"}}) {
      const std::string bytes = from_hex(fmt::format("{} {} 01 00 01 00", begin, count));
      expect_bounded_allocation(bytes, {});
      expect_bounded_allocation(bytes, {{3, kind}});
    }

    // If a reader treats 2^64 - 1 as -1, it will step back one byte and find a valid length of 1.
    for (const char* rest : {"01 00 01 00", "61 00"}) {
      const std::string inside = from_hex(fmt::format("0F 02 {} {}", count, rest));
      expect_bounded_allocation(inside, {});
      expect_bounded_allocation(inside, {{3, Kind::blocks}});
    }
  }
}

/// Wraps `message` in `depth` levels, each using a bytes field or a one-element blocks field.
std::string nested(int depth, Kind kind, std::string message = write_fields({})) {
  for (int i = 0; i < depth; ++i) message = write_fields({{1, kind, {}, {message}}});
  return message;
}

std::optional<Reader> inner_of(Reader& reader, Kind kind) {
  if (kind == Kind::bytes) return reader.message(1);
  std::vector<Reader> readers = reader.messages(1);
  return readers.empty() ? std::nullopt : std::optional(std::move(readers[0]));
}

/// Opens `steps` nested messages and returns the reader of the innermost one.
Reader descend(const std::string& bytes, Kind kind, int steps) {
  Reader reader(bytes);
  for (int step = 1; step <= steps; ++step) {
    auto inner = inner_of(reader, kind);
    if (!inner)
      fail(fmt::format(
               "messages may be nested {} deep, but the reader did not open the one at depth {}",
               max_depth, step) +
           cite("2b.3"));
    EXPECT_TRUE(reader.finish()) << "the message inside " << step - 1
                                 << " others is well-formed, but finish() returns false"
                                 << cite("2b.3");
    reader = std::move(*inner);
  }
  return reader;
}

void expect_limit_of_depth(Kind kind) {
  log_step(fmt::format("nested messages {}", kind == Kind::bytes ? "as bytes" : "in lists"));
  const std::string deepest = nested(max_depth, kind);
  EXPECT_TRUE(descend(deepest, kind, max_depth).finish())
      << "finish() must accept a message nested exactly max_depth deep" << cite("2b.3");

  for (const int depth : {max_depth + 1, 1000}) {
    const std::string too_deep = nested(depth, kind);
    Reader last = descend(too_deep, kind, max_depth);
    EXPECT_FALSE(inner_of(last, kind).has_value())
        << "a reader must not open a message nested deeper than " << max_depth << cite("2b.3");
    EXPECT_FALSE(last.finish()) << "a message is malformed when one inside it is too deep"
                                << cite("2b.3");
  }
}

void expect_no_message_in_another_kind(int depth, Kind asked) {
  for (const char* field :
       {"04 00 00", "06 00 00", asked == Kind::bytes ? "07 00 00" : "05 00 00"}) {
    const std::string bytes = nested(depth, Kind::bytes, from_hex(field));
    Reader reader = descend(bytes, Kind::bytes, depth);
    if (!inner_of(reader, asked) && !reader.finish()) continue;
    fail(fmt::format("the field in {} (at depth {}) is not of the requested kind {}, so the "
                     "message is malformed, but the reader accepts it",
                     field, depth, static_cast<int>(asked)) +
         cite("2b.5"));
  }
}

GRADED_TEST(Fields, NestingHasALimit, 1,
            "messages may be nested up to max_depth, and no deeper" + cite("2b.3")) {
  expect_limit_of_depth(Kind::bytes);
  expect_limit_of_depth(Kind::blocks);
}

GRADED_TEST(Fields, SiblingsAddNoDepth, 1,
            "sibling messages do not count toward max_depth" + cite("2b.3")) {
  const std::size_t listed = 50 + seed() % 200;
  log_step(fmt::format("{} messages are in one list, and 50 more in separate fields", listed));
  const std::string inner = nested(1, Kind::bytes);
  Fields all = {{1, Kind::blocks, {}, std::vector<std::string>(listed, inner)}};
  for (fields::Tag tag = 2; tag <= 51; ++tag) all.push_back({tag, Kind::bytes, {}, {inner}});
  const std::string bytes = write_fields(all);

  Reader reader(bytes);
  int opened = 0;
  for (Reader& each : reader.messages(1)) opened += each.message(1) ? 1 : 0;
  for (fields::Tag tag = 2; tag <= 51; ++tag) opened += reader.message(tag) ? 1 : 0;
  EXPECT_EQ(opened, static_cast<int>(listed) + 50)
      << "the reader must open all of these messages, since none is nested more than 2 deep"
      << cite("2b.3");
}

GRADED_TEST(Fields, AnEmptyListAddsNoDepth, 1,
            "an empty list or a missing field is allowed even at max_depth" + cite("2b.3")) {
  const std::string deepest = nested(max_depth, Kind::bytes, write_fields({{1, Kind::blocks}}));
  Reader innermost = descend(deepest, Kind::bytes, max_depth);
  EXPECT_TRUE(innermost.messages(1).empty())
      << "messages() must return no readers for an empty list" << cite("2b.1");
  EXPECT_FALSE(innermost.message(2).has_value())
      << "message() must return nullopt for a missing field" << cite("2b.1");
  EXPECT_TRUE(innermost.messages(3).empty())
      << "messages() must return no readers for a missing field" << cite("2b.1");
  EXPECT_TRUE(innermost.finish()) << "an empty list in the innermost message must be well-formed"
                                  << cite("2b.3");
}

GRADED_TEST(Fields, AnInnerMessageOfTheWrongKind, 1,
            "message() and messages() reject a field of another kind, at any depth" +
                cite("2b.5")) {
  for (const int depth : {0, max_depth}) {
    for (const Kind kind : {Kind::bytes, Kind::blocks})
      expect_no_message_in_another_kind(depth, kind);
  }
}

}  // namespace
}  // namespace octet::grading
