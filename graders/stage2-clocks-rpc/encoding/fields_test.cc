// Tests for part 2b, a codec that supports schema evolution. This file covers valid messages,
// whereas fields_hostile_test.cc covers malicious and corrupted ones.

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <functional>
#include <stdexcept>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage2-clocks-rpc/encoding/field_codec.h"
#include "graders/stage2-clocks-rpc/sizes.h"
#include "runtime/codec/json.h"
#include "stage2-clocks-rpc/api/orders.h"
#include "testing/random.h"

namespace octet::grading {
namespace {

using fields::decode;
using fields::encode;
using fields::Kind;
using fields::max_tag;
using fields::Tag;

using namespace std::string_literals;

/// Checks that the solution can both decode `bytes` as `fields` and skip over them.
void expect_round_trip(const Fields& fields, const std::string& bytes) {
  const ReadResult back = read_fields(bytes, fields);
  if (back.fields != fields) {
    fail(fmt::format("{}\nmust be read as {}\n   but it became {}", hex(bytes), text(fields),
                     text(back.fields)) +
         cite("2b.1"));
  }
  if (back.well_formed && read_fields(bytes, {}).well_formed) return;
  fail(hex(bytes) + " is well-formed, but finish() returns false" + cite("2b.1"));
}

/// Checks that the solution encodes `fields` as `bytes` and reads them back.
void expect_encoding(const Fields& fields, const std::string& bytes) {
  const std::string got = write_fields(fields);
  if (got != bytes) {
    fail(fmt::format("{}\nmust be written as {}\n      but it became {}", text(fields), hex(bytes),
                     hex(got)) +
         cite("2b.1"));
  }
  expect_round_trip(fields, bytes);
}

void expect_signed(std::int64_t value, const std::string& bytes) {
  Writer writer;
  writer.signed_number(1, value);
  EXPECT_EQ(hex(writer.finish()), bytes)
      << "the writer must produce these bytes for the signed number " << value << cite("2b.1");

  const std::string read = from_hex(bytes);
  Reader reader(read);
  EXPECT_EQ(reader.signed_number(1), value)
      << "the reader must decode " << bytes << " as " << value << cite("2b.1");
  EXPECT_TRUE(reader.finish()) << bytes << " must be well-formed" << cite("2b.1");
}

GRADED_TEST(Fields, WireFormat, 2,
            "every kind of field is written as the format defines it, byte for byte" +
                cite("2b.1")) {
  expect_encoding({}, from_hex("00"));
  for (const auto& [field, bytes] : sample_fields()) expect_encoding({field}, bytes + '\0');

  Random random(seed(), "messages");
  for (int i = 0; i < 100; ++i) {
    const std::vector<EncodedField> samples = random_samples(random);
    expect_encoding(fields_of(samples), bytes_of(samples) + '\0');
  }

  expect_signed(0, "04 00 00");
  expect_signed(-1, "04 01 00");
  expect_signed(1, "04 02 00");
  expect_signed(-64, "04 7F 00");
  expect_signed(64, "04 80 01 00");
  expect_signed(INT64_MAX, "04 FE FF FF FF FF FF FF FF FF 01 00");
  expect_signed(INT64_MIN, "04 FF FF FF FF FF FF FF FF FF 01 00");
}

GRADED_TEST(Fields, RoundTrip, 2,
            "the reader returns every value that was written" + cite("2b.1")) {
  Fields numbers;
  for (int bit = 0; bit < 64; ++bit) {
    const std::uint64_t power = std::uint64_t{1} << bit;
    const Tag tag = 100 * static_cast<Tag>(bit + 1);
    numbers.push_back({tag, Kind::number, {power - 1}});
    numbers.push_back({tag + 1, Kind::numbers, {power, 0, power + 1, ~power, mix(seed()) >> bit}});
    for (const std::int64_t value :
         {static_cast<std::int64_t>(power), -static_cast<std::int64_t>(power - 1)}) {
      Writer writer;
      writer.signed_number(tag, value);
      const std::string bytes = writer.finish();
      Reader reader(bytes);
      ASSERT_EQ(reader.signed_number(tag), value)
          << "the reader must return the number in " << hex(bytes) << cite("2b.1");
    }
  }
  expect_round_trip(numbers, write_fields(numbers));

  std::string every_byte;
  for (int byte = 0; byte < 256; ++byte) every_byte += static_cast<char>(byte);
  const Fields strings = {{1, Kind::bytes, {}, {"\0"s}},
                          {2, Kind::bytes, {}, {every_byte}},
                          {3, Kind::blocks, {}, {"", every_byte, "", std::string(300, '\0')}},
                          {4, Kind::blocks, {}, {}},
                          {5, Kind::bytes, {}, {std::string(70'000, 'x')}}};
  expect_round_trip(strings, write_fields(strings));

  const Fields lists = {{1, Kind::numbers, std::vector<std::uint64_t>(70'000, 7)},
                        {2, Kind::blocks, {}, std::vector<std::string>(over_a_thousand, "")}};
  expect_round_trip(lists, write_fields(lists));
}

GRADED_TEST(Fields, EmptyIsNotMissing, 1,
            "a field that is 0 or empty is present, and a field that was not written is missing" +
                cite("2b.1")) {
  Writer writer;
  writer.number(2, 0);
  writer.bytes(4, "");
  const std::string bytes = writer.finish();

  Reader reader(bytes);
  EXPECT_FALSE(reader.number(1).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_TRUE(reader.number(2).has_value()) << "a number that is 0 must be present" << cite("2b.1");
  EXPECT_FALSE(reader.bytes(3).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_TRUE(reader.bytes(4).has_value()) << "an empty string must be present" << cite("2b.1");
  EXPECT_FALSE(reader.blocks(5).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_FALSE(reader.numbers(6).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_FALSE(reader.signed_number(7).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_FALSE(reader.message(8).has_value())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_TRUE(reader.messages(9).empty())
      << "a field that was not written must be missing" << cite("2b.1");
  EXPECT_TRUE(reader.finish()) << "a missing field must not make a message malformed"
                               << cite("2b.1");
}

using Write = std::function<void(Writer&, Tag)>;

const std::vector<Write> every_write = {
    [](Writer& writer, Tag tag) { writer.number(tag, 1); },
    [](Writer& writer, Tag tag) { writer.signed_number(tag, 1); },
    [](Writer& writer, Tag tag) { writer.bytes(tag, "a"); },
    [](Writer& writer, Tag tag) { writer.numbers(tag, std::vector<std::uint64_t>{1}); },
    [](Writer& writer, Tag tag) { writer.blocks(tag, std::vector<std::string>{"a"}); }};

void expect_refused(Writer& writer, const Write& write, Tag tag, Tag last) {
  try {
    write(writer, tag);
  } catch (const std::invalid_argument&) {
    return;
  }
  fail(fmt::format("the writer must reject tag {} after tag {}, but it accepts it", tag, last) +
       cite("2b.4"));
}

GRADED_TEST(
    Fields, TheWriterKeepsTheOrder, 1,
    "the writer rejects a tag that is out of order or out of range, and writes nothing for it" +
        cite("2b.4")) {
  for (const Write& write : every_write) {
    for (const Write& first : every_write) {
      Writer writer;
      for (const Tag tag : {Tag{0}, max_tag + 1, UINT32_MAX}) expect_refused(writer, write, tag, 0);
      first(writer, 7);
      for (const Tag tag : {0U, 1U, 6U, 7U, UINT32_MAX}) expect_refused(writer, write, tag, 7);
      write(writer, 8);

      Writer without;
      first(without, 7);
      write(without, 8);
      EXPECT_EQ(hex(writer.finish()), hex(without.finish()))
          << "a rejected field must leave no bytes" << cite("2b.4");
    }
  }
}

/// Returns an order that favors boundary values and sometimes omits items and optional fields.
fields::v2::Order random_order(Random& random) {
  const auto pick = [&](const auto& among) { return among[random.below(among.size())]; };
  const std::array<std::uint64_t, 6> numbers = {0, 1, 127, 128, random.next(), UINT64_MAX};
  const std::array<std::int64_t, 7> amounts = {0, -1, 1, -64, 64, INT64_MIN, INT64_MAX};
  const std::array<std::string, 5> texts = {"", "tea", "\0\0\0"s, "\xff\x80",
                                            std::string(130, 'x')};

  fields::v2::Order order;
  order.id = pick(numbers);
  if (random.below(2) == 0) order.note = pick(texts);
  order.customer = pick(texts);
  for (std::uint64_t i = random.below(3); i > 0; --i) order.coupons.push_back(pick(numbers));
  order.balance_cents = pick(amounts);
  for (std::uint64_t i = random.below(3); i > 0; --i) {
    order.items.push_back({pick(texts), pick(numbers), pick(amounts)});
  }
  if (random.below(2) == 0) order.due_day = pick(numbers);
  for (std::uint64_t i = random.below(3); i > 0; --i) order.labels.push_back(pick(texts));
  return order;
}

/// These compute what one version should read from an order that the other wrote.
fields::v1::Order as_v1(const fields::v2::Order& order) {
  fields::v1::Order older{order.id, order.customer, order.balance_cents, {}};
  for (const auto& item : order.items) older.items.push_back({item.name, item.count});
  return older;
}

fields::v2::Order as_v2(const fields::v1::Order& order) {
  fields::v2::Order newer;
  newer.id = order.id;
  newer.customer = order.customer;
  newer.balance_cents = order.balance_cents;
  for (const auto& item : order.items) newer.items.push_back({item.name, item.count, 0});
  return newer;
}

template <class From, class To>
void expect_read_as(const From& from, const To& expected, const char* versions) {
  const std::string bytes = encode<Writer>(from);
  Reader reader(bytes);
  To got;
  ASSERT_TRUE(decode(reader, got)) << "the reader rejects the order " << hex(bytes) << cite("2b.6");
  if (got == expected) return;
  fail(fmt::format("{}\nexpected {}\n     got {}", versions, codec::to_json(expected),
                   codec::to_json(got)) +
       cite("2b.6"));
}

/// Inserts an unknown field at each position among known ones and checks that the reader skips it.
void expect_skipped(const Field& unknown) {
  const Fields known = {{10, Kind::number, {1}},
                        {20, Kind::bytes, {}, {"b"}},
                        {30, Kind::numbers, {3}},
                        {40, Kind::blocks, {}, {"d"}}};

  for (std::size_t place = 0; place <= known.size(); ++place) {
    Fields all = known;
    all.insert(all.begin() + static_cast<std::ptrdiff_t>(place), unknown);
    all[place].tag = static_cast<Tag>(10 * place + 5);
    const std::string bytes = write_fields(all);
    const ReadResult back = read_fields(bytes, known);
    if (back.well_formed && back.fields == known) continue;
    fail(fmt::format("{}\nthe reader must return {} and skip {}, but it returns {}{}", hex(bytes),
                     text(known), text(all[place]), text(back.fields),
                     back.well_formed ? "" : ", malformed") +
         cite("2b.6"));
  }
}

GRADED_TEST(Fields, SchemaEvolution, 5,
            "version 1 skips the new fields of version 2, and version 2 works without them" +
                cite("2b.6")) {
  log_step("the reader skips a field of every kind, at every place");
  for (const Field& unknown : Fields{{0, Kind::number, {0}},
                                     {0, Kind::number, {UINT64_MAX}},
                                     {0, Kind::bytes, {}, {""}},
                                     {0, Kind::bytes, {}, {"00"}},
                                     {0, Kind::numbers},
                                     {0, Kind::numbers, {0, 300, UINT64_MAX}},
                                     {0, Kind::blocks},
                                     {0, Kind::blocks, {}, {"", "\0\0"s, std::string(200, 'x')}}}) {
    expect_skipped(unknown);
  }

  log_step("random orders travel between versions 1 and 2");
  Random random(seed(), "orders");
  for (int i = 0; i < 250; ++i) {
    const fields::v2::Order order = random_order(random);
    const fields::v1::Order older = as_v1(order);
    expect_read_as(order, order, "from version 2 to version 2");
    expect_read_as(order, older, "from version 2 to version 1");
    expect_read_as(older, older, "from version 1 to version 1");
    expect_read_as(older, as_v2(older), "from version 1 to version 2");
    ASSERT_EQ(encode<Writer>(order), encode<Writer>(order))
        << "equal orders must have equal bytes" << cite("2b.5");
  }
}

}  // namespace
}  // namespace octet::grading
