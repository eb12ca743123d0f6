#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/store_fixture.h"

/// INCR, DECR and INCRBY (1b.6).
namespace octet::grading {
namespace {

using namespace std::string_literals;

const char* const max_integer = "9223372036854775807";
const char* const min_integer = "-9223372036854775808";

/// Strings that aren't the canonical form of a 64-bit integer.
std::vector<std::string> not_integers() {
  return {// Noncanonical spellings.
          " 1", "1 ", "+1", "01", "-0", "1.0", "1e3", "0x10", "00", "-01", "1\0"s, "1\n", "\t1",
          "1,000",
          // More than 64 bits.
          "9223372036854775808", "-9223372036854775809", "12345678901234567890",
          "-12345678901234567890", "18446744073709551616", "100000000000000000000000000000001",
          // Not numbers at all.
          "", "-", "--1", "abc", "1a", "a1", "\0"s, "nan"};
}

GRADED_TEST(Commands, IntegersHave64Bits, 1,
            "INCR, DECR and INCRBY cover all 64-bit integers and reject an overflow" +
                cite("1b.6")) {
  StoreFixture keys;

  keys.expect({"SET", "k", "9223372036854775806"}, ok());
  keys.expect("INCR k", integer(INT64_MAX));
  keys.expect_error("INCR k");
  keys.expect_error("INCRBY k 1");
  keys.expect_error({"INCRBY", "k", max_integer});
  keys.expect("GET k", bulk(max_integer));

  keys.expect({"INCRBY", "k", min_integer}, integer(-1));
  keys.expect_error({"INCRBY", "k", min_integer});
  keys.expect("GET k", bulk("-1"));
  keys.expect({"INCRBY", "k", "-9223372036854775807"}, integer(INT64_MIN));
  keys.expect("GET k", bulk(min_integer));

  keys.expect_error("DECR k");
  keys.expect_error("INCRBY k -1");
  keys.expect_error({"INCRBY", "k", min_integer});
  keys.expect("GET k", bulk(min_integer));

  keys.expect("INCRBY k 0", integer(INT64_MIN));
  keys.expect({"INCRBY", "k", max_integer}, integer(-1));
  keys.expect("INCR k", integer(0));
  keys.expect("GET k", bulk("0"));

  keys.expect({"INCRBY", "new", min_integer}, integer(INT64_MIN));
  keys.expect("INCRBY k 5000000000", integer(5000000000));
  keys.expect("DECR k", integer(4999999999));
}

GRADED_TEST(Commands, CountersAreStrings, 1,
            "a counter starts at 0 and is stored as an ordinary string" + cite("1b.6")) {
  StoreFixture keys;
  keys.expect("INCR a", integer(1));
  keys.expect("DECR b", integer(-1));
  keys.expect("INCRBY c -5", integer(-5));
  keys.expect("INCRBY d 0", integer(0));
  keys.expect("MGET a b c d", list({bulk("1"), bulk("-1"), bulk("-5"), bulk("0")}));

  keys.expect("APPEND a 0", integer(2));
  keys.expect("INCR a", integer(11));
  keys.expect("INCRBY a -12", integer(-1));
  keys.expect("INCR a", integer(0));

  keys.expect("APPEND a x", integer(2));
  keys.expect_error("INCR a");
  keys.expect("GET a", bulk("0x"));
}

GRADED_TEST(Commands, OnlyIntegersAreCounted, 1,
            "INCR, DECR and INCRBY reject anything but an integer and change nothing" +
                cite("1b.6")) {
  StoreFixture keys;
  for (const std::string& text : not_integers()) {
    keys.expect({"SET", "k", text}, ok());
    keys.expect_error("INCR k");
    keys.expect_error("DECR k");
    keys.expect_error("INCRBY k 1");
    keys.expect("GET k", bulk(text));

    keys.expect({"SET", "n", drawn("1")}, ok());
    keys.expect_error({"INCRBY", "n", text});
    keys.expect("GET n", bulk(drawn("1")));
    keys.expect_error({"INCRBY", "absent", text});
    keys.expect("EXISTS absent", integer(0));
  }
}

}  // namespace
}  // namespace octet::grading
