// A history gets a verdict only if we have understood everything in it that could matter.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "checker/linearizability/check_history.h"
#include "checker/linearizability/explain/report.h"
#include "checker/transactions/jepsen_history.h"

namespace octet::checker {
namespace {

/// Returns "yes", the sentence that describes the violation, or the parse error.
std::string verdict_on(const std::string& text) try {
  const History history = read_history(text);
  const CheckedHistory checked = check_history(history);
  if (checked.verdict == Linearizability::Verdict::yes) return "yes";

  const Violation violation = first_violation(history.objects.at(checked.object), checked.found);
  return sentence_of(violation, history, checked.object);
} catch (const ParseError& problem) {
  return problem.what();
}

std::string problem_with_transactions(const std::string& text) try {
  read_transactions(text);
  return "none";
} catch (const ParseError& problem) {
  return problem.what();
}

/// Returns the call and the return of an operation of process 1, as lines of history.txt.
std::string done(const char* function, const char* argument, const char* result) {
  return fmt::format("1\t:invoke\t:{0}\t{1}\n1\t:ok\t:{0}\t{2}\n", function, argument, result);
}

/// Wraps a Put of "a" to key x, and then `line`, in a JSON history.
std::string after_a_put(const std::string& line) {
  return R"({"octet_history":1}
{"client":1,"call":1,"return":2,"op":"Put","arguments":{"key":"x","value":"a"},"outcome":"ok"}
{"client":2,"call":3,"outcome":"ok",)" +
         line + "}\n{\"operations\":2}\n";
}

/// Wraps a call of Get, and then `event`, in a trace.
std::string after_a_call(const std::string& event) {
  return R"({"octet_trace":1}
{"at":0,"kind":"call","node":1,"id":1,"name":"Get","content":{"key":"x"}}
{"at":5,)" +
         event + "}\n{\"events\":2}\n";
}

testing::AssertionResult begins(const std::string& text, const std::string& beginning) {
  return testing::AssertionResult(text.starts_with(beginning)) << text;
}

TEST(Nil, IsNotAnEmptyString) {
  const char* const empty = "\"\"";
  EXPECT_EQ(verdict_on(done("write", empty, empty) + done("read", "nil", empty)), "yes");
  EXPECT_TRUE(begins(verdict_on(done("write", empty, empty) + done("read", "nil", "nil")),
                     "read of the register returned nil, which nothing explains"));
  EXPECT_TRUE(begins(verdict_on(done("read", "nil", empty)), "read of the register returned \"\""));
  EXPECT_TRUE(begins(verdict_on(done("put", empty, empty) + done("cas", "[nil 1]", "[nil 1]")),
                     "cas nil to \"1\" of the register swapped"));
}

TEST(Nil, CanBeAppendedTo) {
  EXPECT_EQ(verdict_on(done("get", "nil", "nil") + done("append", "\"a\"", "\"a\"") +
                       done("get", "nil", "\"a\"")),
            "yes");
}

TEST(Nil, AStoreMayReportMissingKeysAsEmptyInstead) {
  EXPECT_EQ(verdict_on(done("get", "nil", "\"\"")), "yes");
  EXPECT_NE(verdict_on(done("get", "nil", "\"\"") + done("get", "nil", "nil")), "yes");
}

TEST(HistoryText, ErrorTextsAndLogPrefixesHideNothing) {
  for (const std::string error :
       {"node n1 - connection closed", "failed\n  Position: 14", "failed\r\n\r\n\tat a.B(B.java:7)",
        "failed:\n{\"code\": 14,\n; \"\n3 nodes are down"}) {
    const std::string unknown_write = "0\t:invoke\t:write\t1\n0\t:info\t:write\t1\t" + error + "\n";
    EXPECT_EQ(verdict_on(unknown_write + done("read", "nil", "1")), "yes") << error;
    EXPECT_TRUE(begins(verdict_on(unknown_write + done("read", "nil", "2")), "read of")) << error;
  }

  for (const char* const prefix : {"INFO jepsen.util - ", "[9:00] worker 1 - jepsen.util "}) {
    const std::string log = fmt::format("{0}1 :invoke :read nil\n{0}1 :ok :read 7\n", prefix);
    EXPECT_TRUE(begins(verdict_on(log), "read of the register returned \"7\"")) << prefix;
  }
}

TEST(HistoryText, ADamagedEntryIsNotTakenForAnErrorText) {
  const std::string before = "1\t:invoke\t:read\tnil\n:nemesis\t:info\t:kill\tnil\n";
  for (const char* const line : {"1\t:okay\t:read\t7", "1\tOK\tread\t7", "1", "?? 1 :ok :read 7"}) {
    EXPECT_TRUE(begins(verdict_on(before + line), "line 3: ")) << line;
  }
}

TEST(Evidence, OfAJepsenHistory) {
  const std::string read = "{:process 1, :type :invoke, :f :read, :index 5, :time 50}\n";
  const std::pair<std::string, std::string> cases[] = {
      {"{:process :a, :type :invoke, :f :read}", "line 1: \"a\" is not a :process"},
      {"[" + read, "line 1: expected an entry"},
      {read + "{:process 1, :type :ok, :f :read, :val 7}", "line 2: read succeeded, so it needs"},
      {read + "{:process 1, :type :ok, :type :fail}", "line 2: the entry has :type twice"},
      {read + "{:process 2, :type :invoke, :f :read, :index 4}", "line 2: :index 4 comes after"},
      {read + "{:process 1, :type :ok, :f :read, :time 9}", "line 2: this returns at :time 9"},
      {"{:process 1, :type :invoke, :f :get, :k 1}", "line 1: get has no :key, but it has"},
      {done("cas", "[1 2]", "false"), "line 2: the :value of :ok differs"},
      {done("write", "1", "2"), "line 2: the :value of :ok differs"},
      {done("acquire", "nil", "false"), "line 2: the :value of :ok differs"},
      {done("read", "nil", "1,5"), "line 2: unexpected text after the value"},
      {done("write", "1", "1") + done("read", "nil", "\"1\""), "line 4: the value \"1\" occurs"},
      {done("write", "[0 1]", "[0 1]") + done("read", "nil", "nil"),
       "line 3: this operation has no key, unlike that of line 1"}};
  for (const auto& [text, problem] : cases) EXPECT_TRUE(begins(verdict_on(text), problem));
}

TEST(Evidence, OfAJsonHistory) {
  const std::string get = R"("op":"Get","result":{"value":"a"},)";
  const std::pair<std::string, std::string> cases[] = {
      {get + R"("return":4.0,"arguments":{"key":"x"},"node":"n1")", "yes"},
      {get + R"("returned":4,"arguments":{"key":"x"})", "line 3: the outcome is \"ok\", but"},
      {get + R"("return":4,"args":{"key":"x"})", "line 3: the field \"args\" is unknown"},
      {get + R"("return":4,"arguments":{"Key":"x"})", "line 3: Get has the unknown argument"},
      {get + R"("return":4,"arguments":{})", "line 3: this operation has no key"},
      {get + R"("return":4,"events":7)", "line 3: \"events\" must be a list"},
      {R"("op":"Acquire","return":4,"result":{"got":false})", "line 3: Acquire succeeded, so"}};
  for (const auto& [line, verdict] : cases) {
    EXPECT_TRUE(begins(verdict_on(after_a_put(line)), verdict));
  }
}

TEST(Evidence, OfATrace) {
  const std::string result = R"("kind":"result","content":{"value":""},)";
  const std::pair<std::string, std::string> cases[] = {
      {result + R"("node":1,"id":1,"name":"ok")", "yes"},
      {result + R"("node":1,"id":1,"name":"OK")", "event 2: the name of a result must be"},
      {result + R"("node":1,"id":2,"name":"ok")", "event 2: this result has no matching call"},
      {result + R"("node":2,"id":1,"name":"ok")", "event 2: this result has no matching call"},
      {R"("kind":"call","node":2,"id":1)", "event 2: another open call has the same id"}};
  for (const auto& [event, verdict] : cases) {
    EXPECT_TRUE(begins(verdict_on(after_a_call(event)), verdict));
  }

  const std::string end_of_a_run =
      "{\"octet_trace\":1}\n{\"at\":9,\"kind\":\"note\"}\n{\"events\":1}\n";
  EXPECT_TRUE(begins(verdict_on(end_of_a_run), "event 1: the trace omits the beginning"));
}

TEST(Evidence, OfTransactions) {
  const std::string first = "{:index 5, :type :ok, :value [[:w x 1]]}";
  const std::pair<std::string, std::string> cases[] = {
      {"; a comment\r{:type :done}", "line 1: \"done\" is not a :type"},
      {"\n{:type :ok, :val [[:r x 7]]}", "line 2: the :value of :ok must repeat the steps"},
      {"\n{:type :ok, :value [[:r x]]}", "line 2: the :value of :ok must repeat the steps"},
      {"\n{:process :a, :type :ok, :value [[:get x 7]]}", "line 2: a :value must be a list"},
      {"\n{:process 2, :index 0, :type :ok, :value []}", "line 2: :index 0 comes after :index 5"},
      {"{:process 1, :type :invoke, :value [[:w x 2]]}\n{:process 2, :type :ok, :value [[:w x 2]]}",
       "line 2: this process has no open call"},
      {"\n{:process :clock, :type :info, :f :bump, :value 7}", "none"}};
  for (const auto& [rest, problem] : cases) {
    EXPECT_TRUE(begins(problem_with_transactions(first + rest), problem));
  }
}

}  // namespace
}  // namespace octet::checker
