// Tests that no format rounds a number, or picks one of two readings of its input.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <sstream>

#include "checker/linearizability/check_history.h"
#include "checker/linearizability/formats/json_history.h"
#include "checker/transactions/isolation.h"
#include "checker/transactions/jepsen_history.h"

namespace octet::checker::exactness_test {

std::string verdict_on(const History& history) {
  const auto verdict = check_history(history, default_budget).verdict;
  return verdict == Linearizability::Verdict::yes ? "equal" : "different";
}

// Each of these writes one value and reads another, and returns the verdict or the error.

std::string in_json_lines(std::string_view written, std::string_view read) try {
  return verdict_on(read_history(fmt::format(R"({{"octet_history":1}}
{{"client":1,"call":0,"return":1,"op":"Write","arguments":{{"value":{}}},"outcome":"ok"}}
{{"client":2,"call":2,"return":3,"op":"Read","outcome":"ok","result":{{"value":{}}}}}
{{"operations":2}})",
                                             written, read)));
} catch (const ParseError& error) {
  return error.what();
}

std::string in_a_trace(std::string_view written, std::string_view read) try {
  std::istringstream text(fmt::format(R"({{"octet_trace":1}}
{{"at":0,"kind":"call","node":1,"id":1,"name":"Write","content":{{"value":{}}}}}
{{"at":1,"kind":"result","node":1,"id":1,"name":"ok"}}
{{"at":2,"kind":"call","node":2,"id":2,"name":"Read"}}
{{"at":3,"kind":"result","node":2,"id":2,"name":"ok","content":{{"value":{}}}}}
{{"events":4}})",
                                      written, read));
  return verdict_on(history_of(trace::read_json_lines(text)));
} catch (const ParseError& error) {
  return error.what();
}

std::string in_edn(std::string_view written, std::string_view read) try {
  return verdict_on(read_history(fmt::format(R"({{:process 1 :type :invoke :f :write :value {0}}}
{{:process 1 :type :ok :f :write :value {0}}}
{{:process 2 :type :invoke :f :read :value nil}}
{{:process 2 :type :ok :f :read :value {1}}})",
                                             written, read)));
} catch (const ParseError& error) {
  return error.what();
}

std::string in_transactions(std::string_view written, std::string_view read) try {
  const std::string text = fmt::format(
      "{{:type :ok :value [[:w :x {}]]}} {{:type :ok :value [[:r :x {}]]}}", written, read);
  const Isolation found =
      check_isolation(read_transactions(text), Level::serializable, default_search_budget);
  return found.verdict == Isolation::Verdict::yes ? "equal" : "different";
} catch (const ParseError& error) {
  return error.what();
}

TEST(Exactness, NumbersAreEqualOnlyIfTheirValuesAre) {
  for (const auto check : {in_json_lines, in_a_trace, in_edn, in_transactions}) {
    EXPECT_EQ(check("1799543000.123456789", "1799543000.123456701"), "different");
    EXPECT_EQ(check("9007199254740993.0", "9007199254740992"), "different");
    EXPECT_EQ(check("18446744073709551617", "18446744073709551616"), "different");
    EXPECT_EQ(check("-9223372036854775809", "-9223372036854775808"), "different");
    EXPECT_EQ(check("1.00000000000000000001", "1"), "different");
    EXPECT_EQ(check("1e-400", "0"), "different");

    EXPECT_EQ(check("1799543000.123456789", "1.7995430001234567890e9"), "equal");
    EXPECT_EQ(check("9007199254740993.0", "9007199254740993"), "equal");
    EXPECT_EQ(check("1e50", "1" + std::string(50, '0')), "equal");
    EXPECT_EQ(check("0.050", "5E-2"), "equal");
    EXPECT_EQ(check("-0.0", "0"), "equal");
  }
}

TEST(Exactness, EdnHasFurtherSpellings) {
  for (const auto check : {in_edn, in_transactions}) {
    EXPECT_EQ(check("1.50M", "1.5"), "equal");
    EXPECT_EQ(check("#uuid \"a\"", "#uuid \"a\""), "equal");
    EXPECT_EQ(check("010", "10"), "different");
    EXPECT_EQ(check(":1.0", ":1"), "different");

    EXPECT_NE(check(":7", "7"), "equal");
    EXPECT_NE(check(":true", "true"), "equal");
    EXPECT_NE(check("#meters 1", "#feet 1"), "equal");
    EXPECT_NE(check("#{1}", "#{2}"), "equal");
    EXPECT_NE(check(std::string(200, '7'), '"' + std::string(200, '7') + '"'), "equal");
  }
  EXPECT_EQ(in_edn(":null", ":null"), "equal");
  EXPECT_EQ(in_edn("1", ":null"), "different");
}

TEST(Exactness, ARepeatedKeyIsRefused) {
  EXPECT_EQ(in_json_lines("1", R"(2,"value":1)"), "line 3: the field \"value\" occurs twice");
  EXPECT_EQ(in_json_lines("1", R"(2},"outcom\u0065":"failed","error":{"a":1)"),
            "line 3: the field \"outcome\" occurs twice");
  EXPECT_EQ(in_a_trace("1", R"(2,"value":1)"), "event 3: the field \"value\" occurs twice");
  EXPECT_EQ(in_a_trace("1", R"(2},"name":"failed","state":{"a":1)"),
            "line 5 of the trace: the field \"name\" occurs twice");
  EXPECT_EQ(in_edn("1", "2 :type :fail"), "line 4: the entry has :type twice");
  EXPECT_EQ(in_edn("1", R"(2 "typ\u0065":"fail")"),
            "line 4: write the name of the field \"type\" without escapes");
}

TEST(Exactness, OnlyAnIncompleteLineSuggestsATruncatedFile) {
  for (const auto check : {in_json_lines, in_a_trace}) {
    for (const char* const invalid : {"NaN", "1,"}) {
      EXPECT_PRED_FORMAT2(testing::IsSubstring, ": invalid JSON at column ", check("1", invalid));
    }
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "was the file cut off?", check("1", "\"a"));
  }
}

}  // namespace octet::checker::exactness_test
