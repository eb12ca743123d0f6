// One small history for each anomaly. Read these tests first, then all_orders_test.cc.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "checker/transactions/isolation.h"
#include "checker/transactions/jepsen_history.h"

namespace octet::checker {
namespace {

using Sentences = std::vector<std::string>;

/// Builds committed transactions T0, T1, ... that don't overlap in real time.
Transactions serial_history(const std::vector<std::string>& steps) {
  std::string text;
  for (const std::string& one : steps) text += fmt::format("{{:type :ok, :value [{}]}}", one);
  return read_transactions(text);
}

TEST(Anomalies, AreReportedAtEveryLevelThatForbidsThem) {
  using enum Level;
  const std::tuple<Level, std::string, std::vector<std::string>> cases[] = {
      {read_committed,
       "dirty write",
       {"[:append a 1] [:append a 3]", "[:append a 2]", "[:r a [1 2 3]]"}},
      {read_committed, "intermediate read", {"[:w a 1] [:w a 2]", "[:r a 1]"}},
      {read_committed, "circular information flow", {"[:w a 1] [:r b 2]", "[:w b 2] [:r a 1]"}},
      {snapshot_isolation, "lost update", {"[:r a nil] [:w a 1]", "[:r a nil] [:w a 2]"}},
      {snapshot_isolation,
       "lost update",
       {"[:r a []] [:append a 2] [:append b 2]", "[:append a 1] [:append b 1]", "[:r b [1 2]]"}},
      {snapshot_isolation, "read skew", {"[:r a nil] [:w a 1] [:w b 1]", "[:r b nil] [:w a 2]"}},
      {snapshot_isolation,
       "read skew",
       {"[:w a 1] [:w b 1]", "[:r b 1] [:w a 2] [:w c 2]", "[:r a 1] [:r c 2] [:w a 3]"}},
      {snapshot_isolation, "read skew", {"[:w a 1] [:w b 1]", "[:r a nil] [:r b 1]"}},
      {snapshot_isolation,
       "long fork",
       {"[:w a 1]", "[:w b 1]", "[:r a 1] [:r b nil]", "[:r a nil] [:r b 1]"}},
      {read_committed, "duplicated element", {"[:append a 1]", "[:r a [1 1]]"}},
      {read_committed, "garbage read", {"[:append a 1]", "[:r a [7]]"}},
      {read_committed,
       "incompatible orders",
       {"[:append a 1]", "[:append a 2]", "[:r a [1]]", "[:r a [2]]"}},
      {read_committed, "internal inconsistency", {"[:append a 1] [:r a []]"}},
      {snapshot_isolation, "internal inconsistency", {"[:r a nil] [:r a 1]", "[:w a 1]"}},
      {serializable, "write skew", {"[:r a nil] [:w b 1]", "[:r b nil] [:w a 1]"}},
      {strict_serializable, "stale read", {"[:w a 1]", "[:w a 2]", "[:r a 1]"}},
      {strict_serializable, "stale read", {"[:append a 1]", "[:r a []] [:append a 2]"}},
      {strict_serializable,
       "reordered writes",
       {"[:w a 1]", "[:w a 2] [:w b 2]", "[:r a 1] [:r b 2] [:w a 3]"}},
      {strict_serializable, "read from the future", {"[:r a 1]", "[:w a 1]"}},
      {strict_serializable, "reordered writes", {"[:append a 1]", "[:append a 2]", "[:r a [2 1]]"}},
      {strict_serializable, "no valid order", {"[:r a 1]", "[:w a 1]", "[:w a 1]"}}};

  for (const auto& [weakest, name, steps] : cases) {
    for (const Level level :
         {read_committed, snapshot_isolation, serializable, strict_serializable}) {
      EXPECT_EQ(check_isolation(serial_history(steps), level).anomaly,
                level >= weakest ? name : "");
    }
  }
}

TEST(Anomalies, AnUnknownTransactionMayBeReadButAnAbortedOneMayNot) {
  Transactions history = serial_history({"[:append a :red]", "[:r a []]", "[:r a [:red]]"});
  history[0].outcome = Transaction::Outcome::unknown;
  EXPECT_EQ(check_isolation(history, Level::strict_serializable).verdict, Isolation::Verdict::yes);

  history[0].outcome = Transaction::Outcome::aborted;
  EXPECT_EQ(check_isolation(history, Level::serializable).proof,
            Sentences{R"(T0 appended red to "a" and aborted, but T2 read [red] from "a".)"});
}

TEST(Anomalies, TheProofIsAShortestCycle) {
  const Transactions history =
      serial_history({"[:append a 1]", "[:append a 2]", "[:r a [1 2]]", "[:r a []]"});
  EXPECT_EQ(
      check_isolation(history, Level::strict_serializable).proof,
      (Sentences{"T0 comes before T3: T0 returned before T3 was called.",
                 R"(T3 comes before T0: T3 read [] from "a" and missed that T0 appended 1.)"}));
}

TEST(Anomalies, AnOpenOrderOfWritesNeedsASearch) {
  const Transactions history =
      serial_history({"[:w a 1] [:w b 1]", "[:w a 2] [:w b 2]", "[:r a 1] [:r b 2]"});
  const Isolation found = check_isolation(history, Level::serializable);
  EXPECT_EQ(found.anomaly, "read skew");
  EXPECT_EQ(std::ranges::count(found.proof, "Case 2:"), 1);
  EXPECT_EQ(check_isolation(history, Level::serializable, /*budget=*/0).verdict,
            Isolation::Verdict::undecided);
}

}  // namespace
}  // namespace octet::checker
