#include <gtest/gtest.h>

#include "checker/linearizability/formats/json_history.h"
#include "checker/linearizability/history.h"
#include "runtime/tests/error_of.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

/// Returns the parse error for this input, or "".
std::string problem_of(const std::string& text) {
  return error_of<ParseError>([&] { read_history(text); });
}

/// Wraps these lines in the header and trailer of a JSON history.
std::string json_lines(const std::vector<std::string>& lines) {
  std::string text = "{\"octet_history\":1}\n";
  for (const std::string& line : lines) text += line + '\n';
  return text + "{\"operations\":" + std::to_string(lines.size()) + "}\n";
}

constexpr const char* put_a =
    R"({"client":1,"call":10,"return":20,"op":"Put","arguments":{"key":"x","value":"a"},"outcome":"ok"})";

TEST(ReadHistory, OfJsonLines) {
  const History history = read_history(json_lines(
      {put_a,
       R"({"client":2,"call":30,"return":40,"op":"Get","arguments":{"key":"x"},"outcome":"ok","result":{"value":"a"}})",
       R"({"client":3,"call":35,"op":"Cas","arguments":{"key":"y","expected":null,"value":7},"outcome":"unknown"})",
       R"({"client":4,"call":36,"return":37,"op":"Put","arguments":{"key":"y","value":"n"},"outcome":"failed"})"}));

  ASSERT_EQ(history.objects.size(), 2U);
  const Operations& x = history.objects.at("x");
  ASSERT_EQ(x.size(), 2U);
  EXPECT_EQ(x[0].argument, "a");
  EXPECT_EQ(x[1].result, "a");
  EXPECT_LT(x[0].returned, x[1].called);

  const Operations& y = history.objects.at("y");
  ASSERT_EQ(y.size(), 1U) << "failed operations must be omitted";
  EXPECT_EQ(y[0].kind, Kind::cas);
  EXPECT_EQ(y[0].expected, nil);
  EXPECT_EQ(y[0].argument, "7");
  EXPECT_EQ(y[0].returned, Operation::never);
  EXPECT_EQ(y[0].line, 4U);
}

TEST(ReadHistory, OfEveryOperationOfJsonLines) {
  const auto line = [](int number, const std::string& op, const std::string& arguments,
                       const std::string& result) {
    return "{\"client\":1,\"call\":" + std::to_string(number * 10) +
           ",\"return\":" + std::to_string(number * 10 + 5) + ",\"op\":\"" + op +
           "\",\"arguments\":" + arguments + ",\"outcome\":\"ok\",\"result\":" + result + "}";
  };

  const History history = read_history(json_lines(
      {line(1, "Append", R"({"key":"k","value":"a"})", "{}"),
       line(2, "Cas", R"({"key":"k","expected":"a","value":"b"})", R"({"swapped":false})"),
       line(3, "Write", R"({"key":"r","value":1.5})", "{}"),
       line(4, "Read", R"({"key":"r"})", R"({"value":true})"),
       line(5, "Enqueue", R"({"key":"q","value":"e"})", "{}"),
       line(6, "Dequeue", R"({"key":"q"})", R"({"value":null})"),
       line(7, "Dequeue", R"({"key":"q"})", R"({"value":""})"), line(8, "Acquire", "{}", "{}"),
       line(9, "Acquire", "{}", R"({"acquired":false})"), line(10, "Release", "{}", "{}")}));

  EXPECT_FALSE(history.objects.at("k")[1].succeeded);
  EXPECT_EQ(history.objects.at("r")[0].argument, "1.5");
  EXPECT_EQ(history.objects.at("r")[1].result, "true");
  EXPECT_FALSE(history.objects.at("q")[1].succeeded);
  EXPECT_TRUE(history.objects.at("q")[2].succeeded);
  EXPECT_TRUE(history.objects.at("")[0].succeeded);
  EXPECT_FALSE(history.objects.at("")[1].succeeded);
  EXPECT_EQ(history.objects.at("")[2].kind, Kind::release);
}

TEST(ReadHistory, PrefersEventNumbersToTimes) {
  const std::string first =
      R"({"client":1,"call":10,"return":20,"op":"Write","arguments":{"value":1},"outcome":"ok")";
  const std::string second =
      R"({"client":2,"call":20,"return":20,"op":"Write","arguments":{"value":2},"outcome":"ok")";

  const History numbered =
      read_history(json_lines({first + ",\"events\":[1,5]}", second + ",\"events\":[7,9]}"}));
  EXPECT_EQ(numbered.objects.at("")[0].returned, 5U);
  EXPECT_EQ(numbered.objects.at("")[1].called, 7U);

  const History timed = read_history(json_lines({first + "}", second + "}"}));
  EXPECT_GT(timed.objects.at("")[0].returned, timed.objects.at("")[1].called)
      << "a call and a return at the same time must count as concurrent";
}

TEST(ReadHistory, ClientMayContinueAfterAMissingReturn) {
  const std::string open = R"({"client":1,"call":5,"op":"Acquire","outcome":"unknown"})";
  EXPECT_EQ(problem_of(json_lines({open, put_a})), "");
}

TEST(ReadHistory, RejectsMalformedJsonLines) {
  const auto problem_with = [](const std::string& line) { return problem_of(json_lines({line})); };
  EXPECT_EQ(problem_with("{"), "line 2: the JSON is incomplete; was the file cut off?");
  EXPECT_EQ(problem_with("{}"), "line 2: missing field \"outcome\"");
  EXPECT_EQ(problem_with("[]"), "line 2: expected a JSON object");

  EXPECT_EQ(problem_with(R"({"outcome":"maybe"})"),
            "line 2: \"maybe\" is not an outcome; use ok, failed or unknown");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":-1})"),
            "line 2: \"call\" must be a whole number");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":7})"), "line 2: \"op\" must be a string");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Steal"})"),
            "line 2: \"Steal\" cannot be checked; we support Get, Put, Append and Cas, Read and "
            "Write, Enqueue and Dequeue, Acquire and Release");

  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Put","arguments":{}})"),
            "line 2: Put needs \"value\" in its arguments");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Put","arguments":[]})"),
            "line 2: \"arguments\" must be an object");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Put","arguments":{"value":[[]]}})"),
            "line 2: a key or value must be a string, a number, true, false or null");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"return":2,"op":"Get","result":7})"),
            "line 2: Get succeeded, so it needs \"value\" in its result");
  EXPECT_EQ(problem_with(
                R"({"outcome":"ok","call":1,"return":2,"op":"Acquire","result":{"acquired":1}})"),
            "line 2: \"acquired\" of Acquire must be true or false");

  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Read"})"),
            "line 2: missing field \"client\"");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","call":1,"op":"Read","client":4294967296})"),
            "line 2: \"client\" must be below 2^32");
  EXPECT_EQ(problem_with(R"({"outcome":"ok","client":1,"call":5,"return":4,"op":"Release"})"),
            "line 2: the operation returns before it is called");
  EXPECT_EQ(problem_with(std::string(100'000, '[')),
            "line 2 is nested too deeply; the limit is 500 levels");
}

TEST(ReadHistory, RejectsMalformedJsonFiles) {
  EXPECT_EQ(problem_of(""), "the history is empty");
  EXPECT_EQ(problem_of("hello\n"),
            "unknown history format: line 1 must start with {\"octet_history\", "
            "{\"octet_trace\" or {:process");

  EXPECT_EQ(problem_of("{\"octet_history\":9}\n"),
            "this history has version 9; this program reads version 1");
  EXPECT_EQ(problem_of("{\"octet_history\":1}\n"),
            "the history ends after line 1, without a trailer; was the file cut off?");
  EXPECT_EQ(problem_of("{\"octet_history\":1}\n{\"operations\":3}\n"),
            "found 0 operations, but the last line says 3");
  EXPECT_EQ(problem_of(json_lines({}) + "{}\n"), "line 3 follows the end of the history");

  EXPECT_EQ(problem_of(json_lines({put_a, put_a})),
            "line 3: client 1 calls while its operation of line 2 is still in flight");

  // Both lines are `put_a` without its closing brace, and the second is for another client.
  const std::string numbered = std::string(put_a, std::string(put_a).size() - 1);
  const std::string other = "{\"client\":2" + numbered.substr(numbered.find(','));
  EXPECT_EQ(problem_of(json_lines({numbered + ",\"events\":[3,4]}", other + ",\"events\":[4,5]}"})),
            "line 3: event 4 already appears at line 2");
  EXPECT_EQ(
      problem_of(json_lines(
          {put_a,
           R"({"client":2,"call":30,"op":"Release","arguments":{"key":"x"},"outcome":"unknown"})"})),
      "line 3: \"x\" is a lock here and a key or register at line 2");
}

TEST(ReadHistory, OfTextLines) {
  const History history = read_history(
      "{:process 9, :type :invoke, :f :append, :key \"0\", :value \"x 9 0 y\"}\n"
      "{:process 1, :type :invoke, :f :get, :key \"0\", :value nil}\n"
      "{:process 1, :type :ok, :f :get, :key \"0\", :value \"x 9 0 y\"}\n"
      "{:process 2, :type :invoke, :f :put, :key \"1\", :value \"\"}\n"
      "{:process 2, :type :ok, :f :put, :key \"1\", :value \"\"}\n");

  const Operations& zero = history.objects.at("0");
  ASSERT_EQ(zero.size(), 2U);
  EXPECT_EQ(zero[0].client, 9U);
  EXPECT_EQ(zero[0].returned, Operation::never);
  EXPECT_EQ(zero[1].result, "x 9 0 y");
  EXPECT_EQ(zero[1].called, 2U);
  EXPECT_EQ(zero[1].returned, 3U);
  EXPECT_EQ(history.objects.at("1")[0].kind, Kind::put);
}

/// Parses a write followed by a read, and reports the write's fate or whether the two values match.
std::string written_and_read(const std::string& written, const std::string& end,
                             const std::string& read) {
  const std::string write = ", :process 0, :f :write, :value " + written + "}\n";
  const History history =
      read_history("{:index 0, :time 9, :type :invoke" + write + "{:type " + end + write +
                   "{:process 2, :type :invoke, :f :read, :value nil}\n"
                   "{:process 2, :type :ok, :f :read, :value " +
                   read + "}\n");

  const Operations& all = history.objects.at("");
  if (all.size() == 1) return "left out";
  if (!all[0].is_known()) return "unknown";
  return all[0].argument == all[1].result ? "equal" : "different";
}

TEST(ReadHistory, OfJepsensOutcomesAndValues) {
  EXPECT_EQ(written_and_read("8", ":ok", "8"), "equal");
  EXPECT_EQ(written_and_read("8", ":info", "8"), "unknown");
  EXPECT_EQ(written_and_read("8", ":fail", "8"), "left out");
  EXPECT_EQ(written_and_read("1", ":ok", "1.0"), "equal");
  EXPECT_EQ(written_and_read("1", ":ok", "1.5"), "different");
  EXPECT_EQ(written_and_read(R"("a \"b\" \\")", ":ok", R"("a \"b\" \\")"), "equal");
  EXPECT_EQ(written_and_read(R"("")", ":ok", "nil"), "different");
  EXPECT_EQ(written_and_read("1N", ":ok", "+1"), "equal");
}

TEST(ReadHistory, OfJepsensNotations) {
  const std::string call = ":process 1, :type :invoke, :f :cas, :value [3 4]}";
  const std::string end = ":process 1, :type :ok, :f :cas, :value [3 4], :error {:a [1 \"]\"]}}";
  const std::string nemesis = "{:process :nemesis, :type :info, :f :start, :value nil}";

  for (const std::string& text : {
           "{" + call + "\n{" + end + "\n" + nemesis + "\n",
           "[{" + call + "\r\n {" + end + "]\r\n",
           "({" + call + ", {" + end + ")",
           "\xef\xbb\xbf#jepsen.history.Op{" + call + "\n#jepsen.history.Op{" + end,
           "[#:jepsen.op{" + call + " ; a comment\n\n#:jepsen.op{" + end + "]",
           std::string("1\t:invoke\t:cas\t[3 4]\n1\t:ok\t:cas\t[3 4]\n"),
           std::string("INFO  jepsen.util - 1 :invoke :cas [3 4]\n"
                       "INFO  jepsen.util - 1 :ok :cas [3 4]\n"),
       }) {
    const History history = read_history(text);
    ASSERT_EQ(history.count(), 1U) << text;
    const Operation& cas = history.objects.at("").at(0);

    EXPECT_EQ(cas.kind, Kind::cas);
    EXPECT_EQ(cas.expected, "3");
    EXPECT_EQ(cas.argument, "4");
    EXPECT_TRUE(cas.is_known());
  }
}

TEST(ReadHistory, OfJepsensIndependentKeys) {
  const History history = read_history(
      "{:process 1, :type :invoke, :f :cas, :value [7 [1 2]]}\n"
      "{:process 2, :type :invoke, :f :read, :value [8 nil]}\n"
      "{:process 2, :type :ok, :f :read, :value [8 5]}\n"
      "{:process 3, :type :invoke, :f :dequeue, :value nil}\n"
      "{:process 3, :type :ok, :f :dequeue, :value nil}\n");

  EXPECT_EQ(history.objects.at("7").at(0).expected, "1");
  EXPECT_EQ(history.objects.at("8").at(0).result, "5");
  EXPECT_FALSE(history.objects.at("").at(0).succeeded) << "the queue was empty";
}

TEST(ReadHistory, RejectsMalformedEdn) {
  const std::string get = "{:process 1, :type :invoke, :f :get, :key \"0\", :value nil}\n";
  const std::string form =
      ": expected an entry like {:process 1, :type :invoke, :f :get, :key \"k\", :value nil}";

  for (std::size_t size = std::string("{:process ").size(); size + 2 < get.size(); ++size) {
    EXPECT_EQ(problem_of(get.substr(0, size)), "line 1" + form + "; was the file cut off?") << size;
  }

  EXPECT_EQ(problem_of(get + "\n{}\n"), "line 3" + form);
  EXPECT_EQ(problem_of("[\n" + get + "]]"), "line 3: unexpected input after the closing bracket");
  EXPECT_EQ(problem_of(get + "hello\n"), "line 2" + form);
  EXPECT_EQ(problem_of(get + get),
            "line 2: process 1 calls while its operation of line 1 is still in flight");
  EXPECT_EQ(problem_of("{:process 1, :type :ok, :f :get, :key \"0\", :value nil}\n"),
            "line 1: process 1 returns without a matching call");
  EXPECT_EQ(problem_of(get + "{:process 1, :type :ok, :f :get, :key \"1\", :value \"\"}\n"),
            "line 2: process 1 returns from an operation other than its call at line 1");
  EXPECT_EQ(problem_of(get + "{:process 1, :type :ok, :f :put, :key \"0\", :value \"\"}\n"),
            "line 2: process 1 returns from an operation other than its call at line 1");
  EXPECT_EQ(problem_of(get + "{:process 1, :type :done, :f :get, :key \"0\", :value nil}\n"),
            "line 2: \"done\" is not a :type; use invoke, ok, fail or info");

  EXPECT_EQ(problem_of("{:process 1, :type :invoke, :f :txn, :value nil}\n"),
            "line 1: \"txn\" is not a supported :f; the choices are get, put, append, cas, read, "
            "write, enqueue, dequeue, acquire and release");
  EXPECT_EQ(problem_of("{:process 1, :type :invoke, :f :put, :key \"0\", :value nil}\n"),
            "line 1: put needs a value");
  EXPECT_EQ(problem_of("{:process 1, :type :invoke, :f :cas, :value 3}\n"),
            "line 1: cas needs a value such as [1 2]: the expected one and the new one");
  EXPECT_EQ(problem_of("{:process 1, :type :invoke, :f :write, :value [1 2 3]}\n"),
            "line 1: a key or value must be a string, a number, a keyword, true, false or nil");
}

TEST(ReadHistory, OfATrace) {
  using trace::Event;
  const trace::Trace trace{
      .events = {
          {.kind = Event::Kind::note},
          {.kind = Event::Kind::call,
           .node = 7,
           .id = 1,
           .name = "Put",
           .json = R"({"key":"x","value":"a"})"},
          {.kind = Event::Kind::call, .node = 8, .id = 2, .name = "Get", .json = R"({"key":"x"})"},
          {.kind = Event::Kind::result,
           .node = 8,
           .id = 2,
           .name = "ok",
           .json = R"({"value":"a"})"},
          {.kind = Event::Kind::result, .node = 7, .id = 1, .name = "unknown"}}};

  const History history = history_of(trace);
  const Operations& x = history.objects.at("x");
  ASSERT_EQ(x.size(), 2U);
  EXPECT_EQ(x[0].client, 7U);
  EXPECT_EQ(x[0].called, 2U);
  EXPECT_EQ(x[0].returned, Operation::never);
  EXPECT_EQ(x[1].returned, 4U);

  trace::Trace other = trace;
  other.events[1].name = "Steal";
  const std::string error = error_of<ParseError>([&] { history_of(other); });
  EXPECT_EQ(error.substr(0, 35), "event 2: \"Steal\" cannot be checked;");
}

}  // namespace
}  // namespace octet::checker
