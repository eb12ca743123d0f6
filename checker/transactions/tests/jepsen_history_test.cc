#include "checker/transactions/jepsen_history.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "checker/edn.h"

namespace octet::checker {
namespace {

/// Summarizes each transaction as "T0 committed 1-2 x[1, 2]; ", or returns the parse error.
std::string summary_of(std::string_view text) try {
  constexpr const char* outcomes[] = {"committed", "aborted", "unknown"};
  std::string all;
  for (const Transaction& one : read_transactions(text)) {
    all += fmt::format("T{} {} {}-{}", one.number, outcomes[static_cast<int>(one.outcome)],
                       one.called, one.returned);
    for (const Step& step : one.steps) all += fmt::format(" {}{}", step.key, step.seen());
    all += "; ";
  }
  return all;
} catch (const ParseError& problem) {
  return problem.what();
}

TEST(ReadTransactions, OfEdnAndJsonAlike) {
  for (const char* text : {R"({:process :nemesis, :type :info, :value [:cut {"n1" #{"n2"}}]}
           #jepsen.history.Op{:index 7, :process 1, :type :invoke, :value [[:w :x 1] [:r 5]]}
           {:process 2, :type :invoke, :f :txn, :value [[:w :x 2]]}
           {:process 1, :type :fail, :value nil})",
                           R"([{"value": "cut", "process": "nemesis", "type": "info"},
           {"index":7,"process":1,"type":"invoke","value":[["w","x",1],["r",5,null]]},
           {"process" : 2, "type" : "invoke", "value" : [ [ "w", "x", 2 ] ]},
           {"process":1,"type":"fail"}])"}) {
    EXPECT_TRUE(has_transactions(text));
    EXPECT_EQ(summary_of(text), "T7 aborted 2-4 x[1] 5[]; T2 unknown 3-0 x[2]; ");
  }
  EXPECT_FALSE(has_transactions("{:process 1, :type :invoke, :f :write, :value [:r 1]}"));
}

TEST(ReadTransactions, ListsWithTheSameFirstDigitsDiffer) {
  EXPECT_EQ(summary_of("{:type :ok :value [[:r x [1 2]] [:r x [1 23]] [:r x [1 2]] [:r x [1 2 3 ]] "
                       "[:r x [1]] [:r x []]]}"),
            "T0 committed 1-1 x[1, 2] x[1, 23] x[1, 2] x[1, 2, 3] x[1] x[]; ");
}

TEST(ReadTransactions, AReturnEndsTheCallWithTheSameSteps) {
  EXPECT_EQ(summary_of("{:type :invoke :value [[:w x 1]]} {:type :invoke :value [[:w x 2]]} {:type "
                       ":ok :value [[:w x 2]]}"),
            "T0 unknown 1-0 x[1]; T1 committed 2-3 x[2]; ");
}

TEST(ReadTransactions, SpellingDoesNotMatter) {
  EXPECT_EQ(
      summary_of(R"({:type :ok :value [[:write 1N +2] [:read 1 2.0] [:r [1, "\u0061"] nil]]})"),
      R"(T0 committed 1-1 1[2] 1[2] [1 "a"][]; )");
  const auto steps =
      read_transactions(R"({:type :ok :value [[:append x "a]"] [:r x ["\u0061]"]]]})")[0].steps;
  EXPECT_EQ(steps[0].seen()[0], steps[1].seen()[0]);
}

TEST(ReadTransactions, SkipsCommentsAndOtherEntries) {
  for (const char* text :
       {"{:type :ok :value [[:r x [1 #_[2] ; not [3]\n]]]} #_ #_ {:type :ok} {:type :ok}",
        "{:type :ok :db/type :primary :lag ##NaN :value [[:r x [1]]] :error [\\] ; :)\n] :at \\\"}",
        R"({:type :ok :process "a" :value [[:r x [1]]]} {:value [["r" 1]] :process :nemesis})",
        "0\t:ok\t:txn\t[[:r x [1]]]\n:nemesis\t:info\t:kill\t(\n1\t:ok\t:init\t:done"}) {
    EXPECT_TRUE(has_transactions(text));
    EXPECT_EQ(summary_of(text), "T0 committed 1-1 x[1]; ") << text;
  }
}

TEST(ReadTransactions, ACallMayLeaveTheStepsToItsReturn) {
  EXPECT_EQ(summary_of("{:type :invoke} {:type :info :value [[:w x 1]]}"), "T0 unknown 1-2 x[1]; ");
}

TEST(ReadTransactions, ErrorsIncludeTheLineNumber) {
  const std::pair<std::string, std::string> cases[] = {
      {"{:type :ok :value [[:w x", "unexpected end of input"},
      {"{:type :done}", "\"done\" is not a :type; use invoke, ok, fail or info"},
      {"{:type :ok :value [[:w x nil]]}", "a key or value must be a number, a string or a keyword"},
      {"{:type :ok :value [[:w x 2]]}",
       "a return must have the same steps as its call, except for the results"},
      {R"({:type :ok :value [[:r "x"]]})",
       "the key \"x\" occurs with and without quotes; rename one of them"},
      {"{:type :ok :value [[:r x [1]]]}",
       "the key \"x\" is used both as a list and as a register"}};
  for (const auto& [line, problem] : cases) {
    EXPECT_EQ(summary_of("{:type :invoke :value [[:w x 1]]}\n" + line), "line 2: " + problem);
  }
}

}  // namespace
}  // namespace octet::checker
