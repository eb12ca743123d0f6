#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/kv/store_fixture.h"

/// Tests of key expiry (1b.9).
namespace octet::grading {
namespace {

using namespace std::chrono_literals;

// The special replies of TTL and PTTL.
constexpr std::int64_t ttl_without_expiry = -1;
constexpr std::int64_t ttl_of_absent_key = -2;

/// Checks that commands consistently treat `key` as absent.
void expect_gone(StoreFixture& keys, const std::string& key) {
  keys.expect({"DBSIZE"}, integer(0));
  keys.expect({"GET", key}, null());
  keys.expect({"MGET", key, key}, list({null(), null()}));
  keys.expect({"EXISTS", key}, integer(0));
  keys.expect({"TTL", key}, integer(ttl_of_absent_key));
  keys.expect({"PTTL", key}, integer(ttl_of_absent_key));
  keys.expect({"EXPIRE", key, "10"}, integer(0));
  keys.expect({"PEXPIRE", key, "10"}, integer(0));
  keys.expect({"SET", key, "v", "XX"}, null());
  keys.expect({"DEL", key}, integer(0));
}

GRADED_TEST(Commands, KeysExpireAtTheInstant, 2,
            "a key exists until exactly its expiry time" + cite("1b.9")) {
  for (const char* command : {"SET k v EX 2", "SET k v PX 2000", "EXPIRE k 2", "PEXPIRE k 2000"}) {
    for (const std::chrono::milliseconds wait : {2000ms, 2001ms, 3600000ms}) {
      StoreFixture keys;
      keys.advance(700us);  // start between two whole milliseconds
      keys.expect("SET k v", ok());
      keys.run(command);
      keys.expect("PTTL k", integer(2000));

      keys.advance(1999ms);
      keys.expect("GET k", bulk("v"));
      keys.expect("EXISTS k", integer(1));
      keys.expect("PTTL k", integer(1));

      keys.advance(999us);
      keys.expect("DBSIZE", integer(1));
      keys.advance(wait - 1999ms - 999us);
      expect_gone(keys, "k");
    }
  }
}

/// Runs each command as the first one after key "k" expires. `others` is the number of extra keys
/// that expire earlier, so that incremental cleanup might not have reached "k" yet.
void expect_each_command_to_notice_expiry(int others) {
  const auto first_after_expiry = [others](const Words& command, const RespValue& reply) {
    StoreFixture keys;
    for (int i = 0; i < others; ++i) keys.expect({"SET", std::to_string(i), "v", "PX", "9"}, ok());
    keys.expect("SET k 41 PX 500", ok());
    keys.advance(500ms);
    keys.expect(command, reply);
    return keys;
  };

  for (const char* command : {"EXISTS k k", "DBSIZE", "DEL k", "EXPIRE k 10", "EXPIRE k 0",
                              "PEXPIRE k 10", "EXPIRE k -1"}) {
    first_after_expiry(command, integer(0));
  }

  first_after_expiry("GET k", null());
  first_after_expiry("MGET k", list({null()}));
  first_after_expiry("TTL k", integer(ttl_of_absent_key));
  first_after_expiry("PTTL k", integer(ttl_of_absent_key));
  first_after_expiry("SET k v XX", null()).expect("EXISTS k", integer(0));

  struct Creation {
    const char* command;
    RespValue reply;
    const char* value;  // of the key afterward
  };
  const std::vector<Creation> creating = {
      {"INCR k", integer(1), "1"},     {"DECR k", integer(-1), "-1"},
      {"INCRBY k 5", integer(5), "5"}, {"APPEND k x", integer(1), "x"},
      {"SET k v NX", ok(), "v"},       {"SET k v", ok(), "v"},
      {"MSET k v", ok(), "v"}};
  for (const auto& [command, reply, value] : creating) {
    StoreFixture keys = first_after_expiry(command, reply);
    keys.expect("TTL k", integer(ttl_without_expiry));
    keys.expect("DBSIZE", integer(1));
    keys.advance(1h);
    keys.expect("GET k", bulk(value));
  }
}

GRADED_TEST(Commands, EveryCommandNoticesExpiry, 2,
            "every command treats an expired key as absent, even if it is the first to touch it" +
                cite("1b.9")) {
  for (const int others : {0, 100}) expect_each_command_to_notice_expiry(others);
}

/// No command touches the expired keys before DBSIZE, which rules out relying on lazy deletion
/// alone.
GRADED_TEST(Commands, ManyKeysExpireAtOnce, 1,
            "DBSIZE counts no expired keys, even if thousands expire at once" + cite("1b.9")) {
  StoreFixture keys;
  for (int i = 0; i < 4400; ++i) {  // few enough to allow a linear scan per command
    const char* seconds = i % 40 == 0 ? "3" : i % 40 == 1 ? "2" : "1";
    keys.expect({"SET", std::to_string(i), "v", "EX", seconds}, ok());
  }

  // Of the 4,400 keys, 110 last for two seconds and another 110 for three.
  for (const int left : {220, 110, 0}) {
    keys.advance(1s);
    keys.expect("DBSIZE", integer(left));
  }
}

GRADED_TEST(Commands, SetClearsAnExpiry, 1,
            "SET and MSET discard the previous expiry time" + cite("1b.9")) {
  for (const char* command : {"SET k 5", "MSET x 1 k 5", "SET k 5 XX", "SET k 5 EX 100"}) {
    StoreFixture keys;
    keys.expect("SET k 4 EX 1", ok());
    keys.expect(command, ok());
    keys.advance(1500ms);
    keys.expect("GET k", bulk("5"));
  }
}

GRADED_TEST(Commands, UpdatesKeepAnExpiry, 1,
            "INCR, DECR, INCRBY and APPEND preserve the expiry time" + cite("1b.9")) {
  for (const char* command : {"INCR k", "DECR k", "INCRBY k 5", "APPEND k 0"}) {
    StoreFixture keys;
    keys.expect("SET k 4 EX 1", ok());
    keys.run(command);
    keys.expect("PTTL k", integer(1000));
    keys.advance(1s);
    keys.expect("GET k", null());
  }
}

GRADED_TEST(Commands, AnExpiryEndsWithItsKey, 1,
            "a key that is deleted or replaced does not pass its expiry time on to the new one" +
                cite("1b.9")) {
  for (const char* command : {"DEL k", "FLUSHALL", "EXPIRE k 0", "PEXPIRE k -5"}) {
    StoreFixture keys;
    keys.expect("SET k v EX 10", ok());
    keys.run(command);
    keys.expect("EXISTS k", integer(0));
    keys.expect("APPEND k w", integer(1));
    keys.expect("TTL k", integer(ttl_without_expiry));
    keys.advance(10s);
    keys.expect("DBSIZE", integer(1));
    keys.expect("GET k", bulk("w"));
  }

  StoreFixture keys;
  keys.expect("SET a 1 EX 1", ok());
  keys.expect("SET b 2 EX 2", ok());
  keys.expect({"SET", "c", drawn("3")}, ok());
  keys.expect("DBSIZE", integer(3));

  keys.advance(1s);
  keys.expect("DBSIZE", integer(2));
  keys.expect("SET b 4 EX 5", ok());
  keys.advance(1s);
  keys.expect("MGET a b c", list({null(), bulk("4"), bulk(drawn("3"))}));
  keys.expect("DBSIZE", integer(2));
}

GRADED_TEST(Commands, ExpireReplacesAnExpiry, 1,
            "EXPIRE replaces the expiry time, and deletes the key if that time has already come" +
                cite("1b.9")) {
  StoreFixture keys;

  keys.expect("EXPIRE absent 10", integer(0));
  keys.expect({"SET", "k", drawn("v")}, ok());
  keys.expect("EXPIRE k 100", integer(1));
  keys.expect("EXPIRE k 2", integer(1));
  keys.expect("TTL k", integer(2));
  keys.expect("PEXPIRE k 50000", integer(1));
  keys.advance(49999ms);
  keys.expect("DBSIZE", integer(1));
  keys.expect("GET k", bulk(drawn("v")));

  for (const char* command : {"EXPIRE k 1000000000", "PEXPIRE k 1000000000000",
                              "SET k v EX 1000000000", "SET k v PX 1000000000000"}) {
    keys.expect("SET k v", ok());
    keys.run(command);
    keys.expect("TTL k", integer(1000000000));
    keys.expect("PTTL k", integer(1000000000000));
  }

  for (const char* command : {"EXPIRE k 0", "EXPIRE k -1", "EXPIRE k -1000000000", "PEXPIRE k 0",
                              "PEXPIRE k -1000000000000"}) {
    keys.expect("SET k v", ok());
    keys.expect(command, integer(1));
    keys.expect("DBSIZE", integer(0));
    keys.expect("GET k", null());
    keys.expect("TTL k", integer(ttl_of_absent_key));
  }
}

GRADED_TEST(
    Commands, TtlRoundsToTheNearestSecond, 1,
    "TTL rounds the remaining time to the nearest second, and PTTL to the nearest millisecond" +
        cite("1b.9")) {
  StoreFixture keys;
  keys.expect({"SET", "k", drawn("v"), "PX", "2500"}, ok());
  keys.expect("TTL k", integer(3));

  keys.advance(1ms);
  keys.expect("TTL k", integer(2));
  keys.expect("PTTL k", integer(2499));
  keys.advance(999ms);
  keys.expect("TTL k", integer(2));
  keys.expect("PTTL k", integer(1500));

  keys.advance(1001ms);
  keys.expect("TTL k", integer(0));
  keys.expect("PTTL k", integer(499));

  keys.advance(500us);
  keys.expect("PTTL k", integer(499));
  keys.advance(1us);
  keys.expect("PTTL k", integer(498));
  keys.expect("GET k", bulk(drawn("v")));
}

/// If an expiry time overflows the clock, the server can reject or honor it but must not shorten
/// it.
void expect_refused_or_honored(const std::string& command, const std::string& time) {
  StoreFixture keys;
  keys.expect({"SET", "k", drawn("old")}, ok());
  const Words words = command == "SET EX"   ? Words{"SET", "k", drawn("new"), "EX", time}
                      : command == "SET PX" ? Words{"SET", "k", drawn("new"), "PX", time}
                                            : Words{command, "k", time};

  const RespValue reply = keys.run(words);
  if (!is_error(reply) && reply != ok() && reply != integer(1)) {
    fail("expected success or an error that starts with ERR; " + shown(words) + " replies " +
         shown(reply) + cite("1b.9"));
  }

  const bool replaced = reply == ok();
  const RespValue left = keys.run("TTL k");
  constexpr std::int64_t min_seconds = std::int64_t{1000} * 3600;  // any clock can hold this (1b.9)
  if (left != integer(ttl_without_expiry) && left.integer < min_seconds) {
    fail("expected a TTL of at least 1000 hours, or -1 for no expiry, but TTL k returned " +
         shown(left) + cite("1b.9"));
  }

  keys.advance(1000h);
  keys.expect("GET k", bulk(replaced ? drawn("new") : drawn("old")));
  if (is_error(reply)) keys.expect("TTL k", integer(ttl_without_expiry));
}

GRADED_TEST(Commands, HugeTimesDoNotWrapAround, 1,
            "a time that is too long for the clock is rejected or honored, but never shortened" +
                cite("1b.9")) {
  // These times lie near the points where a conversion to a finer unit overflows 64 bits.
  for (const char* command : {"EXPIRE", "PEXPIRE", "SET EX", "SET PX"}) {
    for (const char* time : {"10000000000", "9223372037", "18446744074", "9223372036854",
                             "9223372036855", "18446744073710", "9223372036854775",
                             "9223372036854776", "18446744073709552", "9223372036854775807"}) {
      expect_refused_or_honored(command, time);
    }
  }

  for (const char* command : {"EXPIRE", "PEXPIRE"}) {
    for (const char* time : {"-10000000000", "-9223372036855", "-9223372036854776",
                             "-18446744073709552", "-9223372036854775808"}) {
      StoreFixture keys;
      keys.expect("SET k v", ok());
      const RespValue reply = keys.run({command, "k", time});
      keys.expect("EXISTS k", integer(is_error(reply) ? 1 : 0));
      keys.expect("TTL k", integer(is_error(reply) ? ttl_without_expiry : ttl_of_absent_key));
    }

    StoreFixture keys;
    keys.expect("SET k v", ok());
    keys.expect_error({command, "k", "9223372036854775808"});
    keys.expect_error({command, "k", "99999999999999999999"});
    keys.expect("TTL k", integer(ttl_without_expiry));
  }
}

}  // namespace
}  // namespace octet::grading
